/** All benches by name. A bench loads its subject, and installs and loads its peers, only when it runs. */
import { labNamed, labs } from '@lockstep/playground/areas'
import { installExtras } from '../../../extras/install.ts'
import type { FidelityOptions } from './fidelity/fidelity.ts'

/** A benchmark, which returns one row per figure. Only `fidelity` has options. */
export type Bench = (options?: FidelityOptions) => Promise<readonly object[]>

export const benches: Readonly<Record<string, Bench>> = {
  sim: async () => {
    const { benchSimulator } = await import('./simulator.ts')
    const { benchExperiment } = await import('./experiment.ts')
    const { benchSwarms } = await import('./swarms.ts')
    const steps = await benchSimulator(labNamed('raft'))
    const sale = await benchExperiment(labNamed('shop'), 7)
    return [...steps, sale, ...(await benchSwarms(labs, { runs: 200, rounds: 3 }))]
  },
  scaling: async () => {
    const { benchScaling, workloads } = await import('./scaling.ts')
    return benchScaling(workloads, { simulator: 2_000, session: 500 })
  },
  check: async () => (await import('./checkers/checkers.ts')).benchCheckers([100_000, 1_000_000]),
  porcupine: async () => (await import('./checkers/porcupine.ts')).benchPorcupine(5),
  seata: async () => {
    const { benchSeata } = await import('./peers/seata.ts')
    return benchSeata({ rounds: 5, sliceMs: 3_000, warmUpsMax: 60 })
  },
  etcd: async () => {
    const { benchEtcd } = await import('./peers/etcd.ts')
    return benchEtcd({ rounds: 3, sliceMs: 2_000, warmUpsMax: 15 })
  },
  campaign: async () => {
    const { benchWorkerSpeed } = await import('./campaigns/worker-speed.ts')
    return benchWorkerSpeed({ lab: 'zab', runs: 2_000, rounds: 2 })
  },
  guidance: async () => {
    const { benchGuidance } = await import('./campaigns/guidance.ts')
    return benchGuidance(30)
  },
  explore: async () => {
    const { benchExplore, lostDiskFlaws } = await import('./explore.ts')
    return benchExplore(labNamed('raft'), lostDiskFlaws, { swarmSecondsMax: 240 })
  },
  'any-language': async () => (await import('./any-language/any-language.ts')).benchAnyLanguage(),
  race: async () => (await import('./race/race.ts')).benchRace(),
  patterns: async () => {
    await installExtras()
    const { benchPatterns } = await import('./patterns/patterns.ts')
    return benchPatterns({ rounds: 31, roundMs: 8 })
  },
  framework: async () => {
    await installExtras()
    const { benchFramework } = await import('./framework/framework.ts')
    return benchFramework({ rounds: 15, roundMs: 30 })
  },
  idgen: async () => {
    await installExtras()
    const { benchIds } = await import('./ids/rates.ts')
    return benchIds({ rounds: 9, roundMs: 100, burst: 400_000 })
  },
  'idgen-segments': async () => {
    const { benchSegments } = await import('./ids/segments.ts')
    return benchSegments({
      measureMs: 3_000,
      latencyMs: 50,
      callers: 1_000,
      pacePerSecond: 500_000,
    })
  },
  'idgen-clocks': async () => {
    await installExtras()
    const { benchClocks } = await import('./ids/clocks.ts')
    return benchClocks()
  },
  lock: async () => {
    await installExtras()
    const { benchLocks } = await import('./locks/locks.ts')
    return benchLocks({
      rounds: 9,
      roundMs: 30,
      ttlMs: 10_000,
      clients: [10, 100],
      giveUpMs: 2_000,
      holdMs: 2,
      measureMs: 3_000,
    })
  },
  tx: async () => {
    await installExtras()
    const { benchTransactions } = await import('./transactions/transactions.ts')
    return benchTransactions({ outstanding: [1, 16], rounds: 9, roundMs: 500, inDoubt: 1_000 })
  },
  page: async () => {
    const { benchPage } = await import('./page/page.ts')
    return benchPage(labNamed('raft'), {
      measureMs: 5_000,
      baseline: process.env['LOCKSTEP_BASELINE_PAGE'],
    })
  },
  raft: async () => {
    const { benchRaft } = await import('./raft.ts')
    return benchRaft({
      outstanding: [1, 16, 64, 256],
      connections: 4,
      keys: 100_000,
      rounds: 7,
      warmUpMs: 300,
      measureMs: 800,
      failOvers: 10,
      gatewayOutstanding: 64,
    })
  },
  fidelity: async (options = {}) => {
    const { benchFidelity } = await import('./fidelity/fidelity.ts')
    return benchFidelity((await import('./fidelity/cases.ts')).cases, options)
  },
  zab: async () => {
    const { benchZab } = await import('./zab.ts')
    return benchZab({
      outstanding: [1, 16, 64, 256],
      connections: 4,
      keys: 10_000,
      rounds: 5,
      warmUpMs: 150,
      measureMs: 550,
      // ZooKeeper needs its whole timeout to notice a paused leader.
      failOvers: { crash: 5, pause: 1 },
      sameClient: [64],
    })
  },
  'zab-same-client': async () => {
    const { benchSameClient } = await import('./zab.ts')
    const span = { rounds: 5, warmUpMs: 150, measureMs: 550 }
    return benchSameClient({ outstanding: [64], connections: 4, keys: 10_000, ...span })
  },
  size: async () => (await import('./size/size.ts')).benchSize({ share: 1, of: 'lockstep' }),
  'size-originals': async () =>
    (await import('./size/size.ts')).benchSize({ share: 1, of: 'originals' }),
  soak: async () => {
    const { benchSoak } = await import('./size/soak.ts')
    return benchSoak({ samples: 10, sampleMs: 180_000 })
  },
  'raft-core': async () => {
    const { benchRaftCore } = await import('./raft-core.ts')
    return benchRaftCore({
      batches: [1, 16, 64, 256],
      keys: [1_000, 10_000, 100_000, 1_000_000],
      entries: 200_000,
    })
  },
}
