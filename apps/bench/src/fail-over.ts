import { isInstalled } from '@lockstep/servers'
import { EtcdStore } from './etcd-store.ts'
import { LiveStore } from './live-store.ts'
import { raftProgram } from './stores.ts'

/** Milliseconds from the `kill -9` of a leader to the next acknowledged put. */
export interface FailOvers {
  readonly withDefaults: readonly number[]
  /** With the default timeouts of etcd. */
  readonly withEtcdsTimeouts: readonly number[]
  /** Empty if the machine has no etcd. */
  readonly etcd: readonly number[]
}

/** etcd draws an election timeout between the configured one and twice that. */
const etcdsTimeouts = { electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000, heartbeatMs: 100 }

/** Kills leaders of fresh clusters. The clusters take turns. */
export async function benchFailOvers(trials: number): Promise<FailOvers> {
  const clusters: { stop(): Promise<void> }[] = []
  const track = <Cluster extends { stop(): Promise<void> }>(cluster: Cluster): Cluster => {
    clusters.push(cluster)
    return cluster
  }
  try {
    const defaults = track(await LiveStore.start(raftProgram()))
    const etcdTimed = track(await LiveStore.start(raftProgram(), etcdsTimeouts))
    const etcd = isInstalled('etcd') ? track(await EtcdStore.start()) : undefined
    const [caller] = await defaults.open(1, 1)
    const [etcdTimedCaller] = await etcdTimed.open(1, 1)
    if (caller === undefined || etcdTimedCaller === undefined)
      throw new Error('no caller was opened')
    const times = { withDefaults: [], withEtcdsTimeouts: [], etcd: [] } as Record<
      keyof FailOvers,
      number[]
    >
    for (let trial = 0; trial < trials; trial++) {
      times.withDefaults.push(await defaults.failOver(caller))
      times.withEtcdsTimeouts.push(await etcdTimed.failOver(etcdTimedCaller))
      if (etcd !== undefined) times.etcd.push(await etcd.failOver())
    }
    return times
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()))
  }
}
