/** Draws small business methods from ordinary statements and values. */
import * as fc from 'fast-check'

export type Server = 'postgres' | 'mariadb'
export type Value = string | number | bigint | boolean | Date | null

export interface Step {
  readonly is: 'read' | 'locking-read' | 'write' | 'ddl'
  readonly sql: string
  readonly values: Readonly<Record<string, Value>>
}

/** `guarded` is the local transaction of a service that takes part in AT. */
const modes = ['local', 'guarded', 'xa', 'at', 'tcc', 'saga'] as const

export interface Method {
  readonly mode: (typeof modes)[number]
  readonly steps: readonly Step[]
  /** How many of the steps its caller runs, in the same transaction and before the lock. */
  readonly callerSteps: number
  /** The statements of its compensation. */
  readonly cancel: readonly Step[]
  /** Whether it empties the lists that it is given. */
  readonly consumes: boolean
  readonly ends: 'commits' | 'throws' | 'caller throws'
}

/** The second method begins while the first one has run its statements, and is still open. */
export interface Case {
  readonly lock: 'none' | 'own' | 'shared'
  readonly first: Method
  readonly second: Method | undefined
  /** Whether AT rolls back a change of an unrelated row during each statement of the first method. */
  readonly hasNeighbour: boolean
}

export const isCompensated = ({ mode }: Pick<Method, 'mode'>) => mode === 'tcc' || mode === 'saga'

export const unrelatedRow = 99

const owner = 1893456000000000001n

export const tablesOn = (server: Server) => ({
  offer: `id integer primary key, quota integer, state varchar(8),
    code varchar(40) ${server === 'postgres' ? '' : 'character set utf8mb4'}, price decimal(24, 2),
    owner bigint, ends ${server === 'postgres' ? 'timestamp' : 'datetime'}(3)`,
  coupon: 'buyer integer primary key, offer integer',
})

/** What no rollback undoes: a table without transactions, or a sequence. */
export const lastingOn = (server: Server) =>
  server === 'postgres' ? 'create sequence place' : 'create table journal (id int) engine MyISAM'

export const resetOn = (server: Server) => [
  server === 'postgres' ? "select setval('place', 1, false)" : 'delete from journal',
  'delete from coupon',
  'delete from offer',
  `insert into offer values (1, 3, 'new', 'a', 1234567890123456789.01, ${owner}, '2020-01-01'),
    (2, 0, 'new', '20261231000000000001', 0.30, ${owner + 1n}, '2030-01-01')`,
  // InnoDB also locks the row after a range.
  `insert into offer (id) values (50), (${unrelatedRow})`,
  'insert into coupon values (1, 1)',
]

const texts = fc.constantFrom(
  '010',
  '12e4',
  '20261231000000000002',
  '',
  "it's",
  'a\\b',
  '? $1 #{id}',
  '茶 🍵',
  ' 7',
)

/** The values of each parameter, by its name. */
const parametersOn = (server: Server): Record<string, fc.Arbitrary<Value>> => ({
  id: fc.constantFrom(1, 1, 1, 2, 3),
  buyer: fc.constantFrom(1, 2, 2, 3),
  count: fc.integer({ min: 0, max: 4 }),
  text: texts,
  anything: fc.oneof(texts, fc.constantFrom(true, null, 1234567890123456, 0.1, -7, owner)),
  amount: fc.constantFrom<Value>('0.10', '99999999999999999.99', 0.1, 30, -2.5),
  // PostgreSQL has a NaN of its own.
  computed: fc.constantFrom(19.99, 0, server === 'postgres' ? 1 : Number.NaN),
  owner: fc.constantFrom<Value>(owner, owner + 1n, String(owner + 1n)),
  now: fc.constantFrom(new Date(2026, 11, 31, 8, 30, 0, 250), new Date(2019, 0, 1)),
})

/** These cannot fail, so a compensation can have them. */
const updates = [
  'update offer set quota = quota - #{count} where id = #{id} and quota >= #{count}',
  "update offer set state = 'paid' where id = #{id} and state = 'new'",
  'update offer set code = #{anything} where id = #{id}',
  'update offer set code = greatest(code, #{text}) where id = #{id}',
  'update offer set code = least(code, #{text}) where id = #{id}',
  'update offer set price = price - #{amount} where id = #{id}',
  'update offer set quota = quota + 1 where owner = #{owner}',
  'update offer set ends = #{now} where id = #{id} and ends < #{now}',
  'delete from coupon where buyer = #{buyer}',
]

