import type { PostgresClient, PostgresPool, PostgresPoolClient, SqlDriver } from '@lockstep/drivers'
import { withQueryForms } from '@lockstep/drivers/internal'
import { noopEmitter } from './branch-resolver.ts'

/** A PGlite as a pool of one connection, whose users take turns with the branches of global transactions. */
export function pglitePool(driver: SqlDriver<PostgresClient>): PostgresPool {
  const connect = async (): Promise<PostgresPoolClient> => {
    const connection = await driver.connect()
    const client: Omit<PostgresPoolClient, 'on'> = {
      query: (sql, values) => connection.client.query(sql, values),
      release: (isBroken) => connection.release(isBroken),
    }
    return { ...noopEmitter, ...client } as PostgresPoolClient
  }
  const query = withQueryForms(async (sql, values) => {
    const client = await connect()
    return await client.query(sql as string, values as string[]).finally(() => client.release())
  })
  return { options: { max: 1 }, connect, query: query as PostgresClient['query'] }
}
