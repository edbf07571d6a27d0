import { type ErrorKind, LockstepError, messageOf } from '@lockstep/process/async'

/** By an error's `code`, which is Node's, MySQL's or a SQLSTATE, and its message. `pg` has no code for a lost connection. */
const kinds: readonly (readonly [RegExp, ErrorKind])[] = [
  [/^(40001|40P01|ER_LOCK_DEADLOCK|ER_XA_RBDEADLOCK) /, 'conflict'],
  [/^(57014|55P03|25P0[34]|(ER|UND_ERR)_(?!CONNECT)\w+TIMEOUT) /, 'timeout'],
  [/^(53[234]00|ER_CON_COUNT_ERROR) /, 'exhausted'],
  [/^(28...|3D000|42...|55000|ER_\w*ACCESS_DENIED_ERROR|ER_BAD_DB_ERROR) /, 'invalid'],
  [
    /^(08...|57P0.|E(CONN\w+|PIPE|TIMEDOUT|NOTFOUND|AI_AGAIN|\w+UNREACH)|(PROTOCOL|UND_ERR)_\w+|ER_SERVER_SHUTDOWN|ER_CONNECTION_KILLED) |^ (Connection terminated|Client .* not queryable|.* connection is in closed state)/,
    'unavailable',
  ],
]
const causesMax = 4

/** The kind of an error of a library, a database or a socket, or else of its cause. `undefined` for any other error. */
export function kindOf(error: unknown, causesLeft: number = causesMax): ErrorKind | undefined {
  if (error instanceof LockstepError) return error.kind
  if (!(error instanceof Error) || causesLeft < 0) return undefined
  if (error.name === 'TimeoutError') return 'timeout'
  const { code = '' } = error as { readonly code?: unknown }
  const description = `${messageOf(code)} ${error.message}`
  const known = kinds.find(([pattern]) => pattern.test(description))
  return known?.[1] ?? kindOf(error.cause, causesLeft - 1)
}
