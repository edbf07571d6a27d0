/** What goes wrong in a sale. Each failure strikes while items are left, at the moment at which it hurts most. */
import type { Milliseconds, TimedFault } from '@lockstep/process'
import type { Failure, FaultProfile, Scenario } from '@lockstep/sim'
import { defaultFaultWeights } from '@lockstep/sim/internal'
import type { ShopOp } from './work.ts'
import { tableNames } from './database.ts'
import { hasCoordinator, type ShopConfig } from './design.ts'
import { raftIds, redisLayoutOf, usesOfRaft, zookeeperIds } from './servers.ts'

type Sale = Scenario<ShopConfig, ShopOp> & { readonly config: ShopConfig }

/** Every kind of fault, on every group. */
export const randomFaults: FaultProfile = {
  everyMs: 200,
  kinds: { ...defaultFaultWeights, pause: 6, throttle: 1, 'lose-disk': 2 },
  settings: false,
}

const outageMs: Milliseconds = 2_000

/** While the first third of the items is sold, and elsewhere for each seed. */
function startOf({ load, seed, config }: Sale): Milliseconds {
  const {
    fromMs = 0,
    clients = 1,
    thinkMs = 40,
    perSecond = (1_000 * clients) / thinkMs,
  } = load ?? {}
  const thirdMs = Math.min(700, (1_000 * Math.floor(config.items / 3)) / perSecond)
  return fromMs + Math.floor((thirdMs * (50 + ((seed * 11) % 50))) / 100)
}

/** The order service that has the most to lose. */
function busiest({ config }: Sale): string {
  return hasCoordinator(config.tx) ? '@committer' : '@payer'
}

function leadersOf({ config }: Sale): readonly string[] {
  return [
    ...(redisLayoutOf(config) === undefined ? [] : ['@redis-leader']),
    ...(config.lock === 'zookeeper' ? ['@zookeeper-leader'] : []),
    ...(usesOfRaft(config).length > 0 ? ['@raft-leader'] : []),
  ]
}

/** Longer than the lock lasts, and if possible shorter than a transaction. */
function pause(sale: Sale): readonly TimedFault[] {
  const { stock, ttlMs } = sale.config
  const node = stock === 'conditional' ? '@payer' : '@reader'
  return [{ do: 'pause', node, at: startOf(sale), for: ttlMs + 350 }]
}

/** An order service loses the databases and the lock's servers, while buyers still reach it. */
function partition(sale: Sale): readonly TimedFault[] {
  const { config } = sale
  const layout = redisLayoutOf(config)
  const servers = [
    ...tableNames,
    ...(config.lock === 'zookeeper' ? zookeeperIds : []),
    ...(usesOfRaft(config).length > 0 ? raftIds : []),
    ...(layout?.topology === 'single' ? [layout.server] : []),
    ...(layout?.topology === 'sentinel' ? [...layout.servers, layout.sentinel] : []),
    ...(layout?.topology === 'redlock' ? layout.masters : []),
  ]
  return [{ do: 'partition', groups: [['@payer'], servers], at: startOf(sale), for: outageMs }]
}

export const failures: readonly Failure<ShopConfig, ShopOp>[] = [
  { name: 'nothing', label: 'Nothing', faults: () => [] },
  { name: 'pause', label: 'GC pause', faults: pause },
  {
    name: 'leader',
    label: 'Leader crashes',
    faults: (sale) => {
      const leaders = leadersOf(sale)
      if (leaders.length === 0) return undefined
      return leaders.map((node) => ({ do: 'crash', node, at: startOf(sale), for: outageMs }))
    },
  },
  { name: 'partition', label: 'Partition', faults: partition },
  {
    name: 'clock',
    label: 'Clocks jump',
    faults: (sale) => [
      { do: 'clock', node: '@payer', at: startOf(sale), jump: -1_000 },
      ...leadersOf(sale).map(
        (node) => ({ do: 'clock', node, at: startOf(sale), jump: 5_000 }) as const,
      ),
    ],
  },
  {
    name: 'crash',
    label: 'Service crashes',
    faults: (sale) => [{ do: 'crash', node: busiest(sale), at: startOf(sale), for: outageMs }],
  },
  {
    name: 'disk',
    label: 'Service loses its disk',
    faults: (sale) => [{ do: 'lose-disk', node: busiest(sale), at: startOf(sale), for: outageMs }],
  },
  { name: 'random', label: 'Random', faults: () => randomFaults },
]
