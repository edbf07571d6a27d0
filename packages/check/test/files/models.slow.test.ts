import { describe, expect, test } from 'vitest'
import {
  evidencePage,
  HistoryFileError,
  judgeHistory,
  type ModelName,
  type ModelOptions,
  readHistory,
  type Value,
  type ValueMap,
} from '../../src/files/index.ts'
import { sequential } from '../../src/index.ts'

/**
 * Reads operations such as 'write 1' or 'read nil → 2', one after the other. After 'info' or 'fail' one has
 * that ending, and after 'open' it ends last.
 */
function fileOf(...calls: readonly string[]) {
  const late: string[] = []
  const lines = calls.flatMap((call, process) => {
    const [, how = 'ok', f, asked, answer = asked] =
      /^(?:(info|fail|open) )?(\w+) (.*?)(?: → (.*))?$/.exec(call) ?? []
    const event = (type: string, value = '') =>
      `{:type :${type} :f :${f} :process ${process} :value ${value}}\n`
    if (how === 'open') late.push(event('ok', answer))
    return [event('invoke', asked), ...(how === 'open' ? [] : [event(how, answer)])]
  })
  return readHistory([...lines, ...late])
}

function verdictOn(...args: Parameters<typeof judgeHistory>): string {
  try {
    return judgeHistory(...args).verdict.is
  } catch (error) {
    if (error instanceof HistoryFileError) return 'refused'
    throw error
  }
}

