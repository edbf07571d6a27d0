import {
  type PostgresClient,
  postgresDriver,
  type SqlClient,
  type SqlDriver,
  type SqlRunner,
} from '@lockstep/drivers'
import { ownDriver } from '@lockstep/drivers/internal'
import { LockError } from '../lock-error.ts'

/** The functions of a `Client` of `pg` that the locks use. */
export interface PostgresConnection extends PostgresClient {
  connect(): Promise<unknown>
  end(): Promise<void>
  on(event: 'error' | 'end', heard: () => void): unknown
}

/** A connection that serves one holder, and is closed afterwards. */
interface OwnConnection {
  /** Resolves once it is connected. */
  readonly opened: Promise<Statements>
  /** The server ends the session whether it still hears the good-bye or not. */
  end(): void
}

/** The statements of a connection. */
export interface Statements extends Pick<SqlDriver, 'query' | 'require'> {
  /** The process id that the server, or a pooler, has told the client. `pg` does not document it. */
  readonly processID: unknown
}

/** Begins to connect. `ended` is called when the connection breaks or ends. */
export type OpenConnection = (ended?: (error?: unknown) => void) => OwnConnection

export function newConnections(connect: () => PostgresConnection): OpenConnection {
  return (ended) => {
    const client = watched(connect(), ended)
    return {
      opened: client.connect().then(() => {
        const driver = postgresDriver(client)
        return statementsOf(client, driver.direct, driver)
      }),
      end: () => void client.end().catch(() => undefined),
    }
  }
}

/** No connection returns to the pool, because its settings and its advisory locks would stay with it. */
export function pooledConnections(database: SqlClient): OpenConnection {
  const driver = ownDriver(database)
  if (driver.dialect !== 'postgres' || driver.connectionsMax === 1) {
    const text = 'each holder needs a connection of its own: give a Pool of pg, or connect'
    throw new LockError('invalid-option', text)
  }
  return (ended) => {
    const lending = driver.connect()
    return {
      opened: lending.then((lent) =>
        statementsOf(watched(lent.client as PostgresConnection, ended), lent, driver),
      ),
      end: () =>
        void lending.then(
          (lent) => lent.release(true),
          () => undefined,
        ),
    }
  }
}

/** Without a listener, a connection that breaks would end the program. */
function watched(
  client: PostgresConnection,
  ended: () => void = () => undefined,
): PostgresConnection {
  client.on('error', ended)
  client.on('end', ended)
  return client
}

function statementsOf(client: object, runner: SqlRunner, driver: SqlDriver): Statements {
  return {
    processID: Reflect.get(client, 'processID'),
    query: (sql, values) => runner.query(sql, values),
    require: (feature, versions) => driver.require(feature, versions),
  }
}
