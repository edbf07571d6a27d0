/** Six lessons. Each repairs the design of the one before, and has a knob for the repair. */
import type { TimedFault } from '@lockstep/process'
import { evenly, type Experiment, finalReaderId, type Scenario } from '@lockstep/sim'
import type { ShopOp } from './work.ts'
import type { ShopConfig } from './design.ts'

type Lesson = Experiment<ShopConfig, ShopOp>

const naive = {
  ids: 'uuid',
  stock: 'read-then-write',
  lock: 'none',
  fence: false,
  tx: 'none',
  log: 'disk',
  items: 1,
  accounts: 2,
  workMs: 100,
} as const

/** Buyer 1 goes to o1 and buyer 2 to o2. Messages take 10 ms: slow enough to see, even enough to plan. */
function sale(
  config: Partial<ShopConfig>,
  arrivals: readonly number[],
  faults: readonly TimedFault[] = [],
  healMs = 800,
): Scenario<ShopConfig, ShopOp> {
  return {
    v: 1,
    lab: 'shop',
    seed: 1,
    nodes: 2,
    config: { ...naive, ...config },
    net: { delayMinMs: 10, delaySpreadMs: 0, tailShare: 0, fifo: true },
    disk: { syncMinMs: 3, syncSpreadMs: 0, loseAll: 1 },
    clocks: { skewMs: 0, drift: 0 },
    work: {
      script: arrivals.map((atMs, index) => [index, atMs, { type: 'buy', buyer: index + 1 }]),
      timeoutMs: 3_000,
    },
    faults,
    healMs,
    quietMs: 100,
  }
}

const staging = { chapter: 'sale', pictures: ['system'], minutes: 3 } as const
const takeItem = 'packages/shop/src/order-steps.ts#OrderSteps.takeItem'
const audited = { kind: 'ok', node: finalReaderId } as const
const isOversold = { is: 'violated', by: 'nothing oversold' } as const
const holds = { is: 'holds' } as const

const oversold: Lesson = {
  id: 'shop-oversold',
  ...staging,
  code: takeItem,
  compare: ['shop-lock'],
  scenario: sale({}, [100, 150]),
  expect: isOversold,
  knobs: [{ id: 'arrival', path: 'work.script.1.1', values: evenly(150, 400, 50) }],
  steps: [
    { id: 'start', when: { kind: 'invoke', node: 'c1' }, look: ['stock'] },
    { id: 'first', when: { kind: 'deliver', node: 'o1', peer: 'stock' }, look: ['o1'] },
    {
      id: 'second',
      when: { kind: 'deliver', node: 'o2', peer: 'stock' },
      look: ['o1', 'o2'],
      ask: { choices: ['one', 'two'], right: 'two' },
    },
    { id: 'write', when: { mark: 'wrote the stock' }, look: ['stock'] },
    { id: 'again', when: { mark: 'wrote the stock' }, look: ['stock'] },
    { id: 'verdict', when: audited, look: ['orders', 'verdict'] },
  ],
  outcomes: [
    {
      id: 'late',
      knobs: { arrival: [250, 400] },
      keeps: ['start', 'first'],
      when: { kind: 'ok', node: 'c2' },
      expect: holds,
    },
  ],
}

const locked: Lesson = {
  id: 'shop-lock',
  ...staging,
  code: 'packages/shop/src/order-service.ts#OrderService.place',
  after: ['shop-oversold', 'lock-set-nx-px'],
  compare: ['shop-oversold'],
  scenario: sale({ lock: 'redis' }, [100, 150]),
  expect: holds,
  knobs: [{ id: 'lock', path: 'config.lock', values: ['none', 'redis'] }],
  steps: [
    { id: 'lock', when: { mark: 'has the lock', node: 'o1' }, look: ['o1', 'redis'] },
    {
      id: 'waits',
      when: { kind: 'deliver', node: 'o2', peer: 'redis' },
      look: ['o2'],
      ask: { choices: ['1', '0'], right: '0' },
    },
    { id: 'write', when: { mark: 'wrote the stock' }, look: ['stock'] },
    { id: 'turn', when: { mark: 'has the lock', node: 'o2' }, look: ['o2'] },
    { id: 'verdict', when: audited, look: ['orders', 'verdict'] },
  ],
  outcomes: [{ id: 'unlocked', knobs: { lock: 0 }, keeps: [], when: audited, expect: isOversold }],
}

const pause: readonly TimedFault[] = [{ do: 'pause', node: 'o1', at: 300, for: 1_200 }]
/** The master grants the lock, and dies before its replica has heard of it. */
const failover: readonly TimedFault[] = [
  { do: 'cut', from: 'm1', to: 'm2', at: 100 },
  { do: 'crash', node: 'm1', at: 200 },
]
const slowSale = { lock: 'sentinel', workMs: 600 } as const

