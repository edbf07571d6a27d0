import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { commandNotesOn, differenceOf } from '../../src/compatibility/notes.ts'
import type { RowName } from '../../src/compatibility/row-name.ts'
import { maelstromTable } from '../../src/compatibility/table.ts'
import { settingsOf, type TestOptions, workloadNames } from '../../src/options.ts'
import { isDefinite } from '../../src/protocol/message.ts'
import { labOf } from '../../src/run/lab.ts'
import { NodeProcess } from '../../src/run/node-process.ts'
import { topologyOf } from '../../src/workloads/topology.ts'
import { answering, type Change, noted, planOf, runOf, shareOf } from './rows.ts'

type Workload = TestOptions['workload']
type Steps = readonly (readonly [string, number, number])[]

const error = (code: number) => ({ type: 'error', code })
const holds = { is: 'holds', text: '' } as const
const distinct = (values: readonly unknown[]) =>
  [...new Set(values)].sort((a, b) => Number(a) - Number(b))
const stepsOf = (workload: Workload) => planOf({ workload }).requests.map(({ txn }) => txn as Steps)

/** Edits each line that a node prints to a client or as an answer to its setup. */
const editing =
  (edit: (line: string) => string): Change =>
  (peer, print) => {
    peer.send = (dest, body) => {
      const line = JSON.stringify({ src: peer.id, dest, body })
      print(dest.startsWith('c') ? edit(line) : line)
    }
  }

const flagged = (flag: string) => (name: RowName) => {
  expect(commandNotesOn({ flags: [flag], verdict: holds })).toEqual([differenceOf(name)])
  expect(commandNotesOn({ flags: ['--rate'], verdict: holds })).toEqual([])
}

function counterRequests(workload: Workload, share: number, deltas: readonly number[]): void {
  const { requests } = planOf({ workload })
  expect(shareOf(requests, ({ type }) => type === 'add')).toBeCloseTo(share, 1)
  expect(distinct(requests.flatMap(({ delta }) => delta ?? []))).toEqual(deltas)
}

