import { expect, test } from 'vitest'
import { scenariosOf } from '../src/areas/scenarios.ts'
import { stateLimits } from '../src/grading/cluster-state.ts'
import { readSavedRun, savedRunText } from '../src/index.ts'
import { readGraderMessage, stateText } from '../src/internal.ts'
import { challengeOf, gradedIn } from './graded.ts'

const { steady } = scenariosOf(challengeOf('unique-ids'), {
  nodes: 3,
  timeoutMs: 500,
  quietMs: 100,
})
const next = { type: 'Next', node: 'n1' }

/** Grades a node that runs `handler` for two requests, and gives both the same id. */
async function failed(handler: string, faults: Parameters<typeof steady>[1] = []) {
  const code = `export function node(self) {
    const count = self.durable('count', 0)
    self.on('Hello', () => {})
    self.on('Next', async () => { ${handler}; return 7 })
  }`
  const scenario = steady(
    [
      [0, 0, next],
      [0, 400, next],
    ],
    faults,
  )
  // A trial with a story is not reduced.
  const trials = [{ scenario, why: { en: 'Twice' } }]
  const report = await gradedIn('unique-ids', code, () => ({ trials, seeded: [], seeds: 0 }))
  const { state, recording } = report
  if (state === undefined || recording === undefined) throw new Error(JSON.stringify(report.note))
  return { ...report, state, recording }
}

test('the writes are those before the wrong reply, each with its fate', async () => {
  const { state } = await failed(
    `count.set(count.value + 1); await self.sync(); count.set(count.value + 10)
    void self.sleep(50).then(() => count.set(99))`,
    [{ do: 'crash', node: 'n1', at: 35, for: 50 }],
  )
  expect(state.nodes[0]?.stored.map(({ value, status }) => `${value} ${status}`)).toEqual([
    '1 replaced',
    '11 lost',
    '2 synced',
    '12 unsynced',
  ])
})

test('equal messages are one, and name the nodes that they did not reach', async () => {
  const { state } = await failed(
    "for (const peer of self.peers) self.send(peer, 'Hello', { n: 1 })",
    [{ do: 'crash', node: 'n3', at: 1, for: 600 }],
  )
  expect(state.nodes.map(({ isDown }) => isDown)).toEqual([false, false, true])
  expect(state.nodes[0]?.sent).toMatchObject([
    { message: 'Hello { n: 1 }', to: ['n2', 'n3'], undelivered: ['n3'] },
    { message: 'NextReply 7', undelivered: [] },
    { message: 'NextReply 7', undelivered: [], at: state.at },
  ])
})

test('a large state is cut, keeps its current values, and reaches the page and a file', async () => {
  const report = await failed(`if (count.value === 0) count.set(1)
    for (let n = 0; n < 50; n++) {
      self.durable('x'.repeat(500), '').set('y'.repeat(5000))
      self.send('n2', 'Hello', n + 'z'.repeat(5000))
    }`)
  const { state } = report
  expect(state.nodes[0]?.stored[0]).toMatchObject({ name: 'count', status: 'synced' })
  expect(state.nodes[0]?.omitted).toEqual({
    writes: 101 - stateLimits.writesMax,
    messages: 52 - stateLimits.messagesMax,
  })
  expect(readGraderMessage(JSON.stringify({ report }))).toMatchObject({ report: { state } })
  expect(readSavedRun(savedRunText({ ...report, title: '' }) ?? '')?.state).toEqual(state)
})

test.for(['en', 'zh'] as const)("an answer's strings stay text in %s", async (language) => {
  const { state } = await failed(String.raw`self.durable('{value}', '').set('$& {name}\n\x1b[2J')`)
  expect(stateText(state, language).nodes[0]?.lines[0]?.text).toContain(
    "{value} = '$& {name}\ufffd\ufffd[2J'",
  )
})
