import {
  type PostgresClient,
  postgresDriver,
  type SqlClient,
  type SqlDriver,
  type SqlRunner,
} from '@lockstep/drivers'
import { handshakeIdOf, twinOf, unwrappedDriver } from '@lockstep/drivers/internal'
import { LockError } from '../core/lock-error.ts'

/** The methods of a `Client` of `pg` that the locks use. */
export interface PostgresConnection extends PostgresClient {
  connect(): Promise<unknown>
  end(): Promise<void>
  on(event: 'error' | 'end', listener: () => void): unknown
}

/** A connection that serves one holder, and is closed afterwards. */
interface DedicatedConnection {
  /** Resolves once it is connected. */
  readonly opened: Promise<Queryable>
  /** Closes the connection. The server ends the session even if the termination message is lost. */
  end(): void
}

export interface Queryable extends Pick<SqlDriver, 'dialect' | 'query' | 'require'> {
  /** The backend PID that the server, or a pooler, reported in the handshake. */
  readonly handshakeId: number | undefined
}

/** Begins to connect. `ended` is called when the connection breaks or ends. */
export type OpenConnection = (ended?: (error?: unknown) => void) => DedicatedConnection

export function newConnections(connect: () => PostgresConnection): OpenConnection {
  return (ended) => {
    const client = withListeners(connect(), ended)
    return {
      opened: client.connect().then(() => {
        const driver = postgresDriver(client)
        return queryableOf(client, driver.direct, driver)
      }),
      end: () => void client.end().catch(() => undefined),
    }
  }
}

/**
 * Connects through a twin of the pool. Holders could take all connections of the pool itself, and then wait for one to
 * do their work. No connection is reused, because its settings and its advisory locks would stay with it.
 */
export function pooledConnections(database: SqlClient): OpenConnection {
  const { dialect, connectionsMax } = unwrappedDriver(database)
  if (dialect !== 'postgres' || connectionsMax === 1) {
    const text =
      'each holder needs a connection of its own: give a Pool of pg with a max above 1, or connect. For PGlite, use memoryLocks'
    throw new LockError('invalid-option', text)
  }
  const driver = twinOf(database)
  return (ended) => {
    const acquiring = driver.connect()
    return {
      opened: acquiring.then((pooled) =>
        queryableOf(withListeners(pooled.client as PostgresConnection, ended), pooled, driver),
      ),
      end: () =>
        void acquiring.then(
          (pooled) => pooled.release(true),
          () => undefined,
        ),
    }
  }
}

/** Without a listener, a connection that breaks would crash the process. */
function withListeners(
  client: PostgresConnection,
  ended: () => void = () => undefined,
): PostgresConnection {
  client.on('error', ended)
  client.on('end', ended)
  return client
}

function queryableOf(client: object, runner: SqlRunner, driver: SqlDriver): Queryable {
  // A renewal can overlap `extend` or `release`, and `pg` has deprecated its own queue.
  let previous: Promise<unknown> = Promise.resolve()
  return {
    dialect: 'postgres',
    handshakeId: handshakeIdOf(client),
    query(sql, values) {
      const result = previous.then(() => runner.query(sql, values))
      previous = result.catch(() => undefined)
      return result
    },
    require: (feature, versions) => driver.require(feature, versions),
  }
}