/** The command's own test has the other half of the rows that only the command line shows. */
const tests: Readonly<Record<RowName, (name: RowName) => unknown>> = {
  'node-names'() {
    const namesOf = (more: object) =>
      planOf({ workload: 'echo', rate: 1, ...more }).state.nodes.join()
    expect([{}, { nodes: ['a'] }, { nodes: ['a'], nodeCount: 2 }].map(namesOf)).toEqual([
      'n1,n2,n3,n4,n5',
      'a',
      'n0,n1',
    ])
    for (const nodes of [[], ['c1'], ['lin-kv'], ['../x'], ['a', 'a']])
      expect(() => namesOf({ nodes })).toThrow(/^nodes must be/)
  },
  latency() {
    const { state } = planOf({ workload: 'echo', rate: 1, latencyMs: 10, latencyDist: 'uniform' })
    const { delayOf } = labOf(state, () => expect.unreachable())
    expect(['n2', 'lin-kv', 'c1'].map((to) => delayOf?.('n1', to, 0.99, 1_000))).toEqual([
      19, 19, 0,
    ])
  },
  topology() {
    expect(topologyOf('a b c d e f g h i'.split(' '), 'grid')['e']).toEqual(['h', 'b', 'f', 'd'])
    expect(topologyOf(['a'], 'line')).toEqual({})
  },
  async timeout() {
    const silent: Change = (peer) => peer.on('read', () => new Promise(() => {}))
    const whyOf = async (options: TestOptions) =>
      (await runOf(options, silent)).calls.find(({ request }) => request.type === 'read')?.why
    expect(await whyOf({ workload: 'g-set' })).toContain(' 5000 ms')
    expect(await whyOf({ workload: 'lin-kv' })).toContain(' 1000 ms')
    expect(await whyOf({ workload: 'lin-kv', latencyMs: 200 })).toContain(' 2000 ms')
  },
  recovery() {
    const { script } = planOf({ workload: 'g-set' })
    expect(script.at(-1)!.atMs - script[0]!.atMs).toBe(20_000)
  },
  'partition-times'() {
    const { faults, script } = planOf({
      workload: 'echo',
      nemesis: ['partition'],
      nemesisIntervalMs: 100,
    })
    const lengths = faults.map((fault) => fault.for ?? 0)
    expect(faults[0]?.at).toBe(script[0]?.atMs)
    expect([Math.min(...lengths) < 20, Math.ceil(Math.max(...lengths) / 20)]).toEqual([true, 10])
  },
  async 'partition-shapes'(name) {
    const options = {
      workload: 'g-set',
      nemesis: ['partition'],
      nemesisIntervalMs: 100,
      timeLimitMs: 3_000,
    } as const
    const { faults } = planOf(options)
    const sizes = faults.map((fault) => (fault.do === 'partition' ? fault.groups[0]?.length : 0))
    expect(distinct(sizes)).toEqual([0, 1, 2])
    const cuts = faults.filter((fault) => fault.do === 'cut')
    expect(cuts.filter(({ at }) => at === cuts[0]?.at)).toHaveLength(5 * 2)
    await noted('holds', { ...options, nodeCount: 6, concurrency: 6 })(name)
    expect((await runOf({ ...options, nodeCount: 5, concurrency: 5 })).rows).toEqual([])
  },
  async kill(name) {
    const { verdict, rows } = await runOf({ workload: 'echo', nemesis: ['kill'] })
    expect([verdict.is, rows[0]]).toEqual(['holds', name])
  },
  'rate-zero': noted('unknown', { workload: 'lin-kv', rate: 0 }),
  'slow-init'(name) {
    const notesAfter = (uptimeMs: number) => {
      const { state } = planOf({ workload: 'echo', rate: 1 })
      new NodeProcess({ id: 'n1' } as never, state, () => {}).printed('{}', uptimeMs)
      return state.departures.notesOn({
        settings: state.settings,
        usedServices: new Set(),
        calls: [],
        verdict: holds,
      })
    }
    expect([9_000, 11_000].map(notesAfter)).toEqual([
      [],
      [`n1 took 11 s to start. ${differenceOf(name)}`],
    ])
  },
  'lww-kv': noted('holds', { workload: 'echo' }, (peer) =>
    peer.on('echo', ({ echo }) =>
      peer.call('lww-kv', { type: 'read', key: 1 }).then(() => ({ echo })),
    ),
  ),
  'consistency-models'() {
    const consistencyModels = ['monotonic-atomic-view'] as never
    expect(() => settingsOf({ workload: 'txn-list-append', consistencyModels })).toThrow(
      /snapshot-isolation/,
    )
  },
  limits() {
    for (const more of [{ nodeCount: 101 }, { concurrency: 1_001 }, { rate: 3_400 }])
      expect(() => settingsOf({ workload: 'echo', ...more })).toThrow(/ 100\b| 1,?000\b|200000/)
  },
  'exit-code'(name) {
    const verdict = { is: 'unknown', by: '', text: '' } as const
    expect(commandNotesOn({ flags: [], verdict })).toEqual([differenceOf(name)])
  },
  'network-log': flagged('--log-net-recv'),
  'ignored-flags': flagged('--logging-json'),
  serve: (name) => expect(differenceOf(name)).toContain('lockstep play'),

  'echo-requests': () =>
    expect(distinct(planOf({ workload: 'echo' }).requests.map(({ echo }) => echo))).toHaveLength(
      128,
    ),
  'id-requests': () =>
    expect(distinct(planOf({ workload: 'unique-ids' }).requests.map(({ type }) => type))).toEqual([
      'generate',
    ]),
  'set-requests'() {
    for (const workload of ['broadcast', 'g-set'] as const) {
      const { requests } = planOf({ workload })
      const added = requests.flatMap(({ message, element }) => message ?? element ?? [])
      expect(added).toEqual([...added.keys()])
      expect(added.length / requests.length).toBeCloseTo(0.5, 1)
    }
  },
  'g-counter-requests': () => counterRequests('g-counter', 1 / 3, [0, 1, 2, 3, 4]),
  'pn-counter-requests': () =>
    counterRequests('pn-counter', 1 / 2, [-5, -4, -3, -2, -1, 0, 1, 2, 3, 4]),
  'lin-kv-requests'() {
    const { script, requests } = planOf({ workload: 'lin-kv', nodeCount: 2, concurrency: 8 })
    const roles = script.map(
      ({ client, node, request }) =>
        `${client}${node}${request.type === 'read' ? 'r' : 'w'}${request['key']}`,
    )
    expect([...new Set<string>(roles)].sort((a, b) => a.localeCompare(b)).join(' ')).toBe(
      '0n0r0 1n1r0 2n0w0 3n1w0 4n0r1 5n1r1 6n0w1 7n1w1',
    )
    expect(shareOf(requests, ({ type }) => type === 'cas')).toBeCloseTo(1 / 3, 1)
  },
  async 'lin-kv-keys'() {
    const updatesOfFirstKey = async (change?: Change) => {
      const { calls } = await runOf({ workload: 'lin-kv', timeLimitMs: 4_000 }, change)
      return calls.filter(({ request }) => request['key'] === 0 && request.type !== 'read')
    }
    expect((await updatesOfFirstKey()).length).toBeGreaterThan(40)
    const crashing = await updatesOfFirstKey(answering('cas', error(13)))
    expect(crashing.filter(({ outcome }) => outcome === 'info')).toHaveLength(17)
  },
  'lin-kv-clients': noted('holds', { workload: 'lin-kv', concurrency: 3, rate: 100 }),
  'lin-kv-options': noted('holds', { workload: 'lin-kv', keyCount: 2, rate: 100 }),
  'txn-requests'() {
    for (const workload of ['txn-list-append', 'txn-rw-register'] as const) {
      expect(distinct(stepsOf(workload).map(({ length }) => length))).toEqual([1, 2, 3, 4])
      expect(shareOf(stepsOf(workload).flat(), ([step]) => step === 'r')).toBeCloseTo(0.5, 1)
    }
  },
  'active-keys'() {
    const sent = planOf({ workload: 'kafka' }).requests
    const appends = stepsOf('txn-list-append')
      .flat()
      .filter(([step]) => step !== 'r')
    for (const values of [
      sent.flatMap(({ msg }) => msg ?? []),
      appends.map(([, , value]) => value),
    ])
      expect(distinct(values).at(-1)).toBe(16)
    const lasting = planOf({ workload: 'txn-rw-register', maxWritesPerKey: 1e9 }).requests
    const keys = lasting.flatMap(({ txn }) => (txn as Steps).map(([, key]) => key))
    expect(distinct(keys)).toHaveLength(10)
    for (const key of [0, 1, 2])
      expect(shareOf(keys, (one) => one === key)).toBeCloseTo(2 ** -(key + 1), 1)
  },
  'kafka-requests': noted('holds', { workload: 'kafka' }),
  'busy-clients': noted('holds', { workload: 'unique-ids' }, (peer) => {
    let issued = 0
    peer.on('generate', () => (issued++ === 1 ? new Promise(() => {}) : { id: peer.id + issued }))
  }),
  async 'final-reads'(name) {
    await noted('holds', { workload: 'g-set', concurrency: 1 })(name)
    const { script } = planOf({ workload: 'g-set', concurrency: 7 })
    expect(script.filter(({ isFinal }) => isFinal)).toHaveLength(7)
  },

  async 'init-reply'() {
    const { verdict, rows } = await runOf(
      { workload: 'echo' },
      editing((line) => line.replace('"init_ok"', '"init_ok","x":1')),
    )
    expect([verdict.is, rows]).toEqual(['holds', []])
  },
  async 'error-reply'() {
    expect([...Array(1_001).keys()].filter(isDefinite)).toEqual([1, 10, 11, 12, 14, 20, 21, 22, 30])
    const { rows, programError } = await runOf(
      { workload: 'echo' },
      answering('echo', { ...error(11), x: 1 }),
    )
    expect([rows, programError]).toEqual([[], undefined])
  },
  async 'null-list'() {
    const { programError, rows } = await runOf(
      { workload: 'broadcast' },
      answering('read', { messages: null }),
    )
    expect([programError, rows]).toEqual([undefined, []])
  },
  async 'extra-field'(name) {
    const { notes } = await runOf(
      { workload: 'broadcast' },
      editing((line) => line.replace('"broadcast_ok"', '"broadcast_ok","message":1')),
    )
    expect(notes).toEqual([
      expect.stringMatching(/^One broadcast_ok of n\d has the field "message"\. In Maelstrom/),
    ])
    expect(notes[0]).toContain(differenceOf(name))
  },
  async 'null-map'(name) {
    for (const field of ['msgs', 'offsets'])
      await noted(
        'holds',
        { workload: 'kafka' },
        editing((line) =>
          line.replace(new RegExp(`"${field}":\\{("\\d+":\\[\\],?)*\\}`), `"${field}":null`),
        ),
      )(name)
  },
  async 'non-integer'(name) {
    await noted(
      'holds',
      { workload: 'g-counter' },
      editing((line) => line.replace(/("read_ok","value":\d+)/, '$1.0')),
    )(name)
    await noted(
      'holds',
      { workload: 'echo' },
      editing((line) => line.replace('"echo_ok"', '"echo_ok","msg_id":null')),
    )(name)
  },
  async envelope(name) {
    await noted('holds', { workload: 'echo' }, (_, print) => print(''))(name)
    for (const field of ['"x":1', '"id":null'])
      await noted(
        'holds',
        { workload: 'echo' },
        editing((line) => line.replace('{', `{${field},`)),
      )(name)
  },
  async 'wrong-reply'(name) {
    const { programError } = await runOf(
      { workload: 'unique-ids' },
      answering('generate', { id: null }),
    )
    expect(programError?.message).toContain(differenceOf(name))
  },
  'definite-errors': noted(
    'violated',
    { workload: 'g-set', rate: 100 },
    editing((line) => line.replace(/"add_ok"(,"in_reply_to":2\})/, '"error","code":11$1')),
  ),

  async 'echo-checker'() {
    const { verdict } = await runOf({ workload: 'echo' }, (peer) =>
      peer.on('echo', ({ echo, msg_id: id }) => (id === 2 ? error(13) : { echo })),
    )
    expect(verdict).toMatchObject({ is: 'violated', text: expect.stringMatching(/^Not echoed/) })
  },
  async availability() {
    const verdicts = [0.1, 1].map(
      async (availability) =>
        (await runOf({ workload: 'lin-kv', rate: 100, availability })).verdict.is,
    )
    expect(await Promise.all(verdicts)).toEqual(['holds', 'violated'])
  },
  async 'every-type'() {
    const { verdict, rows } = await runOf({ workload: 'lin-kv' }, answering('write', error(11)))
    expect([verdict.text, rows]).toEqual([expect.stringMatching(/^No write request succeeded/), []])
  },
  async 'kafka-checker'() {
    const { verdict, rows } = await runOf({ workload: 'kafka' }, (peer) =>
      peer.on('send', ({ msg }) => ({ offset: 99 - msg })),
    )
    expect([verdict.text, rows]).toEqual([
      expect.stringMatching(/after its earlier one had got/),
      ['kafka-requests'],
    ])
  },
  'only-errors': noted('holds', { workload: 'lin-kv', timeLimitMs: 300, seed: 1 }),
  'more-types': noted(
    'violated',
    { workload: 'kafka', rate: 100 },
    answering('list_committed_offsets', error(10)),
  ),
  'failed-final-read': noted('violated', { workload: 'g-set' }, (peer) => {
    const values: number[] = []
    peer.on('add', ({ element }) => (peer.id === 'n0' ? (values.push(element), {}) : error(11)))
    peer.on('read', () => (peer.id === 'n0' ? { value: values } : error(11)))
  }),
  'comparable-ids': noted(
    'holds',
    { workload: 'unique-ids' },
    editing((line) => line.replace(/"id":(\[.*\])/, '"id":{"a":$1}')),
  ),
  'set-checker': noted(
    'violated',
    { workload: 'broadcast' },
    editing((line) =>
      line.includes('"src":"n0"') ? line.replace(/"messages":\[.*\]/, '"messages":[]') : line,
    ),
  ),
  'empty-set'(name) {
    const options = { workload: 'g-set', timeLimitMs: 1, concurrency: 4 } as const
    const seed = [...Array(20).keys()].find(
      (one) => planOf({ ...options, rate: 30, seed: one }).requests[0]?.type === 'read',
    )
    return noted('holds', { ...options, seed })(name)
  },
  'counter-checker': noted(
    'violated',
    { workload: 'g-counter' },
    editing((line) =>
      line.replace(/"read_ok","value":\d+(,"in_reply_to":[12]\})/, '"read_ok","value":-1$1'),
    ),
  ),
  'lin-kv-checker': noted('violated', { workload: 'lin-kv' }, answering('read', error(20))),
  'register-checker': noted(
    'violated',
    { workload: 'txn-rw-register' },
    editing((line) => line.replaceAll('null', '0')),
  ),
  'own-writes': noted(
    'violated',
    { workload: 'txn-list-append', consistencyModels: ['read-committed'] },
    (peer) => peer.on('txn', ({ txn }) => ({ txn })),
  ),
  'kafka-polls': noted(
    'violated',
    { workload: 'kafka', rate: 100 },
    answering('list_committed_offsets', { offsets: { 0: 99 } }),
  ),
  overload: noted('unknown', { workload: 'echo' }, undefined, { isStalled: true, text: 'stalled' }),
}

