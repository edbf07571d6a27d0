import { hasServer } from '@lockstep/servers'
import { createPool, type Pool } from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { mariadbAtResource } from '../../src/index.ts'
import { autocommitHolds, promised, undo } from '../at/autocommit-cases.ts'
import { banksOf, transactionsHold, transfersIn, undoesAfterLostAnswers } from './suite.ts'
import { vanishAnywhere } from './vanishing.ts'

const types = {
  'bigint unsigned': ['18446744073709551615', '0'],
  'int(5) zerofill': ['7'],
  'decimal(40, 12)': ['1234567890123456789012345678.000000000001', '-0.1'],
  float: ['0.1', '16777215', '1e-30'],
  double: ['0.1e0 + 0.2e0', '1e-300', '-1.7976931348623157e308'],
  'bit(64)': ["x'ffffffffffffffff'", '0'],
  year: ['0', '2155'],
  text: ["''", "'null'", "'a,''b\\\\'", "'汉字 🙂'", "'a\\0b'", "'a '"],
  'char(4) character set latin1': ["'é'", "'É'", "''"],
  'varchar(4) character set utf16': ["'汉'"],
  blob: ["x''", "x'00ff5c27'"],
  "enum('2', '1', 'a,b')": ["'1'", "'a,b'"],
  "set('x', 'y')": ["''", "'x,y'"],
  json: [`'{"b":1,  "b":2}'`],
  date: ["'0000-00-00'", "'9999-12-31'"],
  'time(6)': ["'-838:59:59.000001'"],
  'datetime(6)': ["'2024-03-31 02:30:00.000007'"],
  'timestamp(6) null': ["'2024-10-27 02:30:00.5'", '0'],
  'timestamp(6) null on update now(6)': ["'2001-01-01'"],
  point: ['point(0.1, 2)'],
  inet6: ["'::1'"],
}

describe.skipIf(!hasServer('mariadb'))('in MariaDB with undo records', () => {
  const fixture = banksOf('mariadb-at', {
    'innodb-flush-log-at-trx-commit': '2',
    'default-time-zone': '+05:45',
  })
  transactionsHold(fixture)
  undoesAfterLostAnswers(fixture)

  test('a program that vanishes between any two statements leaves all or nothing', () =>
    vanishAnywhere(transfersIn(fixture)))

  describe('in one database', () => {
    let pool: Pool
    beforeAll(async () => {
      await fixture.banks.east.query('create database own character set utf8mb4')
      const uri = fixture.server.url.replace(/\w+$/, 'own')
      pool = createPool({ uri, supportBigNumbers: true, dateStrings: true, jsonStrings: true })
    })
    afterAll(() => pool.end())
    // Only the binary protocol has all digits of a float.
    const rows = async (sql: string) =>
      (await (sql.startsWith('select') ? pool.execute(sql) : pool.query(sql)))[0] as Record<
        string,
        unknown
      >[]

    autocommitHolds({
      resource: (lockWaitMs) => mariadbAtResource(pool, { lockWaitMs }),
      rows,
      rowsIn: (answer) => (answer as readonly unknown[])[0],
      upsert: 'on duplicate key update',
      types,
    })

    test('what no trigger can see or no rollback can reach is refused', async () => {
      await rows('create table parent (id int primary key, name text)')
      await rows('create table child (id int primary key references parent (id) on delete cascade)')
      await rows('create table loose (id int primary key) engine MyISAM')
      await rows("insert into parent values (1, 'a')")
      const at = mariadbAtResource(pool)
      await at.enable()
      await expect(promised(at, 'delete from parent')).rejects.toThrow('cascades to child')
      await expect(promised(at, 'insert ignore into loose values (1)')).rejects.toThrow('InnoDB')
      await expect(promised(at, 'select * from parent /*! for update */')).rejects.toMatchObject({
        code: 'cannot-undo',
      })
      await undo(at, await promised(at, "update parent set name = 'b'"))
      expect([await rows('select name from parent'), await rows('select * from loose')]).toEqual([
        [{ name: 'a' }],
        [],
      ])
    })
  })
})
