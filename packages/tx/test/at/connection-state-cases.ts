import { beforeAll, describe, expect, test } from 'vitest'
import { type LivingDatabase, send, undecided } from './living-database.ts'

const dialects = {
  mysql: {
    key: 'int auto_increment',
    own: 'last_insert_id()',
    lost: ['row_count()', 'FOUND_ROWS ()'],
  },
  postgres: { key: 'serial', own: "currval('purchase_id_seq')::int", lost: ['lastval()'] },
  sqlite: { key: 'integer', own: 'last_insert_rowid()', lost: ['changes()'] },
}

/** The state of a connection is the transaction's own, or refused. */
export function connectionStateHolds(database: LivingDatabase): void {
  const { key, own, lost } = dialects[database.dialect]
  const commit = async (...statements: readonly string[]) => {
    const { value, end } = await undecided(database.at(0), (session) =>
      send(database, session, ...statements),
    )
    await end('commit')
    return value
  }
  // More than the pool has connections.
  const buyers = Array.from({ length: 10 }, (_, at) => at + 1)

  describe('the state of a connection', () => {
    beforeAll(async () => {
      await database.plain().query(`create table purchase (id ${key} primary key, buyer int)`)
      await database.enable(['purchase'])
    })

    test('each of concurrent buyers gets its own key', async () => {
      const buy = (buyer: number) =>
        commit(
          `insert into purchase (buyer) values (${buyer})`,
          'select 1',
          `select buyer from purchase where id = ${own}`,
        )
      expect(await Promise.all(buyers.map(buy))).toEqual(buyers.map((buyer) => [{ buyer }]))
    })

    test.each(lost)('%s is refused, but not in a string', async (call) => {
      const insert = 'insert into purchase (buyer) values (0)'
      await commit(insert, `select '${call}'`)
      await expect(commit(insert, `select ${call}`)).rejects.toMatchObject({ code: 'cannot-undo' })
    })

    test.each(database.dialect === 'postgres' ? lost : [])(
      '%s works while nothing has been written since nextval',
      async (call) => {
        const rows = await commit(
          'insert into purchase (buyer) values (0)',
          "select 1, nextval('purchase_id_seq')",
          'select 1',
          `select ${call} = ${own} as same`,
        )
        expect(rows).toEqual([{ same: true }])
      },
    )

    if (database.dialect !== 'mysql') return

    test('each keeps its variables and named locks', async () => {
      const use = (buyer: number) =>
        commit(
          `select get_lock('b${buyer}', 0)`,
          `select @buyer := ${buyer}`,
          'insert into purchase (buyer) values (@buyer)',
          `select @buyer as buyer, release_lock('b${buyer}') as held`,
        )
      expect(await Promise.all(buyers.map(use))).toEqual(
        buyers.map((buyer) => [{ buyer, held: 1 }]),
      )
    })
  })
}
