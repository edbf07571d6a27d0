import type { FidelityCase } from './case.ts'

const etcd = { system: 'etcd', servers: 'abc', clients: 'abc', delayMs: 50 } as const
const zookeeper = { ...etcd, system: 'zookeeper' } as const
const observed = { ...zookeeper, observers: 'd', clients: 'd', delayMs: 80 } as const
const redis = { system: 'redis', servers: 'ab', clients: 'c', delayMs: 20 } as const
const mysql = { system: 'mysql', servers: 'ab', clients: 'c', delayMs: 10 } as const
const listed = { ...zookeeper, knowsAllServers: true } as const

const commandTimeout =
  "The lab's client waits out Redisson's command timeout of 3 s twice, and the real side's client is not Redisson."
const slowExit =
  'A real shutdown costs about half a second more than a kill, and a simulated server exits at once.'
const shortSample =
  'Statements take no CPU time here, and chance decides which of a few dozen real transfers meet on a row.'

/** The rows that were chosen after the model was finished. */
const heldOut: readonly FidelityCase[] = [
  { ...etcd, figure: 'write', servers: 'abbcc', clients: 'b', delayMs: 25 },
  { ...etcd, figure: 'write', servers: 'abcde', clients: 'e', delayMs: 60, links: { ab: 15 } },
  { ...etcd, figure: 'read', clients: 'aaaa', delayMs: 35 },
  { ...etcd, figure: 'throughput', clients: 'aabbcc', delayMs: 40 },
  { ...etcd, figure: 'kill', servers: 'abcde', clients: 'bd', delayMs: 20 },
  { ...etcd, figure: 'freeze', delayMs: 15, timeoutMs: 2_500 },

  { ...zookeeper, figure: 'write', servers: 'abcde', clients: 'c', delayMs: 35 },
  { ...zookeeper, figure: 'write', servers: 'abb', clients: 'a', delayMs: 70 },
  { ...zookeeper, figure: 'throughput', clients: 'aabc', delayMs: 30 },
  { ...zookeeper, figure: 'shutdown', servers: 'abcde', clients: 'bc', delayMs: 20 },
  { ...zookeeper, figure: 'partition', clients: 'bc', delayMs: 25, timeoutMs: 500 },

  { ...redis, figure: 'write', delayMs: 35 },
  { ...redis, figure: 'freeze', delayMs: 30, timeoutMs: 2_000, knownMiss: commandTimeout },

  { ...mysql, figure: 'write', clients: 'b', delayMs: 45 },
  { ...mysql, figure: 'throughput', clients: 'cccc', delayMs: 25 },
  { ...mysql, figure: 'throughput', clients: 'aabb', delayMs: 20, rows: 2, knownMiss: shortSample },
]

/** The rows of the table. After adding one, record it: `lockstep bench fidelity --record --only TEXT`. */
export const cases: readonly FidelityCase[] = [
  { ...etcd, figure: 'write', clients: 'a' },
  { ...etcd, figure: 'write', clients: 'b' },
  { ...etcd, figure: 'read', clients: 'b' },
  { ...etcd, figure: 'write', clients: 'd', delayMs: 30, links: { bd: 15 } },
  { ...etcd, figure: 'kill' },
  { ...etcd, figure: 'freeze' },
  { ...etcd, figure: 'shutdown', trials: 21 },
  { ...etcd, figure: 'partition' },

  { ...zookeeper, figure: 'write', clients: 'a' },
  { ...zookeeper, figure: 'write', clients: 'b' },
  { ...zookeeper, figure: 'read', clients: 'd', links: { bd: 30 } },
  { ...observed, figure: 'write', links: { ab: 10, ac: 10, bc: 10 } },
  { ...observed, figure: 'read', links: { ab: 10, ac: 10, bc: 10, dd: 30 } },
  { ...zookeeper, figure: 'kill' },
  { ...zookeeper, figure: 'freeze' },
  { ...listed, figure: 'kill' },
  { ...listed, figure: 'freeze' },
  { ...listed, figure: 'shutdown', knownMiss: slowExit },
  { ...listed, figure: 'partition' },

  { ...redis, figure: 'write' },
  { ...redis, figure: 'write', clients: 'b', delayMs: 50 },
  { ...redis, figure: 'kill', timeoutMs: 5_000 },
  { ...redis, figure: 'freeze', timeoutMs: 5_000 },
  { ...redis, figure: 'shutdown', timeoutMs: 5_000 },
  { ...redis, figure: 'partition', timeoutMs: 5_000 },
  { ...redis, figure: 'kill', timeoutMs: 10_000 },

  { ...mysql, figure: 'write' },
  { ...mysql, figure: 'write', clients: 'a', delayMs: 30 },
  { ...mysql, figure: 'throughput', clients: 'cccccccc' },
  { ...mysql, figure: 'write', clients: 'cccccccc' },
  { ...mysql, figure: 'throughput', clients: 'cccc', rows: 4 },

  ...heldOut.map((one) => ({ ...one, isHeldOut: true })),
]
