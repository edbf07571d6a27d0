import { randomUUID } from 'node:crypto'
import { parseArgs } from 'node:util'
import * as v from 'valibot'

const usage = `Starts the shop's three services, or one replica of one of them.

  --database URL    mysql://… or postgres://…; each service creates a database of its own beside that one.
                    Default: an embedded PostgreSQL, which forgets everything at the end
  --locks URL       redis://…, zookeeper://HOST:PORT or etcd://HOST:PORT. Default: in PostgreSQL; MySQL needs this flag
  --mode MODE       xa (the default), at, tcc or saga. Without it, a stock or account service of its own joins all
  --port N          of the page, or of the one service. Default: a free one
  --items N         the stock of a new sale. Default: 50
  --buyers N        the accounts of a new sale. Default: 200
  --risk-ms N       how long the stock thinks between its read and its write. Default: 0
  --no-fence        takes the lock without its fence, so that a pause can oversell
  --data DIR        the decision logs on MySQL, which must survive a restart. Default: .lockstep/shop

One service in this process, with the secret that all share in SHOP_SECRET:

  --only SERVICE    orders, stock or accounts
  --replica N       a number that no other running order service has. Default: 1
  --stock URL       for orders: the stock service, or its load balancer
  --accounts URL    for orders: the account service`

const whole = (fallback: number, min: number, max: number) =>
  v.pipe(
    v.optional(v.string(), String(fallback)),
    v.transform((text) => (/^\d+$/.test(text) ? Number(text) : -1)),
    v.check((n) => min <= n && n <= max, `a whole number from ${min} to ${max}`),
  )

const url = (...schemes: readonly string[]) =>
  v.optional(
    v.pipe(
      v.string(),
      v.check(
        (text) => schemes.some((scheme) => text.startsWith(`${scheme}://`)),
        `a URL that begins with ${schemes.map((scheme) => `${scheme}://`).join(' or ')}`,
      ),
    ),
  )

const Flags = v.object({
  database: url('mysql', 'postgres', 'postgresql'),
  locks: url('redis', 'rediss', 'zookeeper', 'etcd'),
  mode: v.optional(v.picklist(['xa', 'at', 'tcc', 'saga'], 'xa, at, tcc or saga')),
  port: whole(0, 0, 65_535),
  items: whole(50, 0, 1_000_000),
  buyers: whole(200, 1, 10_000),
  'risk-ms': whole(0, 0, 5_000),
  data: v.optional(v.string(), '.lockstep/shop'),
  only: v.optional(v.picklist(['orders', 'stock', 'accounts'], 'orders, stock or accounts')),
  replica: whole(1, 1, 1_000),
  stock: url('http', 'https'),
  accounts: url('http', 'https'),
})

/** The flags, and the secret by which the services admit each other. */
export type Settings = v.InferOutput<typeof Flags> & {
  readonly isFenced: boolean
  readonly secret: string
}

/** Reads the command line. Returns the help if that was asked for, and throws if a flag is wrong. */
export function settingsOf(args: string[], secret: string | undefined): Settings | string {
  const texts = Object.fromEntries(Object.keys(Flags.entries).map((name) => [name, text]))
  const { values } = parseArgs({ args, options: { ...texts, 'no-fence': flag, help: flag } })
  if (values.help === true) return usage
  const parsed = v.safeParse(Flags, values)
  if (!parsed.success)
    throw new Error(`--${v.getDotPath(parsed.issues[0])} must be ${parsed.issues[0].message}`)
  const problem = problemIn(parsed.output, secret)
  if (problem !== undefined) throw new Error(problem)
  return { ...parsed.output, isFenced: !values['no-fence'], secret: secret ?? randomUUID() }
}

const text: { readonly type: 'string' } = { type: 'string' }
const flag: { readonly type: 'boolean' } = { type: 'boolean' }

function problemIn(flags: v.InferOutput<typeof Flags>, secret?: string): string | undefined {
  const { database, locks, only, stock, accounts } = flags
  const takesLocks = only === undefined || only === 'orders'
  if (takesLocks && database?.startsWith('mysql') === true && locks === undefined)
    return 'on MySQL the shop needs --locks, such as --locks redis://127.0.0.1:6379'
  if (only !== 'orders' && (stock ?? accounts) !== undefined)
    return '--stock and --accounts need --only orders'
  if (only === 'orders' && (stock === undefined || accounts === undefined))
    return '--only orders needs --stock and --accounts'
  if (only !== undefined && secret === undefined)
    return '--only needs the same SHOP_SECRET in every service, of 16 characters or more'
  return undefined
}