const insert = 'into coupon values (#{buyer}, #{id})'
const writesOn = (server: Server) => [
  ...updates,
  'update offer set price = #{computed} where id = #{id}',
  `insert ${insert}`,
  ...(server === 'postgres'
    ? [
        `insert ${insert} on conflict do nothing`,
        `insert ${insert} on conflict (buyer) do update set offer = coupon.offer + 1`,
      ]
    : [`insert ignore ${insert}`, `insert ${insert} on duplicate key update offer = offer + 1`]),
]

const numbering = [
  'update offer set quota = (@n := @n + 1) where id <= #{id} order by id',
  'update offer set quota = (@n := @n + 1) where id = #{id}',
]
/** A pooled connection may have any value in the variable. */
const startNumbering: Step = { is: 'read', sql: 'select @n := 0 as n', values: {} }

const lastingWritesOn = (server: Server) => [
  server === 'postgres'
    ? "update offer set quota = nextval('place') where id between #{id} and #{id}"
    : 'insert into journal select id from offer where id <= #{id}',
]

const reads = [
  "select trim(leading '0' from '007') as code",
  'select * from offer order by id',
  'select * from offer where id = #{id}',
  'select count(*) as taken from coupon',
  'select id from offer where ends > #{now} order by id limit #{count}',
]

const lockingReads = [
  'select quota from offer where id < 4 order by id limit #{id} for update',
  'select quota from offer where id = #{id} for update',
  "select id from offer where id = #{id} and state = 'new' for update",
  'select offer from coupon where buyer = #{buyer} for update',
]

function stepsOf(server: Server, is: Step['is'], statements: readonly string[]) {
  const parameters = Object.entries(parametersOn(server))
  return fc.oneof(
    ...statements.map((sql) => {
      const used = parameters.filter(([name]) => sql.includes(`#{${name}}`))
      return fc
        .record(Object.fromEntries(used), { noNullPrototype: true })
        .map((values): Step => ({ is, sql, values }))
    }),
  )
}

function methodsOn(server: Server, isAlone: boolean) {
  const ddl = ['create table if not exists audit (id integer primary key)', 'truncate table audit']
  const step = fc.oneof(
    { weight: 4, arbitrary: stepsOf(server, 'read', reads) },
    { weight: 2, arbitrary: stepsOf(server, 'locking-read', lockingReads) },
    { weight: 8, arbitrary: stepsOf(server, 'write', writesOn(server)) },
    { weight: server === 'postgres' ? 0 : 2, arbitrary: stepsOf(server, 'write', numbering) },
    { weight: isAlone ? 2 : 0, arbitrary: stepsOf(server, 'write', lastingWritesOn(server)) },
    { weight: isAlone ? 1 : 0, arbitrary: stepsOf(server, 'ddl', ddl) },
  )
  return fc.record<Method>(
    {
      mode: fc.constantFrom(...modes),
      steps: fc
        .array(step, { minLength: 1, maxLength: 5 })
        .map((all) => (all.some(({ sql }) => sql.includes('@n')) ? [startNumbering, ...all] : all)),
      callerSteps: fc.constantFrom(0, 0, 1),
      cancel: fc.array(stepsOf(server, 'write', updates), { maxLength: 2 }),
      consumes: fc.boolean(),
      ends: fc.constantFrom('commits', 'commits', 'throws', 'caller throws'),
    },
    { noNullPrototype: true },
  )
}

export function casesOn(server: Server): fc.Arbitrary<Case> {
  const beside = methodsOn(server, false)
  const methods = fc.oneof(
    fc.tuple(methodsOn(server, true), fc.constant(undefined)),
    // A service whose database takes part in AT has no unguarded transactions.
    fc.tuple(beside, beside).filter(([a, b]) => a.mode !== 'at' || b.mode !== 'local'),
    beside.map((method) => [method, { ...method, ends: 'commits' }] as const),
  )
  const locks = fc.constantFrom<Case['lock']>('none', 'own', 'own', 'shared')
  return fc.tuple(locks, methods, fc.boolean()).map(([lock, [first, second], hasNeighbour]) => {
    // Only actions reach the database in TCC and Saga mode, and a shared lock must cover the whole method.
    const fitted = (method: Method) =>
      isCompensated(method) || lock === 'shared' ? { ...method, callerSteps: 0 } : method
    return { lock, first: fitted(first), second: second && fitted(second), hasNeighbour }
  })
}
