/**
 * What users install, where they run it: the tarball with the newest dependencies in its ranges, under the account
 * that the manual creates. A new release of a dependency can fail this test, as it would fail them.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  hasServer,
  type RunningServer,
  startServer,
  temporaryDirectory,
  usesMysql,
} from '@lockstep/servers'
import { createConnection } from 'mysql2/promise'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { OutsideProject, packAllInOne } from '../outside-project.ts'

const manual = readFileSync(join(import.meta.dirname, '../../../docs/guides/shop.md'), 'utf8')
const [, grants = '', login = ''] =
  /```sql\n(CREATE USER[^]*?)```[^]*?mysql:\/\/(\S+)@/.exec(manual) ?? []
const lockstep = 'node_modules/.bin/lockstep'
const polling = { timeout: 120_000, interval: 200 }

const directory = await temporaryDirectory('lockstep-account-')
const project = new OutsideProject(join(directory.path, 'project'))
let mysql: RunningServer
let redis: RunningServer

const urlOf = (database: string, account = login): string =>
  `mysql://${account}@${mysql.host}:${mysql.port}/${database}`
const shopOn = (url: string): readonly string[] => [
  'shop/dist/node/main.js',
  '--database',
  url,
  '--locks',
  redis.url,
]

/** Runs a statement on each line. */
async function asRoot(script: string): Promise<void> {
  const root = await createConnection(mysql.url)
  try {
    for (const sql of script.trim().split('\n'))
      if (usesMysql || !sql.includes('XA_RECOVER_ADMIN')) await root.query(sql)
  } finally {
    await root.end()
  }
}

/** Starts a program that runs until the test ends, and returns the address that it prints. */
async function serve(address: RegExp, ...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, args, { cwd: project.path, env: {} })
  const closed = once(child, 'close')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await closed
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  await expect.poll(() => address.test(output) || child.exitCode !== null, polling).toBe(true)
  expect(output).toMatch(address)
  return address.exec(output)?.[1] ?? ''
}

async function buy(shop: string, buyer: number): Promise<unknown> {
  const response = await fetch(`${shop}/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': `order-of-${buyer}` },
    body: JSON.stringify({ buyer }),
  })
  return response.json()
}

async function restartMysql(): Promise<void> {
  await mysql.kill()
  await mysql.restart()
}

describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))(
  "the installed package, under the manual's account of MySQL or MariaDB",
  () => {
    beforeAll(async () => {
      const tools = [
        '@electric-sql/pglite',
        'typescript',
        '@types/node',
        '@types/pg',
        '@types/node-zookeeper-client',
      ]
      await project.installNewest(await packAllInOne(directory.path), ...tools)
      await project.run(process.execPath, lockstep, 'init', 'shop')
      await project.run('node_modules/.bin/tsc', '-p', 'shop')
      redis = await startServer('redis')
    }, 1_200_000)

    // MySQL remembers a login until it restarts, so only a new server tests the first one.
    beforeEach(async () => {
      mysql = await startServer('mariadb')
      await asRoot(`${grants}create database shop_tools`)
      return () => mysql.stop()
    }, 300_000)

    afterAll(async () => {
      await redis?.stop()
      await directory.remove()
    })

    test('shows the status of transactions', async () => {
      const database = `stock=${urlOf('shop_tools')}`
      expect(
        await project.run(process.execPath, lockstep, 'tx', 'status', '--database', database),
      ).toMatch('Nothing waits')
    })

    test('serves ids, also after a restart of the server', async () => {
      const flags = [
        '--port',
        '0',
        '--tag',
        'before:10',
        '--tag',
        'after:10',
        '--database',
        urlOf('shop_tools'),
      ]
      const ids = await serve(/ids are at (\S+) /, lockstep, 'id', 'serve', ...flags)
      const take = async (tag: string): Promise<number> =>
        (await fetch(`${ids}segment/${tag}?n=100`)).status
      expect(await take('before')).toBe(200)
      await restartMysql()
      await expect.poll(() => take('after'), polling).toBe(200)
    })

    test.each(['xa', 'at', 'tcc', 'saga'])(
      'sells with %s, also after a restart of the server',
      async (mode) => {
        const shop = await serve(
          /page: (\S+)\n/,
          ...shopOn(urlOf('shop')),
          '--mode',
          mode,
          '--data',
          mode,
        )
        await expect.poll(() => buy(shop, 1), polling).toMatchObject({ is: 'placed' })
        await restartMysql()
        await expect.poll(() => buy(shop, 2), polling).toMatchObject({ is: 'placed' })
      },
    )

    test("says what to put into the URL of the user's own pool, and that works", async () => {
      const code = `const pool = require('mysql2/promise').createPool(process.argv[1])
    require('@lockstep/drivers').sqlDriver(pool).query('select 1')
      .then(() => 'logged in', String).then(console.log).finally(() => pool.end())`
      const logIn = (query: string): Promise<string> =>
        project.run(process.execPath, '-e', code, urlOf(`shop_tools${query}`))
      expect(await logIn('')).toContain(usesMysql ? '?allowPublicKeyRetrieval=true' : 'logged in')
      expect(await logIn('?allowPublicKeyRetrieval=true')).toBe('logged in')
    })

    test('honours a URL that forbids key retrieval, and says what to put into it', async () => {
      const url = urlOf('shop_tools?allowPublicKeyRetrieval=false')
      const status = [lockstep, 'tx', 'status', '--database', `stock=${url}`]
      const ids = [lockstep, 'id', 'serve', '--port', '0', '--database', url]
      // MariaDB's login needs no key.
      for (const command of usesMysql ? [status, ids, shopOn(url)] : [status])
        expect(await project.run(process.execPath, ...command).catch(String)).toContain(
          usesMysql ? '?allowPublicKeyRetrieval=true' : 'Nothing waits',
        )
    })

    test('prints the grants that another account lacks, and sells with them', async () => {
      await asRoot("create user owner identified by 'secret'\ngrant all on my_sale.* to owner")
      const command = shopOn(urlOf('my_sale', 'owner:secret'))
      const refusal = await project.run(process.execPath, ...command).catch(String)
      await asRoot(refusal.match(/GRANT .*;/g)?.join('\n') ?? refusal)
      const shop = await serve(/page: (\S+)\n/, ...command)
      await expect.poll(() => buy(shop, 1), polling).toMatchObject({ is: 'placed' })
    })
  },
)
