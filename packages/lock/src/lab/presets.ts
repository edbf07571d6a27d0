/** 'Behaves like' for locks. Every number is a default of the original, unless its comment says otherwise. */
import type { Preset, SettingDeclaration } from '@lockstep/sim'
import { losesMessages } from '@lockstep/sim/internal'
import { hasSentinel, isRedisson, type LockLabConfig } from './config.ts'
import { redissonDefaults } from './redisson-times.ts'

const library = {
  client: 'lockstep',
  ttlMs: 10_000,
  waitMs: 10_000,
  requestTimeoutMs: 2_000,
  // These leave room for a round trip between continents. Redlock's own default is 50 ms, for one data centre.
  masterAnswerMs: 500,
  databaseTimeoutMs: 3_000,
  electionTimeoutMs: 500,
} as const satisfies Partial<LockLabConfig>

/** Longer than the wait for a lock and all retries, so that a client learns why its sale failed. */
const timeoutMs = 30_000

type NumberKey = {
  [Key in keyof LockLabConfig]-?: NonNullable<LockLabConfig[Key]> extends number ? Key : never
}[keyof LockLabConfig]

/** A time of the config under the original's name. */
function named(name: string, label: string, key: NumberKey): SettingDeclaration<LockLabConfig> {
  return { name, label: `${label} (${name})`, unit: 'ms', factors: { [key]: 1 } }
}

const hasWatchdog = (config: LockLabConfig): boolean => config.hasWatchdog !== false

const redisson: Preset<LockLabConfig> = {
  name: 'redisson',
  label: 'Redisson',
  checked: { by: 'measurement', against: 'Redis 7.0 with Sentinel' },
  unmodelled: {
    client: 'Redisson’s client follows the source of its version 3, and was not measured.',
    sentinels:
      'One process stands for three Sentinels, so their agreement and election send no messages, and never fail.',
    disk: 'Redis has no RDB or AOF, so it restarts empty.',
    unlock:
      'Unlocking a lock that has expired does not fail the request, so that the checker sees its sale.',
    threads: 'Each request has a thread of its own, so no lock is reentered.',
    others:
      'With another store, several masters or a flaw, Lockstep’s client runs instead, with its fencing token.',
    tcp: 'A lost message is not sent again as TCP would, so its sender waits for a timeout.',
  },
  unmodelledIn: (scenario) => [
    ...(isRedisson(scenario.config) && scenario.flaws.length === 0 ? [] : ['others']),
    ...(losesMessages(scenario) ? ['tcp'] : []),
  ],
  config: {
    ...library,
    ...redissonDefaults,
    client: 'redisson',
    ttlMs: 30_000,
    hasWatchdog: true,
    hasFence: false,
    hasReplica: true,
    waitsForReplica: true,
  },
  timeoutMs,
  settings: [
    {
      ...named('lockWatchdogTimeout', 'TTL of a lock, renewed every third of it', 'ttlMs'),
      applies: hasWatchdog,
    },
    {
      name: 'leaseTime',
      label: 'Fixed lease without a watchdog, or -1 (leaseTime)',
      unit: 'ms',
      limits: [-1, 3_600_000],
      values: [100, 1_000, 10_000],
      applies: isRedisson,
      derived: {
        read: (config) => (hasWatchdog(config) ? -1 : config.ttlMs),
        write: (value, config) =>
          Number(value) > 0
            ? { hasWatchdog: false, ttlMs: Number(value) }
            : { hasWatchdog: true, ttlMs: hasWatchdog(config) ? config.ttlMs : 30_000 },
      },
    },
    named('waitTime', 'Longest wait for a lock', 'waitMs'),
    {
      ...named('down-after-milliseconds', 'Silence after which the master is down', 'downAfterMs'),
      applies: hasSentinel,
      values: [1_000, 5_000, 30_000],
    },
    {
      name: 'checkLockSyncedSlaves',
      label: 'A lock waits for the replica (checkLockSyncedSlaves)',
      applies: hasSentinel,
      derived: {
        read: (config) => config.waitsForReplica,
        write: (value) => ({ waitsForReplica: value === true }),
      },
    },
    named('timeout', 'Timeout of a Redis command', 'requestTimeoutMs'),
    ...[
      {
        ...named('failover-timeout', 'Failover timeout', 'failoverTimeoutMs'),
        applies: hasSentinel,
      },
      { ...named('retryInterval', 'Pause before a retry', 'retryIntervalMs'), applies: isRedisson },
      {
        ...named('scanInterval', 'Interval of asking Sentinel', 'scanIntervalMs'),
        applies: hasSentinel,
      },
      {
        ...named('slavesSyncTimeout', 'Longest wait for the replica', 'syncTimeoutMs'),
        applies: hasSentinel,
      },
    ].map((one) => ({ ...one, isRare: true })),
  ],
  hides: [
    'ttlMs',
    'waitMs',
    'hasWatchdog',
    'downAfterMs',
    'failoverTimeoutMs',
    'waitsForReplica',
    'requestTimeoutMs',
    'retryIntervalMs',
    'scanIntervalMs',
    'syncTimeoutMs',
  ],
}

export const presets: readonly Preset<LockLabConfig>[] = [
  redisson,
  {
    name: 'lockstep',
    label: 'Lockstep',
    unmodelled: {
      disk: 'A single Redis syncs every change, as with appendfsync always.',
      sentinel: 'There is no Sentinel, so a replica is never promoted.',
    },
    config: library,
    timeoutMs,
  },
]
