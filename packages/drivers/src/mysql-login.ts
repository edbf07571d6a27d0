/**
 * The first login of an account after a start of MySQL 8. Without TLS, the client encrypts the password with the
 * server's RSA key. From version 3.27 on, `mysql2` does not ask the server for that key unless it is allowed to,
 * because anybody on the network path could send a key of their own.
 */
import { isLoopback } from '@lockstep/process/internal'

interface PoolInternals {
  readonly config?: { readonly connectionConfig?: { readonly host: string } }
  /** The promise pool wraps a callback pool. */
  readonly pool?: PoolInternals
}

/**
 * Lets a new pool of `mysql2` fetch the server's public key if that server is on a loopback address, and returns
 * the pool. `url` is the pool's own. If it sets `allowPublicKeyRetrieval`, that choice stands.
 *
 * @example
 * const pool = allowKeyRetrievalOnLoopback(createPool(url), url)
 */
export function allowKeyRetrievalOnLoopback<Pool extends object>(pool: Pool, url: string): Pool {
  const internals: PoolInternals = pool
  const config = (internals.pool ?? internals).config?.connectionConfig
  // As an option of `createPool`, the name would make an older `mysql2` print a warning.
  if (
    config !== undefined &&
    isLoopback(config.host.toLowerCase()) &&
    !/[?&]allowPublicKeyRetrieval=/.test(url)
  )
    Object.assign(config, { allowPublicKeyRetrieval: true })
  return pool
}

const remedy =
  "add ?ssl={} to MySQL's URL for TLS, or ?allowPublicKeyRetrieval=true on a network that you trust. "

/** Rethrows an error of `mysql2`. A refused key retrieval keeps its code, and also says what to put into the URL. */
export function rethrowWithLoginRemedy(error: unknown): never {
  const isRefused =
    error instanceof Error && Reflect.get(error, 'code') === 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED'
  if (isRefused && !error.message.startsWith(remedy)) {
    const { message, stack = message } = error
    error.message = remedy + message
    error.stack = stack.replace(message, error.message)
  }
  throw error
}
