/** A sale that the user takes step by step. */
import type { TimedFault } from '@lockstep/process'
import {
  blankScenario,
  figuresOf,
  run,
  type Scenario,
  type SettingValue,
  Speaker,
  withSettings,
} from '@lockstep/sim'
import { openingScenario, withFault, withOperation } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parseOperation, reportOperation } from '../../../lab/display/console.ts'
import { lockLab } from '../../../lab/lab.ts'
import { stepNames } from '../../../lab/model/messages.ts'

type Settings = Readonly<Record<string, SettingValue>>
type Action = readonly [atMs: number, line: string | Omit<TimedFault, 'at'>]

const nodes = ['n1', 'n2', 'n3']
const library = { like: 'lockstep', ttlMs: 1_000, requestTimeoutMs: 200, waitMs: 500 }
const redisson = {
  like: 'redisson',
  lockWatchdogTimeout: 1_000,
  hasReplica: false,
  timeout: 200,
  waitTime: 500,
}
/** Each lock lasts about a second without its holder. */
const locks: Readonly<Record<string, Settings>> = {
  Redisson: redisson,
  Curator: { like: 'curator', tickTime: 100, sessionTimeoutMs: 1_000, waitMs: 500 },
  Redis: library,
  Redlock: { ...library, masters: 3, masterAnswerMs: 50 },
  ZooKeeper: { ...library, store: 'zookeeper' },
  Raft: { ...library, store: 'raft' },
}
const textbooks = ['del', 'compare-and-delete', 'redlock'].map((textbook) => ({
  ...library,
  textbook,
}))

/** The final reader books one seat, and there is no other load. */
async function play(settings: Settings, actions: readonly Action[]) {
  const { load: _, ...blank } = withSettings(lockLab, blankScenario(lockLab), settings)
  const script = [[0, 0, { type: 'book', show: 'opera', node: 'n3' }]] as const
  let scenario: Scenario = { ...blank, healMs: 1_000, work: { script, timeoutMs: 3_000 } }
  for (const [at, action] of actions) {
    if (typeof action === 'string') {
      const op = parseOperation(action, nodes)
      scenario = withOperation(scenario, at, op, lockLab.views.console.endpointOf?.(op))
    } else scenario = withFault(lockLab, scenario, { fault: { ...action, at } as TimedFault })
  }
  const told = new Set<string>()
  const result = await run(
    lockLab,
    { ...scenario, finalReadsMs: scenario.finalReadsMs?.slice(-1) },
    {
      keeping: { rows: 'all' },
      onStep: (id, process) => {
        const { remark, waiting } = lockLab.views.portrait?.(process.view(), id) ?? {}
        for (const fact of [waiting ?? [], remark ?? []].flat()) told.add(fact.say)
      },
    },
  )
  const ends = result.history.filter((one) => one.type !== 'invoke' && one.client.startsWith('you'))
  const answers = ends.map((one) => (one.type === 'ok' ? 'ok' : one.why))
  return { ...result, ends, answers, told: [...told], cause: lockLab.form?.causeOf?.(result)?.say }
}

const untilLateWrite: readonly Action[] = [
  [5_000, 'lock app 1'],
  [5_200, 'read app 1'],
  [5_400, { do: 'pause', node: 'n1', for: 3_000 }],
  [5_600, 'lock app 2'],
  [5_600, 'read app 2'],
  [5_600, 'sell app 2'],
]
const staleHolder: readonly Action[] = [...untilLateWrite, [8_500, 'sell app 1']]