const lockLost: Lesson = {
  id: 'shop-lock-lost',
  ...staging,
  minutes: 4,
  code: takeItem,
  after: ['shop-lock', 'lock-pause', 'lock-failover'],
  compare: ['shop-fence'],
  scenario: sale(slowSale, [100, 550], pause, 2_000),
  expect: isOversold,
  knobs: [{ id: 'fault', path: 'faults', values: [[], pause, failover] }],
  steps: [
    { id: 'read', when: { kind: 'deliver', node: 'o1', peer: 'stock' }, look: ['o1'] },
    {
      id: 'pause',
      when: { kind: 'pause', node: 'o1' },
      look: ['o1'],
      ask: { choices: ['waits', 'gets'], right: 'gets' },
    },
    { id: 'second', when: { kind: 'deliver', node: 'o2', peer: 'stock' }, look: ['o1', 'o2'] },
    { id: 'sold', when: { kind: 'ok', node: 'c2' }, look: ['stock', 'orders'] },
    { id: 'late', when: { mark: 'wrote the stock' }, look: ['o1', 'stock'] },
    { id: 'verdict', when: audited, look: ['orders', 'verdict'] },
  ],
  outcomes: [
    {
      id: 'calm',
      knobs: { fault: 0 },
      keeps: ['read'],
      when: { kind: 'ok', node: 'c2' },
      expect: holds,
    },
    {
      id: 'failover',
      knobs: { fault: 2 },
      keeps: ['read'],
      when: { kind: 'deliver', node: 'o2', peer: 'stock' },
      expect: isOversold,
    },
  ],
}

const repairs = [
  { ...naive, ...slowSale },
  { ...naive, ...slowSale, fence: true },
  { ...naive, ...slowSale, stock: 'conditional', lock: 'none' },
] as const

const fenced: Lesson = {
  id: 'shop-fence',
  ...staging,
  minutes: 4,
  code: takeItem,
  after: ['shop-lock-lost', 'lock-pause-fenced'],
  compare: ['shop-lock-lost'],
  scenario: sale(repairs[1], [100, 550], pause, 2_000),
  expect: holds,
  knobs: [{ id: 'repair', path: 'config', values: repairs }],
  steps: [
    { id: 'token', when: { mark: 'read the stock' }, look: ['o1', 'stock'] },
    {
      id: 'higher',
      when: { mark: 'read the stock' },
      look: ['o2', 'stock'],
      ask: { choices: ['accepts', 'refuses'], right: 'refuses' },
    },
    { id: 'refused', when: { mark: 'refused an old token' }, look: ['o1', 'stock'] },
    { id: 'verdict', when: audited, look: ['orders', 'verdict'] },
  ],
  outcomes: [
    { id: 'unchecked', knobs: { repair: 0 }, keeps: [], when: audited, expect: isOversold },
    {
      id: 'conditional',
      knobs: { repair: 2 },
      keeps: [],
      when: { kind: 'ok', node: 'c1' },
      expect: holds,
    },
  ],
}

const conditional = { stock: 'conditional', workMs: 20 } as const

const transaction: Lesson = {
  id: 'shop-transaction',
  ...staging,
  minutes: 4,
  code: 'packages/shop/src/checkout.ts#plainCheckout',
  after: ['shop-fence', 'tx-two-phase-commit'],
  scenario: sale(conditional, [100], [{ do: 'crash', node: '@payer', at: 100, for: 300 }], 3_200),
  expect: { is: 'violated', by: 'money conserved' },
  knobs: [{ id: 'tx', path: 'config.tx', values: ['none', 'xa', 'at', 'tcc', 'saga'] }],
  steps: [
    { id: 'stock', when: { mark: 'wrote the stock' }, look: ['stock'] },
    {
      id: 'crash',
      when: { kind: 'crash', node: 'o1' },
      look: ['o1', 'o1>account'],
      ask: { choices: ['undone', 'stays'], right: 'stays' },
    },
    { id: 'paid', when: { mark: 'debited an account' }, look: ['account'] },
    { id: 'restart', when: { kind: 'start', node: 'o1' }, look: ['o1', 'orders'] },
    { id: 'verdict', when: audited, look: ['account', 'orders', 'verdict'] },
  ],
  outcomes: [
    { id: 'xa', knobs: { tx: 1 }, keeps: [], when: audited, expect: holds },
    { id: 'at', knobs: { tx: 2 }, keeps: [], when: audited, expect: holds },
    { id: 'tcc', knobs: { tx: 3 }, keeps: [], when: audited, expect: holds },
    { id: 'saga', knobs: { tx: 4 }, keeps: [], when: { mark: 'inserted an order' }, expect: holds },
  ],
}

const replicatedLog: Lesson = {
  id: 'shop-replicated-log',
  ...staging,
  minutes: 4,
  code: 'packages/shop/src/checkout.ts#coordinatedCheckout',
  after: ['shop-transaction', 'tx-blocked', 'raft-log-replication'],
  scenario: sale(
    { ...conditional, tx: 'xa' },
    [1_400, 2_000],
    [{ do: 'lose-disk', node: '@committer', at: 1_400, for: 2_400 }],
    4_200,
  ),
  expect: { is: 'violated', by: 'nothing left reserved' },
  knobs: [{ id: 'log', path: 'config.log', values: ['disk', 'raft'] }],
  steps: [
    { id: 'dies', when: { kind: 'crash', node: 'o1' }, look: ['o1'] },
    {
      id: 'prepared',
      when: { mark: 'promised', node: 'orders' },
      look: ['stock', 'account', 'orders'],
      ask: { choices: ['timeout', 'waits'], right: 'waits' },
    },
    { id: 'blocked', when: { kind: 'fail', node: 'c2' }, look: ['o2', 'stock'] },
    { id: 'replaced', when: { kind: 'start', node: 'o1' }, look: ['o1'] },
    { id: 'verdict', when: audited, look: ['stock', 'verdict'] },
  ],
  outcomes: [
    {
      id: 'raft',
      knobs: { log: 1 },
      keeps: ['dies'],
      when: { kind: 'ok', node: 'c2' },
      expect: holds,
    },
  ],
}

export const experiments: readonly Lesson[] = [
  oversold,
  locked,
  lockLost,
  fenced,
  transaction,
  replicatedLog,
]
