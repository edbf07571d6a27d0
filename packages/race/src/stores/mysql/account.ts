/**
 * The search's share of a given server: a database, and a user of the same name who has privileges on it alone.
 * The schema, the service and the invariant run as that user, so the server itself keeps them from other data.
 */
import { randomBytes } from 'node:crypto'
import { messageOf } from '@lockstep/process/async'
import { isLoopback, warnOnce } from '@lockstep/process/internal'
import { RaceError } from '../../race-error.ts'
import { type Address, addressOf } from '../address.ts'
import type { StartContext } from '../context.ts'
import { ignoreRefusal, isRefusal, SqlClient } from './client.ts'
import { killThreads, rollBack } from './transactions.ts'

/** The login of a URL. Its database is never used. */
export function administratorOf(url: string): Address {
  const address = addressOf(url, 3306)
  return { ...address, user: address.user || 'root', database: '' }
}

export async function createAccount(url: string, { cleanup }: StartContext): Promise<Address> {
  const administrator = administratorOf(url)
  // It has no underscore, which is a wildcard in a grant.
  const name = `lockstep${randomBytes(8).toString('hex')}`
  // The start satisfies `validate_password`.
  const password = `Aa1-${randomBytes(12).toString('hex')}`
  const client = await SqlClient.connect(administrator)
  try {
    await warnOfKeyRetrieval(url, client)
    await client.run('show engine innodb status')
    cleanup.add({ type: 'account', url, name })
    await client.run(`create database ${name} character set utf8mb4`)
    for (const user of usersOf(name)) {
      await client.run(`create user ${user} identified by '${password}'`)
      await client.run(`grant all on ${name}.* to ${user}`)
    }
  } catch (error) {
    if (!isRefusal(error)) throw error
    const need =
      'The user in "mysql" must be able to create a database and a user, and to see lock waits, as root can'
    throw new RaceError('no-server', `${need}: ${messageOf(error)}`)
  } finally {
    client.close()
  }
  return { ...administrator, user: name, password, database: name }
}

/** Released race files log in to other machines without having allowed this, so it is not refused. */
async function warnOfKeyRetrieval(url: string, client: SqlClient): Promise<void> {
  const { hostname, searchParams } = new URL(url)
  if (isLoopback(hostname) || searchParams.get('allowPublicKeyRetrieval') === 'true') return
  const [version = ''] = await client.column('select version()')
  if (version.includes('MariaDB')) return
  warnOnce(
    `the search fetches the public key of MySQL at ${hostname} without TLS, so others on the network could learn the password. If you trust the network, add ?allowPublicKeyRetrieval=true to "mysql"`,
  )
}

/** `xids` are the user's prepared branches, whose locks would block the drop. */
export async function dropAccount(
  url: string,
  name: string,
  xids: readonly string[],
): Promise<void> {
  const client = await SqlClient.connect(administratorOf(url))
  try {
    await client.run('set lock_wait_timeout = 10, innodb_lock_wait_timeout = 10')
    const threads = await client.column(
      `select id from information_schema.processlist where user = '${name}'`,
    )
    await killThreads(client, threads.map(Number))
    await rollBack(client, xids)
    // An administrator who may not drop users has created none.
    await client.run(`drop user if exists ${usersOf(name).join()}`).catch(ignoreRefusal)
    if ((await client.column('show databases')).includes(name))
      await client.run(`drop database ${name}`)
  } catch (error) {
    throw new Error(`The database ${name} is left: ${messageOf(error)}`, { cause: error })
  } finally {
    client.close()
  }
}

/** An anonymous user at `localhost` would take precedence over the one at `%`. */
function usersOf(name: string): readonly string[] {
  return [`${name}@'%'`, `${name}@'localhost'`]
}