describe.each<[ModelName, [string, string[], ModelOptions?][]]>([
  [
    'cas-register',
    [
      ['holds', ['read nil', 'write 1', 'cas [1 2]', 'fail cas [1 3]', 'read nil → 2']],
      ['holds', ['info write 1', 'read nil', 'read nil → 1']],
      ['violated', ['write 1', 'read nil']],
      ['holds', ['write 1', 'read nil'], { nilMatchesAny: true }],
      ['violated', ['read nil → 0']],
      ['holds', ['read nil → 0'], { initial: 0 }],
      ['violated', ['write 9007199254740993', 'read nil → 9007199254740992']],
      ['refused', ['write "1"', 'read nil → 1']],
      ['refused', ['write 1 → 2', 'read nil → 2']],
      ['refused', ['write 1', 'cas ["1" 2]']],
      ['refused', ['write 1', 'read :y → 1']],
      ['refused', ['cas [nil 1] → :maybe']],
      ['holds', ['write nil → 3', 'read nil → 3.0M']],
      ['holds', ['write [0 1]', 'cas [0 [1 2]]']],
      ['holds', ['write 1 :key :a', 'read nil :key :b']],
      ['violated', ['write 1 :key :a', 'read nil :key :b → 1']],
      ['refused', ['write 1 :key :a', 'read nil → 1']],
      ['refused', ['write 1 :table :a', 'read nil :table :b → 1']],
      ['holds', ['write 1 :rack :a', 'read nil :node :n2 → 1'], { ignoreFields: ['rack'] }],
      ['unknown', []],
      ['unknown', ['fail write 1', 'info write 2']],
      ['unknown', ['read nil'], { nilMatchesAny: true }],
      ['holds', ['write [:x 1]', 'read [:y nil]', 'cas [:x [1 2]]', 'read [:x nil] → [:x 2]']],
      ['violated', ['write [:x 1]', 'read [:y nil] → [:y 1]']],
      ['unknown', ['write 1', 'write 2', 'read nil → 2'], { stepsMax: 1 }],
    ],
  ],
  [
    'multi-register',
    [
      [
        'holds',
        [
          'txn [[:write :x 1] [:read :x nil]] → [[:write :x 1] [:read :x 1]]',
          'txn [[:read :y nil]]',
        ],
      ],
      ['violated', ['txn [[:write :x 1] [:read :x nil]]']],
      [
        'violated',
        [
          'open txn [[:w :x 1] [:w :y 1]]',
          'txn [[:r :x nil] [:r :y nil]] → [[:r :x 1] [:r :y nil]]',
        ],
      ],
      [
        'holds',
        [
          'info txn [[:r :y nil] [:w :x 1]]',
          'txn [[:r :x nil] [:r :y nil]] → [[:r :x 1] [:r :y 0]]',
        ],
      ],
      ['violated', ['txn [[:r :y nil]] → [[:r :y 0]]'], { initial: null }],
    ],
  ],
  [
    'mutex',
    [
      ['holds', ['acquire nil', 'fail acquire nil', 'info release nil', 'acquire nil']],
      ['violated', ['acquire nil', 'acquire nil']],
      ['holds', ['acquire [1 nil]', 'acquire [2 nil]']],
      ['refused', ['acquire [1 nil]', 'acquire [2 nil]'], { independent: false }],
      ['refused', ['acquire nil', 'acquire nil → false']],
    ],
  ],
  [
    'counter',
    [
      ['holds', ['add 1', 'info add 2', 'open add -4', 'read nil → -3', 'read nil → 3']],
      ['violated', ['add 1', 'info add 2', 'read nil → 0']],
      ['violated', ['add 1', 'fail add 2', 'read nil → 3']],
      ['violated', ['add -1', 'read nil → 0']],
      ['violated', ['info add 2', 'read nil → 1']],
      ['holds', ['add 0.1M', 'add "0.2"', 'read nil → 0.3']],
      ['refused', ['add 0.1', 'add 0.2', 'read nil → 0.30000000000000004']],
      ['refused', ['add 1', 'read nil → :one']],
      ['unknown', ['add 1']],
      ['unknown', ['add 1', 'read nil → 0', 'info read nil :final? true']],
      ['unknown', ['info add 2', 'info add 3', 'read nil → 5'], { stepsMax: 1 }],
      ['violated', ['read nil → 1', 'add 1']],
      ['violated', ['add 9007199254740992', 'add 1', 'read nil → 9007199254740992']],
    ],
  ],
  [
    'set',
    [
      ['holds', ['add 1', 'info add 2', 'read nil → []', 'open add 3', 'read nil → #{1}']],
      ['violated', ['add 1', 'add 2', 'read nil → #{2}']],
      ['violated', ['info add 1', 'read nil → [1]', 'read nil → []']],
      ['violated', ['fail add 1', 'read nil → [1]']],
      ['violated', ['read nil → [1]', 'add 1']],
      ['unknown', ['add 1', 'info read nil']],
      ['unknown', ['read nil → []', 'add 1']],
      ['holds', ['add nil → 3', 'broadcast 4', 'read nil → [4 3]']],
      ['refused', ['add nil → 3', 'info add nil', 'read nil → [3 4]']],
      ['refused', ['add 3', 'read nil → ["3"]']],
      ['holds', ['add [0 1]', 'add [1 2]', 'read [0 nil] → [0 #{1}]', 'read [1 nil] → [1 [2]]']],
      ['holds', ['add [0 1]', 'add [1 2]', 'read nil → [[0 1] [1 2]]']],
      ['refused', ['add [0 1]', 'read nil → [0 #{1}]']],
    ],
  ],
  [
    'bank',
    [
      ['holds', ['read nil → {0 5, 1 5}', 'transfer {}', 'read nil → {0 10, 1 0}']],
      ['violated', ['read nil → {0 5, 1 5}', 'read nil → {0 5, 1 4}']],
      ['violated', ['read nil → {0 5, 1 5}'], { total: 100 }],
      ['violated', ['read nil → {0 5, 1 nil}']],
      ['violated', ['read nil → {0 11, 1 -1}']],
      ['holds', ['read nil → {0 11, 1 -1}'], { negativeBalances: true }],
      ['unknown', ['transfer {}']],
      [
        'holds',
        ['read nil → {0 60M, 1 40.5M}', 'read nil → {0 "0.30", 1 100.2}'],
        { total: 100.5 },
      ],
      ['violated', ['read nil → {0 1.00000000000000000001M}'], { total: 1 }],
      ['refused', ['read nil → {0 5, 1 [5]}']],
      ['holds', ['read [:a nil] → [:a {0 1}]', 'read [:b nil] → [:b {0 2}]']],
    ],
  ],
  [
    'list-append',
    [
      ['violated', ['txn [[:append :x 1]]', 'txn [[:r :x nil]]']],
      ['holds', ['txn [[:append :x 1]]', 'txn [[:r :x]]'], { level: 'serializable' }],
      ['violated', ['txn [[:append [:t 1] 1]]', 'txn [[:r [:t 1] nil]]']],
      ['holds', ['txn [[:append :x 3000000000]]', 'txn [[:r :x]] → [[:r :x [3000000000]]]']],
      ['refused', ['txn [[:append :x 1]]', 'txn [[:r :x]] → [[:r :x ["1"]]]']],
      ['refused', ['txn [[:append :x 1]] :key 1']],
      ['refused', ['txn [[:append 1 1]] → [[:append "1" 1]]']],
      ['unknown', ['txn []']],
    ],
  ],
  [
    'rw-register',
    [['violated', ['txn [[:w :x 1]]', 'txn [[:w :x 2]]', 'txn [[:r :x nil]] → [[:r :x 1]]']]],
  ],
])('%s', (model, cases) => {
  test.for(cases)('%s: %j', async ([verdict, calls, options]) => {
    expect(verdictOn(await fileOf(...calls), model, options)).toBe(verdict)
  })
})

test('a history of another model is refused at its line, and so is an option without effect', async () => {
  const file = await fileOf('read nil', 'add 1')
  expect(() => judgeHistory(file, 'cas-register')).toThrow(/^line 3: expected read.* found add 1/)
  expect(() => judgeHistory(file, 'list-append')).toThrow(/^line 1: a transaction of list-append/)
  expect(() => judgeHistory(file, 'counter', { level: 'serializable' })).toThrow(
    'level has no effect',
  )
  expect(() => judgeHistory(file, 'queue' as never)).toThrow('one of cas-register')
})

