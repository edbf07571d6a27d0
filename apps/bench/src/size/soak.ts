/** Whether memory and disk level off under rewrites, watches and short sessions. Both servers run side by side. */
import { setTimeout as sleep } from 'node:timers/promises'
import { EtcdSubject } from './etcd-subject.ts'
import { eventually, fill, type Subject } from './subject.ts'
import { ZooKeeperSubject } from './zookeeper-subject.ts'

export interface SoakOptions {
  readonly samples: number
  readonly sampleMs: number
}

/** The largest member's peak usage during one interval. */
export interface SoakSample {
  readonly system: string
  readonly minute: number
  readonly rounds: number
  readonly memoryMiB: number
  readonly diskMiB: number
}

const keys = 2000
const rewritesPerRound = 20
const roundMs = 200
const roundsPerCompaction = 100

export async function benchSoak(options: SoakOptions): Promise<readonly SoakSample[]> {
  await using etcd = await EtcdSubject.start('lockstep')
  await using zookeeper = await ZooKeeperSubject.start('lockstep')
  return (await Promise.all([soak(etcd, options), soak(zookeeper, options)])).flat()
}

async function soak(subject: Subject, { samples, sampleMs }: SoakOptions): Promise<SoakSample[]> {
  const { members, name: system } = subject
  await members.startAll()
  await eventually(members, () => subject.leadership())
  await fill(subject, keys)
  const rows: SoakSample[] = []
  const began = performance.now()
  let rounds = 0
  for (let sample = 1; sample <= samples; sample++) {
    let [memoryMiB, diskMiB] = [0, 0]
    while (performance.now() - began < sample * sampleMs) {
      await Promise.all([round(subject, ++rounds), sleep(roundMs)])
      memoryMiB = Math.max(memoryMiB, members.memory())
      diskMiB = Math.max(diskMiB, await members.disk())
    }
    rows.push({ system, minute: (sample * sampleMs) / 60_000, rounds, memoryMiB, diskMiB })
  }
  return rows
}

/** Some rewrites, one watch and one session. */
async function round(subject: Subject, number: number): Promise<void> {
  const session = await subject.openSession(`session-${number}`)
  const first = number * rewritesPerRound
  const keysOfRound = Array.from({ length: rewritesPerRound }, (_, at) => (first + at) % keys)
  await Promise.all(keysOfRound.map((key) => subject.rewrite(key)))
  await subject.watchOnce(number % keys)
  await session.close()
  if (number % roundsPerCompaction === 0) await subject.compact()
}