test.for(Object.keys(tests) as readonly RowName[])('the row %s', (name) => tests[name](name))

describe.each(workloadNames)('the replies of %s', (workload) => {
  const options = { workload, rate: 60, seed: 2 }

  test('get no note if they fit their schemas, and have no other types', async () => {
    const { verdict, rows, calls } = await runOf(options)
    expect([verdict.is, rows]).toEqual(['holds', workload === 'kafka' ? ['kafka-requests'] : []])
    const types = Object.keys(maelstromTable.replies[workload]).filter(
      (type) => type !== 'topology',
    )
    expect(new Set(calls.map(({ request }) => request.type))).toEqual(new Set(types))
  })

  test.for(Object.entries(maelstromTable.replies[workload]))(
    'to %s need %j, and nothing else',
    async ([type, fields]) => {
      const { notes } = await runOf(
        options,
        editing((line) => line.replace(`"${type}_ok"`, '$&,"x":1')),
      )
      expect(notes.join()).toMatch(new RegExp(`One ${type}_ok of n\\d has the field "x"`))
      for (const field of fields) {
        const { programError } = await runOf(
          options,
          editing((line) =>
            line.includes(`"${type}_ok"`) ? line.replace(`"${field}":`, '"x":') : line,
          ),
        )
        expect(programError?.message).toContain(`but "${field}" must be`)
      }
    },
  )
})

test('the manual lists exactly the rows that differ', () => {
  const page = readFileSync(
    new URL('../../../../docs/reference/maelstrom.md', import.meta.url),
    'utf8',
  )
  const listed = page
    .split('\n')
    .filter((line) => line.startsWith('| ') && !line.startsWith('| in Maelstrom'))
  const differing = Object.values(maelstromTable.behaviours).filter(
    ({ here }) => here !== undefined,
  )
  expect(listed).toEqual(differing.map(({ maelstrom, here }) => `| ${maelstrom} | ${here} |`))
})
