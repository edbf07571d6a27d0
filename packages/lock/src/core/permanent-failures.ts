/** Distinguishes permanent store failures from transient ones. */
import { LockstepError, messageOf } from '@lockstep/process/async'

const redisRights =
  'allow the Redis user EVAL, EVALSHA, GET, SET, PEXPIRE and TIME on the keys of the locks'
export const foreignKeyRemedy =
  'another program uses this key: give the locks a prefix of their own'
const credentials = 'check the user and the password'
const zooKeeperRights = 'allow the ZooKeeper client to read, write, create and delete below path'

/** The remedy for each permanent failure, by Node's or PostgreSQL's `code`, or Redis's or ZooKeeper's message. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^28(000|P01) |^ (NOAUTH|WRONGPASS|SASL:|ERR AUTH|ERR invalid password)/, credentials],
  [/^ERR_INVALID_URL |does not support SSL/, 'check the URL'],
  [/^3D000 /, 'check the name of the database'],
  [/^42P01 .*lock_tokens/, 'call createPostgresLocks once, with the same search_path'],
  [/^42501 /, 'grant the role that right'],
  [/^ CROSSSLOT\b/, 'give Redlock independent servers, or give a cluster to redisLocks'],
  [
    /in subscriber mode|SUBSCRIBE .* allowed in this context/,
    'give the locks a client that does not subscribe',
  ],
  [/^ NOPERM\b|^ ERR .*(executing the script can't|ACL failure|unknown command)/, redisRights],
  [/^ (ERR .*)?WRONGTYPE\b/, foreignKeyRemedy],
  [/\b(NO_AUTH|INVALID_ACL|AUTH_FAILED)\[/, zooKeeperRights],
  [
    /^\w*(CERT_|_CERT)|self.signed certificate|unable to (verify|get local issuer)|certificate('s altnames| has expired)/,
    "check the server's certificate and the trusted CA",
  ],
]

/** The remedy for a permanent failure of a server or its client library. `undefined` for other errors. */
export function remedyFor(error: unknown): string | undefined {
  if (!(error instanceof Error) || error instanceof LockstepError) return undefined
  const code: unknown = Reflect.get(error, 'code')
  const description = `${typeof code === 'string' ? code : ''} ${messageOf(error)}`
  return remedies.find(([pattern]) => pattern.test(description))?.[1]
}