describe.each(Object.entries(locks))('under the lock of %s', (_, lock) => {
  test('a paused holder sells a seat twice, and the pause is the cause', async () => {
    const { verdict, cause } = await play({ ...lock, hasFence: false }, staleHolder)
    expect(verdict).toMatchObject({ is: 'violated', by: 'exclusion', fact: { seat: 2 } })
    expect(cause).toMatch(/-paused$/)
  })

  test('a database that checks tokens refuses the late write', async () => {
    const { verdict, answers } = await play({ ...lock, hasFence: true }, staleHolder)
    expect(answers).toEqual([...Array(5).fill('ok'), 'the database refused an old token'])
    expect(verdict.is).toBe('holds')
  })

  test('a stale holder that only unlocks does no harm', async () => {
    const actions: Action[] = [...untilLateWrite, [8_500, 'unlock app 1']]
    expect((await play({ ...lock, hasFence: false }, actions)).verdict.is).toBe('holds')
  })
})

test.each(textbooks)('a paused holder sells a seat twice under $textbook', async (lock) => {
  expect((await play(lock, staleHolder)).verdict).toMatchObject({ by: 'exclusion' })
})

test('the pause is the cause also if the old holder reads after the next one', async () => {
  const { cause } = await play(redisson, [
    [5_000, 'lock n1'],
    [5_400, { do: 'pause', node: 'n1', for: 3_000 }],
    [5_600, 'lock n2'],
    [5_600, 'read n2'],
    [8_500, 'read n1'],
    [8_600, 'sell n2'],
    [8_700, 'sell n1'],
  ])
  expect(cause).toBe('cause-watchdog-paused')
})

test('a step out of order is refused with what to do first', async () => {
  const lines = 'sell unlock lock lock sell read sell sell unlock read'.split(' ')
  const { answers } = await play(
    library,
    lines.map((step) => [5_000, `${step} n1`]),
  )
  expect(answers.map((one) => one.split('; ').at(-1))).toEqual([
    'lock first',
    'lock first',
    'ok',
    'unlock first',
    'read first',
    'ok',
    'ok',
    'unlock, and lock again',
    'ok',
    'lock first',
  ])
})

test('a lock that the user never unlocks is no lack of progress', async () => {
  const { verdict, history } = await play(redisson, [[5_000, 'lock n1']])
  expect(history.at(-1)).toMatchObject({ client: 'final', value: { heldBy: 'n1' } })
  expect(verdict.is).toBe('holds')
})

// The scenario of a live run does not list what the user has typed.
test('nor is a lock that the scenario does not know to be taken by hand', async () => {
  const { load: _, ...blank } = withSettings(lockLab, blankScenario(lockLab), redisson)
  const script = [[0, 0, parseOperation('lock n1', nodes)]] as const
  const work = { script, timeoutMs: 3_000 }
  const { verdict, history } = await run(lockLab, { ...blank, healMs: 1_000, work })
  expect(history.at(-1)).toMatchObject({ client: 'final', value: { heldBy: 'n1' } })
  expect(verdict.is).toBe('holds')
})

test('the console accepts what it prints, in both languages', () => {
  const names = new Map([['n2', { say: 'app', number: 2 }]])
  for (const language of ['en', 'zh'] as const) {
    const speaker = new Speaker({ language, sentences: lockLab.words[language].sentences, names })
    for (const type of ['book', ...stepNames] as const) {
      const op = { type, show: 'ballet', node: 'n2' } as const
      expect(parseOperation(speaker.say(reportOperation(op)), nodes)).toEqual(op)
    }
  }
  for (const line of ['lock', 'lock app 9', 'book n1', 'lock matinee n1', 'sell n1 n2'])
    expect(() => parseOperation(line, nodes)).toThrow(/expected|n1/)
})

const node = fc.constantFrom('n1', 'n2')
/** Most steps come in their order, or else few sequences would reach a sale. */
const steps = fc
  .tuple(node, fc.oneof(fc.subarray([...stepNames]), fc.constant(['lock', 'read'])))
  .map(([at, names]) => names.map((name) => `${name} ${at}`))
const fault = fc.record({
  do: fc.constantFrom('pause', 'pause', 'crash', 'stop', 'isolate'),
  node: fc.oneof({ arbitrary: node, weight: 4 }, fc.constant('db')),
  for: fc.constantFrom(100, 2_500),
})
const turns = fc.array(
  fc.tuple(fc.constantFrom(0, 50, 1_500), fc.oneof(steps, steps, fc.tuple(fault))),
  { maxLength: 9, size: 'max' },
)

