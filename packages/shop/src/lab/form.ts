import type { Form, SettingDeclaration } from '@lockstep/sim'
import type { ShopOp, ShopValue } from './work.ts'
import { conflictIn, type ShopConfig } from './design.ts'
import { failures } from './failures.ts'

const parts: readonly SettingDeclaration<ShopConfig>[] = [
  {
    name: 'ids',
    label: 'Order ids',
    choices: {
      uuid: 'UUID',
      database: 'Database',
      redis: 'Redis INCR',
      snowflake: 'Snowflake',
      leaf: 'Leaf',
    },
  },
  {
    name: 'stock',
    label: 'Taking from the stock',
    isCompared: true,
    choices: { 'read-then-write': 'Read, then write', conditional: 'UPDATE … WHERE n > 0' },
  },
  {
    name: 'lock',
    label: 'Lock on the item',
    isCompared: true,
    choices: {
      none: 'None',
      redis: 'Redis',
      sentinel: 'Sentinel',
      redlock: 'RedLock',
      zookeeper: 'ZooKeeper',
      etcd: 'etcd',
    },
  },
  {
    name: 'fence',
    label: 'Fencing token',
    isCompared: true,
    choices: { true: 'Checked', false: 'Ignored' },
  },
  {
    name: 'tx',
    label: 'Transaction',
    choices: { none: 'None', xa: 'XA', at: 'AT', tcc: 'TCC', saga: 'Saga' },
  },
  { name: 'log', label: 'Decision log', choices: { disk: 'One disk', raft: 'Raft' } },
]

const answers: Partial<Record<ShopValue['type'], string>> = {
  placed: 'order placed',
  'sold-out': 'sold out',
  'no-money': 'insufficient funds',
}

const hasLock = ({ lock }: ShopConfig): boolean => lock !== 'none'

/** The new experiment: buyers arrive at 25 a second for eight seconds. */
export const form: Form<ShopConfig, ShopOp, ShopValue> = {
  name: 'The shop',
  note: 'About 200 buyers want 50 items. Choose each part, then break it. The parts are Lockstep’s own code with short timeouts, so their outages are not those of the real servers.',
  blank: {
    load: { clients: 20, fromMs: 1_000, perSecond: 25 },
    work: { script: [], timeoutMs: 4_000 },
    healMs: 9_000,
    quietMs: 1_000,
  },
  short: { load: { clients: 20, fromMs: 1_000, perSecond: 25 }, healMs: 3_800 },
  settings: [
    ...parts.map((part) => ({ ...part, isPart: true })),
    { name: 'nodes', label: 'Order services', isServers: true, values: [1, 2, 4] },
    { name: 'items', label: 'Items on sale' },
    { name: 'workMs', label: 'Risk check' },
    { name: 'ttlMs', label: 'TTL of the lock', applies: hasLock },
    { name: 'waitMs', label: 'Longest wait for the lock', applies: hasLock },
    { name: 'timeoutMs', label: 'Transaction timeout', applies: ({ tx }) => tx !== 'none' },
    { name: 'requestTimeoutMs', label: 'Timeout of a request between servers', isRare: true },
    {
      name: 'downAfterMs',
      label: 'Silence after which Sentinel fails over',
      isRare: true,
      applies: ({ lock }) => lock === 'sentinel',
    },
    {
      name: 'electionTimeoutMs',
      label: 'Silence after which Raft or ZooKeeper elects a leader',
      isRare: true,
    },
    { name: 'accounts', label: 'Accounts', isRare: true },
    { name: 'emptyEvery', label: 'Every nth account is empty', isRare: true },
    { name: 'losesDisks', label: 'Random faults destroy the services’ disks', isRare: true },
  ],
  conflictIn,
  failures,
  code: [
    'order-service',
    'order-steps',
    'sale-steps',
    'checkout',
    'order',
    'tables',
    'shop-context',
  ].map((name) => `packages/shop/src/${name}.ts`),
  load: {
    mix: {},
    operation: ({ index }, { accounts }) => ({ type: 'buy', buyer: (index % accounts) + 1 }),
  },
  overlaps: true,
  answerOf: ({ type }) => answers[type],
  safeguards: [
    { mark: 'refused an old token', text: 'the database refused a stale fencing token' },
    { mark: 'lost the lock', text: 'a holder noticed that its lease had expired' },
    { mark: 'took over a log', text: 'a service took over the transactions of a silent one' },
    { mark: 'cancelled nothing', text: 'the fence allowed an empty rollback' },
    { mark: 'refused a late try', text: 'the fence refused a Try after its Cancel (suspension)' },
    { mark: 'ignored a repeat', text: 'the fence ignored a repeated request (idempotence)' },
  ],
  suspicionMarks: [
    'missed its leader',
    'asked for pre-votes',
    'started an election',
    'left its leader',
    'stopped leading',
    'heard no majority',
  ],
  leaderMark: 'became leader',
}
