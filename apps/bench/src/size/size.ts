/**
 * The size test: three servers are filled, a follower is wiped under writes, and all are killed and
 * restarted. The run fails if a key is lost. Its other results are figures.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { EtcdSubject } from './etcd-subject.ts'
import { memberNumbers } from './members.ts'
import { eventually, fill, type Subject } from './subject.ts'
import { ZooKeeperSubject } from './zookeeper-subject.ts'

export interface SizeOptions {
  /** The fraction of the full size: 2 GB for etcd's clients, and a million znodes. */
  readonly share: number
  readonly of: 'lockstep' | 'originals'
}

/** The figures of one system. Memory is that of the largest member, beyond that of an empty one. */
export interface SizeFigures {
  readonly system: string
  readonly keys: number
  readonly dataMiB: number
  readonly fillSeconds: number
  readonly elections: number
  readonly isSessionAlive: boolean
  /** The worst latency of a client that writes continuously. */
  readonly longestWriteMs: number
  readonly catchUpSeconds: number
  readonly restartSeconds: number
  readonly emptyMiB: number
  /** The peak memory of any member before the kill. */
  readonly peakMiB: number
  readonly peakOfRestartMiB: number
  readonly diskMiB: number
}

export async function benchSize({ share, of }: SizeOptions): Promise<readonly SizeFigures[]> {
  const isOurs = of === 'lockstep'
  return [
    await measureSize(await EtcdSubject.start(isOurs ? 'lockstep' : 'etcd'), share),
    await measureSize(await ZooKeeperSubject.start(isOurs ? 'lockstep' : 'zookeeper'), share),
  ]
}

/** Runs the size test on one system, and removes its servers. */
export async function measureSize(given: Subject, share: number): Promise<SizeFigures> {
  await using subject = given
  const { members } = subject
  const keys = Math.round(share * subject.keys)
  await members.startAll()
  await eventually(members, () => subject.leadership())
  await subject.create(keys)
  // A zxid shows the epoch only after the first write.
  const { leader, term } = await subject.leadership()
  const emptyMiB = members.memory()
  const session = await subject.openSession('session')
  const writer = keepWriting(subject, keys)
  const fillSeconds = await secondsOf(() => fill(subject, keys))
  const peakOfFill = members.memory('VmHWM')
  const follower = (leader + 1) % memberNumbers.length
  const catchUpSeconds = await secondsOf(async () => {
    await subject.replace(follower)
    await eventually(members, () => subject.verify(follower, keys))
  })
  const longestWriteMs = await writer.stop()
  const isSessionAlive = await session.isAlive()
  const elections = (await subject.leadership()).term - term
  const peakMiB = Math.max(peakOfFill, members.memory('VmHWM')) - emptyMiB
  const diskMiB = await members.disk()
  await members.killAll()
  const restartSeconds = await secondsOf(async () => {
    await members.startAll()
    for (const member of memberNumbers)
      await eventually(members, () => subject.verify(member, keys))
  })
  return {
    system: subject.name,
    keys,
    dataMiB: Math.round((keys * subject.valueBytes) / 2 ** 20),
    fillSeconds,
    elections,
    isSessionAlive,
    longestWriteMs,
    catchUpSeconds,
    restartSeconds,
    emptyMiB,
    peakMiB,
    peakOfRestartMiB: members.memory('VmHWM') - emptyMiB,
    diskMiB,
  }
}

/** Without compactions, the old values of the rewritten key would add to the data. */
const writesPerCompaction = 500

/** Rewrites a key a hundred times a second at most. `stop` returns the longest write, or its failure. */
function keepWriting(subject: Subject, key: number): { stop(): Promise<number> } {
  const stopping = new AbortController()
  const write = async (): Promise<number> => {
    let longest = 0
    for (let writes = 1; !stopping.signal.aborted; writes++) {
      longest = Math.max(longest, await secondsOf(() => subject.rewrite(key), 3))
      await (writes % writesPerCompaction === 0 ? subject.compact() : sleep(10))
    }
    return Math.round(1000 * longest)
  }
  const writing = write()
  // The failure is reported by `stop`.
  writing.catch(() => undefined)
  return {
    stop: () => {
      stopping.abort()
      return writing
    },
  }
}

async function secondsOf(work: () => Promise<void>, digits: number = 1): Promise<number> {
  const began = performance.now()
  await work()
  return Number(((performance.now() - began) / 1000).toFixed(digits))
}