test('any steps and faults get answers, and only a seat that was written twice is a violation', async () => {
  const setup = fc.tuple(fc.constantFrom(...Object.values(locks)), fc.boolean())
  const property = fc.property(setup, turns, async ([lock, hasFence], planned) => {
    let atMs = 5_000
    const actions = planned.flatMap(([afterMs, turn]) => {
      atMs += afterMs
      return turn.map((action): Action => [atMs, action])
    })
    const { verdicts, ends, trace } = await play({ ...lock, hasFence }, actions)
    expect(ends).toHaveLength(actions.filter(([, one]) => typeof one === 'string').length)
    const writes = [...trace.events()].filter(
      ({ kind, name }) => kind === 'send' && name === 'Write',
    )
    const seats = writes.map(({ data }) => data.sold)
    const allowed = !hasFence && new Set(seats).size < seats.length ? ['exclusion'] : []
    expect(verdicts.filter(({ is, by }) => is === 'violated' && !allowed.includes(by))).toEqual([])
  })
  await fc.assert(property, { seed: 1, numRuns: 25 })
})

describe('the answer to a fault of the holder that never ends', () => {
  test.each<[Settings, 'pause' | 'isolate', string]>([
    [redisson, 'pause', 'nothing would stop it'],
    [{ ...redisson, hasFence: true }, 'pause', 'token would be refused'],
    [{ ...library, hasFence: true }, 'pause', 'token would be refused'],
    [redisson, 'isolate', 'isolation never ended'],
  ])('says so, under %j and %s', async (settings, kind, words) => {
    const opened = withSettings(lockLab, openingScenario(lockLab), settings)
    const lasting = { do: kind, node: '@holder', at: 6_000, lasts: true }
    const result = await run(lockLab, withFault(lockLab, opened, { fault: lasting }))
    expect(figuresOf(lockLab, result).headline.text).toContain(words)
  })
})

test.each<[Settings, readonly Action[], readonly string[]]>([
  [redisson, [[5_000, 'lock n1']], []],
  [redisson, ['lock n1', 'unlock n1', 'lock n2'].map((line, i) => [5_000 + 100 * i, line]), []],
  [redisson, staleHolder, ['unlock', 'wait']],
  [redisson, [[5_000, { do: 'crash', node: 'redis', for: 100 }]], ['disk']],
  [
    redisson,
    [
      [5_000, 'lock n1'],
      [5_100, 'lock n1'],
    ],
    [],
  ],
  [
    redisson,
    [
      [5_000, 'lock n1'],
      [5_100, 'book opera n1'],
    ],
    ['threads'],
  ],
  [{ ...locks.Curator, hasFence: true }, staleHolder, ['listener', 'token']],
  [locks.Curator, [[5_000, { do: 'crash', node: 'z1', for: 100 }]], ['retry', 'servers']],
])(
  'a run names the differences from the original that it touches (%#)',
  async (lock, actions, keys) => {
    const { unmodelled = [] } = figuresOf(lockLab, await play(lock, actions))
    expect(unmodelled.flatMap(({ say }) => say.split('.')[2] ?? [])).toEqual(keys)
  },
)

test.each(Object.entries(locks))(
  '%s tells an unlock that came too late',
  async (name, settings) => {
    const { ends, answers } = await play(settings, [
      ...untilLateWrite,
      [12_000, 'unlock app 1'],
      [12_500, 'unlock app 2'],
    ])
    const throws = name === 'Redisson'
    expect(answers.at(-2)).toMatch(throws ? /key was gone/ : /^ok$/)
    expect(answers.at(-1)).toBe('ok')
    expect(ends.slice(-2).map(({ value }) => value?.hadExpired)).toEqual([
      !throws || undefined,
      undefined,
    ])
  },
)

