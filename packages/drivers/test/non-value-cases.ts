import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import type { SqlDriver, SqlValue } from '../src/index.ts'

const invalid = new Date(Number.NaN)
const farFuture = new Date(8e15)

/** What `execute` does with values that MySQL, MariaDB or SQLite cannot represent. */
export function nonValueCases(open: () => SqlDriver): void {
  let driver: SqlDriver
  beforeAll(async () => {
    driver = open()
    await driver.execute('create table booking (id int primary key, seats int, starts datetime)')
    await driver.execute(
      "insert into booking values (0, 0, '2024-01-01'), (1, 5, '2024-02-01'), (2, null, null)",
    )
  })
  const writes = ['update booking set seats = 7', 'delete from booking']
  const read = 'select id from booking'
  /** The number of rows that match, or the code of the error. */
  const matched = async (verb: string, condition: string, value: SqlValue) => {
    const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
    onTestFinished(() => warning.mockRestore())
    const values = Array.from(condition.matchAll(/\?/g), () => value)
    await driver.execute('begin')
    const count = await driver.execute(`${verb} where ${condition}`, values).then(
      ({ rows, changed }) => (verb === read ? rows.length : changed),
      (error) => error.code,
    )
    await driver.execute('rollback')
    return count
  }

  test.for(['§ = ?', '§ > ?', '§ <= ?', '? > §', '§ in (?, ?)', '§ not between ? and ?'])(
    'a non-value matches no row in %s',
    async (form) => {
      for (const verb of [read, ...writes]) {
        expect(await matched(verb, form.replace('§', 'seats'), Number.NaN)).toBe(0)
        expect(await matched(verb, form.replace('§', 'starts'), invalid)).toBe(
          driver.dialect === 'mysql' ? 0 : 'invalid-parameter',
        )
      }
    },
  )

  test.for(['? is null or seats = ?', 'seats = coalesce(?, seats)'])(
    'NaN does not switch off the optional filter %s',
    async (condition) => {
      for (const verb of [read, 'delete from booking'])
        expect(await matched(verb, condition, Number.NaN)).toBe(0)
    },
  )

  test.for([
    'seats >= coalesce(?, 0)',
    'not exists (select 1 where 1 > ?)',
    'id not in (select 1 where 1 > ?)',
    'case when seats > ? then 0 else 1 end',
  ])('a write refuses a non-value in %s, where null would match', async (condition) => {
    for (const verb of writes)
      for (const value of [Number.NaN, invalid])
        expect(await matched(verb, condition, value)).toBe('invalid-parameter')
  })

  test.for(['id <> ?', 'id not in (9, ?)'])('NaN in %s changes no row', async (condition) => {
    const isMysql = driver.dialect === 'mysql'
    expect(await matched(read, condition, Number.NaN)).toBe(isMysql ? 3 : 0)
    for (const verb of writes)
      expect(await matched(verb, condition, Number.NaN)).toBe(isMysql ? 'invalid-parameter' : 0)
  })

  test('a date after 9999 is later than every date, and so is infinity in MySQL', async () => {
    for (const value of driver.dialect === 'mysql' ? [farFuture, Infinity] : [farFuture])
      for (const verb of [read, ...writes]) {
        expect(await matched(verb, '`starts`>? or ?<=starts', value)).toBe(0)
        expect(await matched(verb, 'starts <= ? and ? > `starts`', value)).toBe(2)
      }
  })
}
