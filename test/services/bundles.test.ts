import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { hasServer, startServer } from '@lockstep/servers'
import { build } from 'vite'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { outputOf } from './outside-project.ts'

const modules = join(import.meta.dirname, '../../node_modules')

const program = `
import { Coordinator, PostgresAtResource, PostgresResource, SqlFences } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import pg from 'pg'

const [url, mode] = process.argv.slice(2)
const pool = new pg.Pool({ connectionString: url })
async function main() {
  await pool.query('create table if not exists stock (id int primary key, amount int)')
  await new SqlFences(pool).create()
  await PostgresAtResource.enable(pool, ['stock'])
  const db = mode === 'at' ? new PostgresAtResource(pool) : new PostgresResource(pool)
  const log = await openFileLog(mode)
  const coordinator = await Coordinator.open({ name: mode, resources: { db }, log })
  console.log('started')
  await coordinator.run(async (transaction) => {
    const session = await transaction.on('db')
    await session.query('select amount from stock for update')
    await session.query('update stock set amount = 1 -- commit')
  })
  await coordinator.close()
  console.log('committed')
}
main().catch(({ kind, message }) => console.log(kind, message)).finally(() => pool.end())
`

describe.skipIf(!hasServer('postgres'))('a service with PostgreSQL in one file', () => {
  let server: Awaited<ReturnType<typeof startServer>>
  beforeAll(async () => {
    server = await startServer('postgres', { settings: { max_prepared_transactions: '4' } })
  })
  afterAll(() => server.stop())

  /** Bundles the program into a folder that has only the `external` packages, and returns what runs it. */
  async function deployed(format: 'cjs' | 'es', external: string[]) {
    const folder = await mkdtemp(join(tmpdir(), 'bundle-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const [root, outDir] = [join(folder, 'project'), join(folder, 'deployed')]
    await mkdir(root)
    await symlink(modules, join(root, 'node_modules'))
    await writeFile(join(root, 'service.js'), program)
    const file = format === 'cjs' ? 'service.cjs' : 'service.mjs'
    const output = { format, entryFileNames: file, codeSplitting: false }
    await build({
      root,
      configFile: false,
      logLevel: 'error',
      ssr: { noExternal: true, resolve: { conditions: ['@lockstep/source', 'node'] } },
      build: { ssr: 'service.js', outDir, rolldownOptions: { external, output } },
    })
    await mkdir(join(outDir, 'node_modules'))
    for (const name of external)
      await symlink(join(modules, name), join(outDir, 'node_modules', name))
    return (mode: 'xa' | 'at') => outputOf(outDir, process.execPath, [file, server.url, mode])
  }

  test.for(['cjs', 'es'] as const)(
    'as %s commits with XA, and refuses to start AT with the remedy',
    async (format) => {
      const run = await deployed(format, [])
      expect(await run('xa')).toBe('started\ncommitted')
      expect(await run('at')).toMatch(/^invalid .*mark libpg-query as external/)
    },
  )

  test.for(['cjs', 'es'] as const)('as %s commits with AT after that remedy', async (format) => {
    const run = await deployed(format, ['libpg-query'])
    expect(await run('at')).toBe('started\ncommitted')
  })
})
