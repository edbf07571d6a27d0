import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasServer, startServer, temporaryDirectory } from '@lockstep/servers'
import * as fc from 'fast-check'
import { createConnection } from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { addressOf } from '../../src/stores/address.ts'
import { loadSchema, readSchema } from '../../src/stores/mysql/schema.ts'
import { never } from './probe.ts'

describe.skipIf(!hasServer('mariadb'))('schema files on MariaDB or MySQL', () => {
  let server, folder, root

  beforeAll(async () => {
    ;[server, folder] = await Promise.all([
      startServer('mariadb'),
      temporaryDirectory('race-test-'),
    ])
    root = await createConnection({ uri: server.url, multipleStatements: true })
  }, 120_000)

  afterAll(async () => {
    root?.destroy()
    await server?.kill()
    await Promise.all([server?.stop(), folder?.remove()])
  })

  async function load(...files: (string | Buffer)[]): Promise<string> {
    for (const name of ['own', 'shop', 'xxl_job'])
      await root.query(`drop database if exists ${name}`)
    await root.query('create database own character set utf8mb4')
    const paths = files.map((_, index) => join(folder.path, `${index}.sql`))
    for (const [index, path] of paths.entries()) writeFileSync(path, files[index])
    return loadSchema(
      await readSchema(paths),
      { ...addressOf(server.url, 0), database: 'own' },
      never,
    )
  }

  const app = 'create table orders (id int);'
  const jobs = 'create database xxl_job; use xxl_job; create table xxl_job_info (id int);'

  test.each([
    [[`USE \`shop\`; ${app}`], 'shop'],
    [[`use shop\n${app}`], 'shop'],
    [[app, jobs], 'own'],
    [[`use shop; ${app}`, jobs, 'insert into orders values (1)'], 'shop'],
    [[jobs, `use shop; ${app}`], 'shop'],
    [[jobs, app], 'xxl_job'],
    [[jobs], 'xxl_job'],
    [['create database shop; use shop'], 'shop'],
  ])('%j gives the service the database %s', async (files, expected) => {
    expect(await load(...files)).toBe(expected)
  })

  test('several statements can stand before one delimiter', async () => {
    await load(`delimiter $$\n${app} create procedure p() begin insert into orders values (7); end$$
      call p(); call p()$$`)
    expect((await root.query('select id from own.orders'))[0]).toEqual([{ id: 7 }, { id: 7 }])
  })

  test('a local file is refused with a remedy', async () => {
    await expect(load(`${app} load data local infile 'a.csv' into table orders`)).rejects.toThrow(
      'INSERT statements',
    )
  })

  test('a BLOB keeps its bytes, as the server quotes them', async () => {
    const byte = fc.oneof(fc.nat(255), fc.constantFrom(...Buffer.from('\0\n\r\x1a\\\'";%n')))
    const blob = fc.array(byte).map((bytes) => Buffer.from(bytes))
    const property = fc.property(fc.array(blob, { size: 'medium' }), async (blobs) => {
      const parts = ['create table t (id serial, name text, data blob);']
      for (const [index, data] of blobs.entries()) {
        const [[{ hex }]] = await root.query('select hex(quote(convert(? using latin1))) as hex', [
          data,
        ])
        parts.push(
          `insert into t values (null, '茶', ${index % 2 ? '_binary ' : ''}`,
          Buffer.from(hex, 'hex'),
          ');\n',
        )
      }
      await load(Buffer.concat(parts.map((part) => Buffer.from(part))))
      const [rows] = await root.query('select name, data from own.t order by id')
      expect(rows).toEqual(blobs.map((data) => ({ name: '茶', data })))
    })
    await fc.assert(property, { seed: 1, numRuns: 5 })
  })

  test.each([
    "insert into t values ('\xb2\xe8')",
    "set sql_mode = ''; insert into t values ('\xb2\xe8')",
    "alter table t comment '\xb2\xe8'",
    '-- \xb2\xe8',
  ])('text in GBK is refused: %s', async (sql) => {
    await expect(load(Buffer.from(`create table t (name text); ${sql}`, 'latin1'))).rejects.toThrow(
      'Save it as UTF-8',
    )
  })
})
