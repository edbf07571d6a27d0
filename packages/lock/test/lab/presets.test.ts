/** The presets against what Redisson, Redis and Sentinel do. */
import type { TimedFault } from '@lockstep/process'
import {
  blankScenario,
  figuresOf,
  run,
  type SettingValue,
  settingsOf,
  withSettings,
} from '@lockstep/sim'
import { expect, test } from 'vitest'
import { lockLab } from '../../src/lab/lab.ts'

type Settings = Readonly<Record<string, SettingValue>>

async function experiment(settings: Settings, ...faults: readonly TimedFault[]) {
  const scenario = withSettings(lockLab, blankScenario(lockLab), { healMs: 4_000, ...settings })
  const result = await run(lockLab, { ...scenario, faults })
  const marks = [...result.trace.events()].filter(({ kind }) => kind === 'mark')
  const firstMs = (mark: string): number | undefined => {
    const found = marks.find(({ name }) => name === mark)
    return found && found.at / 1_000
  }
  return { ...figuresOf(lockLab, result).total, verdict: result.verdict, firstMs }
}

test('a lock and an unlock each wait for the replica, unless that is switched off', async () => {
  const alone = { 'net.delaySpreadMs': 0, 'disk.syncSpreadMs': 0, 'load.clients': 1 }
  // The client's request, the lock, a read and a write with a sync each, the work, and the unlock.
  const plainMs = 2 + 2 + 2 * 3 + 30 + 2
  expect((await experiment({ ...alone, checkLockSyncedSlaves: false })).p50Ms).toBeCloseTo(plainMs)
  expect((await experiment(alone)).p50Ms).toBeCloseTo(plainMs + 2 * 2)
})

test('the watchdog keeps a lock for longer than its TTL, and a fixed lease does not', async () => {
  expect((await experiment({ workMs: 200, lockWatchdogTimeout: 100 })).verdict.is).toBe('holds')
  expect((await experiment({ workMs: 200, leaseTime: 100 })).verdict.is).toBe('violated')
})

test.each<Settings>([{ leaseTime: 50 }, { slavesSyncTimeout: 5_000 }])(
  '%o is refused under its own name',
  (settings) => {
    const [path] = Object.keys(settings)
    expect(() => withSettings(lockLab, blankScenario(lockLab), settings)).toThrow(
      expect.objectContaining({ path }),
    )
  },
)

test.each([1, 2, 3, 4, 5])(
  'a pause of the holder beyond the TTL sells a seat twice, unless there is a fence: seed %i',
  async (seed) => {
    // The holder's client gives up before the pause ends.
    const settings = {
      seed,
      lockWatchdogTimeout: 600,
      'work.timeoutMs': 900,
      'load.firstShare': 0.7,
      healMs: 5_000,
    }
    const pause = { at: 2_500, do: 'pause', node: '@holder', for: 1_500 } as const
    expect((await experiment(settings, pause)).verdict).toMatchObject({
      is: 'violated',
      by: 'exclusion',
    })
    const fenced = await experiment({ ...settings, hasFence: true }, pause)
    expect(fenced.verdict.is).toBe('holds')
    expect(fenced.firstMs('refused an old token')).toBeDefined()
  },
)

test.each([
  { silent: false, latestMs: 200 },
  { silent: true, latestMs: 1_200 },
])(
  'Sentinel counts down-after from its first unanswered PING: silent $silent',
  async ({ silent, latestMs }) => {
    for (const seed of [1, 2, 3]) {
      const settings = {
        seed,
        'down-after-milliseconds': 2_000,
        lockWatchdogTimeout: 1_000,
        healMs: 9_000,
      }
      const { firstMs } = await experiment(settings, {
        at: 3_000,
        do: 'crash',
        node: '@master',
        silent,
      })
      const downMs = firstMs('found the master down') ?? 0
      expect(downMs).toBeGreaterThanOrEqual(5_000)
      expect(downMs).toBeLessThanOrEqual(5_000 + latestMs)
      expect(firstMs('was promoted')).toBeLessThan(downMs + 500)
    }
  },
)

// Three Sentinels of Redis 7.0 logged -failover-abort-no-good-slave, and promoted nobody within 90 s.
test('Sentinel aborts a failover without a replica, and waits for twice its failover-timeout', async () => {
  const { firstMs } = await experiment(
    { 'down-after-milliseconds': 1_000, 'failover-timeout': 3_000, healMs: 13_000 },
    { at: 3_000, do: 'crash', node: 'redis' },
    { at: 3_000, do: 'crash', node: 'replica', for: 3_000 },
  )
  expect(firstMs('was promoted') - firstMs('aborted a failover')).toBeCloseTo(6_250, -3)
})

test.each(['redisson', 'lockstep'])(
  'a killed holder’s lock expires after the load, and the run waits: %s',
  async (like) => {
    const settings = { like, ttlMs: 90_000, 'work.timeoutMs': 3_000 }
    const { verdict } = await experiment(settings, {
      at: 3_000,
      do: 'crash',
      node: '@holder',
      for: 100,
    })
    expect(verdict.is).toBe('holds')
  },
)

test.each<Settings>([
  {},
  { like: 'lockstep' },
  { masters: 3 },
  { store: 'zookeeper' },
  { store: 'raft' },
])('no sale fails across two continents, and every setting has a label: %o', async (settings) => {
  expect(await experiment({ ...settings, 'sites.west': 1, 'clients.west': 2 })).toMatchObject({
    failed: 0,
  })
  const scenario = withSettings(lockLab, blankScenario(lockLab), settings)
  expect(settingsOf(lockLab, scenario).filter(({ label }) => label === undefined)).toEqual([])
})
