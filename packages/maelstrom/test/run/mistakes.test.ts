import { expect, test } from 'vitest'
import { virtualRun } from '../virtual-run.ts'

const short = { workload: 'broadcast', nodeCount: 1, timeLimitMs: 500, recoveryMs: 0 } as const

test.for([
  ['starting up', /^Line 1 of n0's stdout is not JSON \(logs belong on stderr\): starting up$/],
  ['{', /is not one JSON object/],
  ["{'src': 'n0'}", /keys are in double quotes/],
  ['\uFEFF{}', /byte order mark/],
  ['{"src":"","dest":"n0","body":{}}', /has a "src" that is not a node/],
  ['42', /is not a JSON object/],
  ['{"level":"info"}', /has no string "dest"/],
  ['{"dest":"n0"}', /has no string "src"/],
  ['{"src":"n0","dest":"n0","body":"x"}', /has no object "body"/],
  ['{"src":"n0","dest":"n7","body":{}}', /is not a node, client or service/],
  [
    '{"src":"n0","dest":"c0","body":{"type":"init_ok"}}',
    /must answer init with .*"in_reply_to": 1/,
  ],
  [`{"src":"n0","dest":"n0","body":{"a":${'['.repeat(999)}${']'.repeat(999)}}}`, /levels/],
] as const)('a bad line on stdout is named: case %#', async ([line, said]) => {
  const { state } = await virtualRun(short, (_, print) => print(line))
  expect(state.programError?.message).toMatch(said)
})

test.for([
  [{ type: 'read' }, '"type" must be "read_ok" or "error"'],
  [{ value: [] }, '"messages" must be a list of integers'],
  [{ messages: ['1'] }, '"messages" must be a list of integers'],
  [{ type: 'error' }, '"code" must be the number of the error'],
] as const)('the reply %j to a read is named', async ([reply, said]) => {
  const { state } = await virtualRun(short, (peer) => {
    peer.on('broadcast', () => ({}))
    peer.on('read', () => reply)
  })
  expect(state.programError).toMatchObject({
    code: 'wrong-reply',
    message: expect.stringContaining(said),
  })
  expect(state.programError?.message).toMatch(/^n0 answered \{/)
})

test('a reply without in_reply_to is noted', async () => {
  const { state } = await virtualRun(short, (peer) =>
    peer.on('topology', () => (peer.send('c1', { type: 'read_ok' }), {})),
  )
  expect(state.strayReply).toMatch(/^Line 2 of n0's stdout goes to a client/)
})

test.for([
  [0, undefined],
  [100, expect.stringContaining('"in_reply_to": 101, but c1 has sent no request')],
] as const)('an in_reply_to that is off by %d is noted if it is wrong', async ([error, said]) => {
  const { state } = await virtualRun({ ...short, workload: 'echo' }, (peer) =>
    peer.on('echo', ({ echo, msg_id: id }) => {
      peer.send('c1', { type: 'echo_ok', echo, in_reply_to: id + error })
      return { echo }
    }),
  )
  expect(state.strayReply).toEqual(said)
})

test('a program that counts its nodes from n0 is told the flag for that', async () => {
  const { state } = await virtualRun({ ...short, nodeCount: undefined }, (_, print) =>
    print('{"src":"n1","dest":"n0","body":{}}'),
  )
  expect(state.programError?.message).toContain('--node-count 5')
})