describe.each(['Redisson', 'Curator'])('like %s', (name) => {
  const lock = { ...locks[name], hasFence: true }

  test('the holder reenters, and keeps the lock until it has unlocked as often', async () => {
    const { ends, verdict } = await play(lock, [
      [5_000, 'lock n1'],
      [5_100, 'lock n1'],
      [5_200, 'unlock n1'],
      [6_000, 'lock n2'],
      [7_500, 'unlock n1'],
    ])
    expect(ends.map(({ client, value }) => [client, value?.holds])).toEqual([
      ['you-n1', undefined],
      ['you-n1', 2],
      ['you-n1', 1],
      ['you-n1', undefined],
      ['you-n2', undefined],
    ])
    expect([ends.at(-1)?.type, verdict.is]).toEqual(['ok', 'holds'])
  })

  test('the unlock of another application throws', async () => {
    const { answers } = await play(lock, [
      [5_000, 'lock n1'],
      [5_100, 'unlock n2'],
    ])
    expect(answers).toEqual(['ok', expect.stringContaining('IllegalMonitorStateException')])
  })
})

const both: readonly Action[] = [
  [5_000, 'lock n1'],
  [5_200, 'lock n2'],
]
const hit = (kind: string, target: string, forMs = 4_000): Action => [
  5_400,
  { do: kind, node: target, for: forMs },
]
const late: Action = [5_600, 'lock n2']
const longSession = { ...locks.Curator, tickTime: 500, sessionTimeoutMs: 10_000 }

test.each<[string, Settings, readonly Action[], readonly string[]]>([
  [
    'a dead holder',
    redisson,
    [...both, hit('crash', 'n1')],
    ['waiting-watchdog', 'remark-key-expired'],
  ],
  ['a paused holder', redisson, [...both, hit('pause', 'n1', 2_000)], ['remark-key-gone']],
  [
    'a fixed lease',
    { like: 'redisson', leaseTime: 1_000 },
    both,
    ['waiting-lease', 'remark-lease-ended'],
  ],
  [
    'a Redis that has not answered yet',
    redisson,
    [hit('pause', 'redis'), late],
    ['waiting-unlock'],
  ],
  ['a dead Redis', redisson, [hit('crash', 'redis'), late], ['waiting-redis']],
  [
    'a silent replica',
    { like: 'redisson' },
    [hit('isolate', 'replica'), late],
    ['waiting-replica'],
  ],
  [
    'an isolated session',
    locks.Curator,
    [...both, hit('isolate', 'n1')],
    ['waiting-session', 'remark-timed-out', 'remark-session-expired', 'remark-gave-up'],
  ],
  ['a paused session', longSession, [...both, hit('pause', 'n1', 12_000)], ['remark-lost']],
  [
    'a dead server',
    longSession,
    [...both, hit('crash', 'z1')],
    ['remark-suspended', 'remark-reconnected'],
  ],
  [
    'no quorum',
    longSession,
    [...both, hit('crash', 'z1'), hit('crash', 'z2')],
    ['waiting-zookeeper'],
  ],
  [
    'no majority',
    locks.Redlock,
    [hit('crash', 'r1', 1_000), hit('crash', 'r2', 1_000), late],
    ['waiting-majority', 'waiting-quarantine'],
  ],
  ['a lost lock', library, [...both, hit('pause', 'n1')], ['waiting-renewal', 'remark-noticed']],
])('the sentence learns the mechanism of %s', async (_, settings, actions, codes) => {
  const { told } = await play(settings, actions)
  expect(told.filter((code) => codes.includes(code))).toEqual(codes)
})

test.each(Object.entries(locks))(
  '%s remarks nothing on a lock that is handed over',
  async (_, lock) => {
    const { told } = await play(lock, [...both, [5_500, 'unlock n1'], [6_000, 'unlock n2']])
    expect(told.filter((code) => code.startsWith('remark'))).toEqual([])
  },
)
