import { hasServer, usesMysql } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Coordinator, MysqlResource } from '../../src/index.ts'
import { transactionsOf } from '../../src/local/transactions-of.ts'
import { MemoryLog } from '../memory-resource.ts'
import { closeBanks, openBanks, type Session, transfer } from './bank.ts'
import { prepareIn, promisesHold } from './promises.ts'
import { banksOf, directConnectionsHold, transactionsHold } from './suite.ts'

describe.skipIf(!hasServer('mariadb'))('in two MariaDB databases', () => {
  const fixture = banksOf('mariadb', { 'innodb-flush-log-at-trx-commit': '2' })
  const { withCoordinator, expectOnly } = fixture
  transactionsHold(fixture)
  directConnectionsHold(fixture)
  promisesHold(fixture)

  const open = (resource) =>
    Coordinator.open({ name: 'shop', resources: { resource }, log: new MemoryLog() })
  const poolFor = (user: string) => {
    const pool = createPool({ uri: fixture.server.url.replace('root', user) })
    onTestFinished(() => pool.end())
    return pool
  }

  /** The message of the refusal, or 'opens'. */
  const opening = (resource: Parameters<typeof open>[0]): Promise<string> =>
    open(resource).then(
      (coordinator) => coordinator.close().then(() => 'opens'),
      (error: Error) => error.message,
    )

  test('only MySQL needs a right for recovery, which the refusal names', async () => {
    for (const sql of ['create user shop', 'grant all on test.* to shop'])
      await fixture.banks.east.query(sql)
    const said = await opening(new MysqlResource(poolFor('shop')))
    expect(said).toMatch(usesMysql ? /GRANT XA_RECOVER_ADMIN/ : /^opens$/)
    if (usesMysql) await fixture.banks.east.query('grant xa_recover_admin on *.* to shop')
    expect(await opening(new MysqlResource(poolFor('shop')))).toBe('opens')
  })

  test('trap: a lock that was not free in time rolls back everything, and not only one statement', () =>
    withCoordinator(async (coordinator) => {
      const held = Promise.withResolvers<void>()
      const hasLock = Promise.withResolvers<void>()
      const holder = coordinator.run(async (global) => {
        await transfer(global, 'holder')
        hasLock.resolve()
        await held.promise
      })
      await hasLock.promise
      const waiting = coordinator.run(async (global) => {
        const session = await global.on('east')
        await session.query("insert into transfer values ('half')")
        // MariaDB undoes only this statement, and would commit the first one.
        const impatient = usesMysql
          ? 'select * from account for update nowait'
          : 'set statement innodb_lock_wait_timeout = 0 for update account set balance = 0'
        await session.query(impatient).catch(() => undefined)
        await (await global.on('west')).query("insert into transfer values ('half')")
      })
      await expect(waiting).rejects.toMatchObject({
        code: 'rolled-back',
        cause: { errno: usesMysql ? 3572 : 1205 },
      })
      held.resolve()
      await holder
      await expectOnly('holder')
    }))

  test.each([
    ['writes', "insert into transfer values ('owned')", ['owned']],
    ['only reads', 'select * from account', []],
    ['changes no row', 'update account set balance = 0 where id = 7', []],
  ])(
    'trap: a part that %s can be ended by others only after its owner has left',
    async (_, statement, transfers) => {
      const { west } = fixture.banks
      const owner = openBanks('mariadb', fixture.server.url)
      const key = await prepareIn(owner.west.resource, 'owned/west', statement)
      expect(await west.resource.finish(key, 'commit')).toBe('open')
      await closeBanks(owner)
      let end = 'open'
      while (end === 'open') end = await west.resource.finish(key, 'commit')
      expect([end, await west.resource.finish(key, 'commit')]).toEqual(['committed', 'committed'])
      expect(await west.state()).toMatchObject({ transfers, prepared: [] })
    },
  )

  test('trap: a commit can be lost while the owner disconnects, so nobody sends one beside an owner', async () => {
    const { west } = fixture.banks
    const sent: string[] = []
    const other = openBanks('mariadb', fixture.server.url, (begin, statement) => {
      sent.push(statement?.sql ?? '')
      return begin()
    })
    const key = await prepareIn(west.resource, 'leaving/west', "insert into transfer values ('a')")
    await other.west.resource.finish(key, 'commit')
    await closeBanks(other)
    await west.resource.finish(key, 'rollback')
    expect(sent.filter((sql) => sql.startsWith('xa'))).toEqual(['xa recover'])
  })

  test('trap: the connection of a prepared part serves no other transaction', async () => {
    const { resource } = fixture.banks.west
    const keys = []
    for (const name of ['a', 'b'])
      keys.push(
        await prepareIn(resource, `${name}/west`, `insert into transfer values ('${name}')`),
      )
    for (const key of keys) expect(await resource.finish(key, 'rollback')).toBe('rolled-back')
    await expectOnly()
  })

  test.each([
    ['a name of 65 bytes', `xa start '${'x'.repeat(65)}'`, 1064],
    ['a second connection in one part', "xa start 'shared' join", 1398],
  ])('trap: the server refuses %s, so no part needs that', async (_, statement, errno) => {
    await expect(fixture.banks.west.query(statement)).rejects.toMatchObject({ errno })
  })

  test.each(['commit', 'create table more (id int)'])(
    'trap: %s is refused inside of a transaction',
    (statement) =>
      withCoordinator(async (coordinator) => {
        const running = coordinator.run(async (global) => {
          await transfer(global, 'early')
          await (await global.on('west')).query(statement)
        })
        await expect(running).rejects.toMatchObject({ errno: 1399 })
        await expectOnly()
      }),
  )

  /** Two transactions insert two rows in opposite orders. The victim ignores its error, and goes on. */
  async function deadlock(
    inTransaction: (work: (session: Session) => Promise<void>) => Promise<unknown>,
  ): Promise<readonly string[]> {
    const locked = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const ends = await Promise.allSettled(
      [0, 1].map((side) =>
        inTransaction(async (session) => {
          await session.query(`insert into transfer values ('row ${side}')`)
          locked[side]?.resolve()
          await locked[1 - side]?.promise
          await session
            .query(`insert into transfer values ('row ${1 - side}')`)
            .catch(() => undefined)
          await session.query(`insert into transfer values ('by ${side}')`)
        }),
      ),
    )
    expect(ends.filter(({ status }) => status === 'rejected')).toMatchObject([
      { reason: { errno: 1213 } },
    ])
    return (await fixture.banks.west.state()).transfers
  }

  test('trap: the victim of a deadlock can only roll back', () =>
    withCoordinator(async (coordinator) => {
      const rows = await deadlock((work) =>
        coordinator.run(async (global) => work(await global.on('west'))),
      )
      expect(rows).toHaveLength(3)
    }))

  test('trap: after a deadlock in a local transaction, no further statement commits alone', async () => {
    const rows = await deadlock((work) =>
      transactionsOf(fixture.banks.west.database).transaction(60_000, work),
    )
    expect(rows).toHaveLength(3)
  })
})
