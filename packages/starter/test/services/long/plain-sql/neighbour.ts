/** Another transaction, which changes a row that no method depends on, and rolls back. */
import { sqlDriver } from '@lockstep/drivers'
import { mysqlAtResource, PostgresAtResource } from '@lockstep/tx'
import { poolAt } from '../../two-services.ts'
import { unrelatedRow } from './methods.ts'

export function startNeighbour(url: string) {
  const pool = poolAt(url)
  const driver = sqlDriver(pool)
  const resource =
    driver.dialect === 'mysql' ? mysqlAtResource(driver) : new PostgresAtResource(driver)
  let [branches, awaited] = [0, '']

  async function changeAndRollBack() {
    // A scan of the method may have locked the row.
    const free = `select id from offer where id = ${unrelatedRow} for update skip locked`
    if ((await driver.query(free)).rows.length === 0) return
    const id = `neighbour${++branches}/db`
    const branch = await resource.begin({ id, timeoutMs: 60_000 })
    await branch.session.query(`update offer set quota = 1 where id = ${unrelatedRow}`)
    const evidence = (await branch.changes()) ?? ''
    await branch.prepare()
    await resource.finish({ id, evidence }, 'rollback')
  }

  /** The same pool or connection. The neighbour acts when the awaited statement is on its way to the server. */
  function intercepted<Client extends object>(client: Client): Client {
    return new Proxy(client, {
      get(_, name) {
        const member = Reflect.get(client, name)
        if (typeof member !== 'function' || name === 'constructor') return member
        const call = member.bind(client)
        if (name === 'connect' || name === 'getConnection')
          return (...given) => (given.length > 0 ? call(...given) : call().then(intercepted))
        if (name !== 'query' && name !== 'execute') return call
        return (statement, ...rest) => {
          const sql = String(statement.sql ?? statement.text ?? statement)
          if (awaited === '' || !sql.startsWith(awaited)) return call(statement, ...rest)
          awaited = ''
          return changeAndRollBack().then(() => call(statement, ...rest))
        }
      },
    })
  }

  return {
    intercepted,
    /** Lockstep rewrites parameters and may add columns, so only the text before those is compared. */
    actDuring: (sql: string) => void ([awaited = ''] = sql.split(/#| from /)),
    rollbacks: () => branches,
    close: () => pool.end(),
  }
}