test("a model of one's own gets each operation as f and value", async () => {
  const queue = sequential([] as unknown[], (items, { f, value }) =>
    f === 'enqueue' ? [[...items, value], value] : [items.slice(1), items[0]],
  )
  const judged = async (first: number) =>
    judgeHistory(await fileOf('enqueue 1', 'enqueue 2', `dequeue nil → ${first}`), queue)
  expect([(await judged(1)).verdict.is, (await judged(2)).verdict.is]).toEqual([
    'holds',
    'violated',
  ])
})

test("a model of one's own learns the client, and each key is judged alone", async () => {
  const owned = sequential<Value, Value, Value>(null, (owner, op) => {
    const after = owner ?? (op as ValueMap)['client'] ?? null
    return [after, after]
  })
  const claims = ['claim nil :key :a → :p0', 'claim nil :key :b → :p1', 'claim nil :key :a → :p0']
  expect(verdictOn(await fileOf(...claims), owned)).toBe('holds')
  expect(verdictOn(await fileOf(...claims, 'claim nil :key :b → :p0'), owned)).toBe('violated')
})

test('each of twenty registers keeps its own value', async () => {
  const keys = Array.from({ length: 20 }, (_, key) => key)
  const writes = keys.map((key) => `txn [[:w ${key} ${key + 1}]]`)
  const read = (wrong: number): string =>
    `txn [${keys.map((key) => `[:r ${key} ${key === wrong ? 'nil' : key + 1}]`).join(' ')}]`
  expect(verdictOn(await fileOf(...writes, read(-1)), 'multi-register')).toBe('holds')
  expect(verdictOn(await fileOf(...writes, read(16)), 'multi-register')).toBe('violated')
})

test('a file that a program puts together is judged like one that was read', async () => {
  const file = await fileOf('write 1 :key :a', 'read nil :key :b → 1')
  expect(judgeHistory({ ...file }, 'cas-register')).toEqual(judgeHistory(file, 'cas-register'))
})

test.for([
  ['holds', 1, [0, 1, 2, 3]],
  ['holds', 1, [0, 2, 1, 3]],
  ['violated', 'nil', [0, 1, 2, 3]],
  ['refused', 'nil', [0, 2, 1, 3]],
  ['refused', 1, [2, 3, 0, 1]],
  ['holds', 1, [1, 0, -1, 3]],
] as const)('%s: a read of %s after a write, if :time says %j', async ([verdict, seen, times]) => {
  const events = ['invoke :f :write :value 1', 'ok', 'invoke :f :read', `ok :value ${seen}`]
  const file = await readHistory(
    events.map((one, i) => `{:process ${i >> 1} :time ${times[i]} :type :${one}}`),
  )
  expect(verdictOn(file, 'cas-register')).toBe(verdict)
})

test('without invocations, nothing holds that needs real time', async () => {
  const ends = (...values: string[]) =>
    readHistory(values.map((value, process) => `{:process ${process} :type :${value}}`))
  const lists = await ends('info :value [[:append :x 1]]', 'ok :value [[:r :x [1]]]')
  expect(judgeHistory(lists, 'list-append')).toMatchObject({
    verdict: { is: 'unknown' },
    strongest: ['strong-session-serializable'],
  })
  expect(verdictOn(lists, 'list-append', { level: 'serializable' })).toBe('holds')
  expect(verdictOn(await ends('ok :f :write :value 1'), 'cas-register')).toBe('unknown')
  expect(verdictOn(await ends('ok :f :read :value 1'), 'cas-register')).toBe('violated')
  expect(verdictOn(await ends('ok :f :read :value {0 1}'), 'bank')).toBe('holds')
})

describe('the page of evidence', () => {
  test('of a stale read opens on that read, and has one row for each client', async () => {
    const writes = Array.from(
      { length: 50 },
      (_, i) =>
        `{:type :invoke :process ${i % 2} :f :write :value ${i === 49 ? 2 : 0}} {:type :ok :process ${i % 2}}\n`,
    )
    const file = await readHistory([
      ...writes,
      '{:type :invoke :process 7 :f :read} {:type :ok :process 7 :value 0}',
    ])
    const page = evidencePage('run', file, judgeHistory(file, 'cas-register'))
    expect(page).toMatch(/<h2>Line 51: <span class="violated">read 0</)
    expect(/<rect[^>]*>/.exec(page)?.[0]).toContain('class="wrong"')
    expect(page.match(/(?<=class="quiet">)p\d/g)).toEqual(['p7', 'p1', 'p0'])
  })

  const odd = '"</text><script>alert(1)</script><img src=x>"'

  test.for<[ModelName, string[], RegExp]>([
    ['cas-register', [`write ${odd}`, 'read nil'], /<rect[^>]*class="wrong"/],
    [
      'list-append',
      [`txn [[:append ${odd} ${odd}]]`, `txn [[:r ${odd} nil]]`],
      /<path[^>]*class="edge rw"/,
    ],
  ])('of %s draws it, and values stay text', async ([model, calls, drawn]) => {
    const file = await fileOf(...calls)
    const page = evidencePage(odd, file, judgeHistory(file, model))
    expect(page).toMatch(drawn)
    expect(page).toContain('&#60;script&#62;alert(1)')
    expect(page).not.toMatch(/<script|<img|https?:/)
  })
})
