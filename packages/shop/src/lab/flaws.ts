import type { Flaw } from '@lockstep/sim'
import { type FenceRules, soundFence } from './database.ts'
import type { ShopConfig } from './design.ts'
import { type ServiceRules, soundService } from './order-node.ts'

/** The replaceable rules of the shop, and the flaws of its ensembles. */
export interface ShopRules {
  readonly service: ServiceRules
  readonly fence: FenceRules
  /** What a buyer is told whose request has no response. */
  readonly onSilence: 'info' | 'fail'
  readonly raft: readonly string[]
  readonly zab: readonly string[]
}

interface ShopFlaw extends Flaw {
  readonly service?: Partial<ServiceRules>
  readonly fence?: FenceRules
  readonly onSilence?: 'fail'
  readonly raft?: string
  readonly zab?: string
}

const plain = {
  ids: 'uuid',
  stock: 'conditional',
  lock: 'none',
  fence: false,
  log: 'disk',
  losesDisks: false,
} as const

/** Deliberate bugs. Each breaks one of the shop's rules, in a design that is safe without it. */
export const flaws: readonly ShopFlaw[] = [
  {
    name: 'ids-from-the-clock',
    text: 'An order’s id is the time in milliseconds.',
    service: {
      ids: (_, clock) => ({ next: () => Promise.resolve(String(Math.floor(clock.wall()))) }),
    },
    where: {
      config: { ...plain, tx: 'saga' },
      clocks: { skewMs: 0 },
      work: { clients: 12, operations: 60, thinkMs: 60, timeoutMs: 4_000 },
    },
  },
  {
    name: 'commit-before-log',
    text: 'The coordinator sends COMMIT before its decision is on disk.',
    service: { whenToCommit: 'now' },
    where: {
      config: { ...plain, tx: 'tcc' },
      net: { loss: 0.05 },
      disk: { syncMinMs: 20, syncSpreadMs: 40, loseAll: 1 },
      faults: { everyMs: 80, kinds: { crash: 1 }, settings: false },
    },
  },
  {
    name: 'timeout-is-refusal',
    text: 'A buyer whose request timed out is told that the order failed.',
    onSilence: 'fail',
    where: { config: { ...plain, tx: 'saga' } },
  },
  {
    name: 'recovery-under-another-name',
    text: 'The coordinator has another name after each restart, and does not find its prepared branches.',
    service: { nameOf: (node, incarnation) => `${node}-${incarnation}` },
    where: { config: { ...plain, tx: 'xa' } },
  },
  {
    name: 'compensation-keeps-token',
    text: 'A compensation returns an item without revoking the token of an order that has read the count.',
    fence: { revokes: false },
    where: {
      config: {
        ...plain,
        stock: 'read-then-write',
        lock: 'redis',
        fence: true,
        tx: 'tcc',
        items: 40,
        workMs: 80,
      },
    },
  },
]

export function rulesWith(names: readonly string[], _config: ShopConfig): ShopRules {
  const active = flaws.filter(({ name }) => names.includes(name))
  return {
    service: Object.assign(
      {},
      soundService,
      ...active.map(({ service }) => service),
    ) as ServiceRules,
    fence: active.find((one) => one.fence)?.fence ?? soundFence,
    onSilence: active.find((one) => one.onSilence)?.onSilence ?? 'info',
    raft: [
      ...active.flatMap(({ raft }) => raft ?? []),
      ...names.filter((n) => n.startsWith('xr-')).map((n) => n.slice(3)),
    ],
    zab: [
      ...active.flatMap(({ zab }) => zab ?? []),
      ...names.filter((n) => n.startsWith('xz-')).map((n) => n.slice(3)),
    ],
  }
}
