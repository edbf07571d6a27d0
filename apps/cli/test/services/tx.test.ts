import { once } from 'node:events'
import { createServer } from 'node:http'
import { DatabaseSync } from 'node:sqlite'
import { hasServer, inDirectory, startServer } from '@lockstep/servers'
import { Coordinator, sqliteAtResource } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import { remoteService, Service } from '@lockstep/tx/services'
import { Client } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabases } from '../../src/tx/databases.ts'
import { lockstep, startLockstep } from '../command.ts'

test.skipIf(!hasServer('postgres'))(
  'transactions of a program that is gone are shown, ended and forgotten',
  () =>
    inDirectory(async (directory) => {
      const server = await startServer('postgres', { settings: { max_prepared_transactions: '8' } })
      const client = new Client({ connectionString: server.url })
      try {
        await client.connect()
        await client.query('create table note (text text)')
        const log = await openFileLog(directory)
        const { life } = await log.begin()
        const nameOf = (number: number): string => `lockstep/web-1/${life}/${number}`
        /** Decides to commit, and prepares the part unless somebody has ended it. */
        const decide = async (number: number, isThere: boolean): Promise<void> => {
          const id = `${nameOf(number)}/east`
          await client.query('begin')
          await client.query(`insert into note values ('${number}')`)
          const { rows } = await client.query<{ xid: string }>(
            'select pg_current_xact_id()::text as xid',
          )
          await client.query(isThere ? `prepare transaction '${id}'` : 'rollback')
          const branches = [{ resource: 'east', id, evidence: rows[0]?.xid ?? '' }]
          await log.save({ transaction: nameOf(number), branches })
        }
        await decide(1, true)
        await decide(2, false)
        await client.query(`begin; prepare transaction '${nameOf(3)}/east'`)
        await log.close()

        const database = ['--database', `east=${server.url}`]
        const coordinator = ['--name', 'web-1', '--log', directory]
        const { stdout: waiting } = await lockstep(['tx', 'status', ...database, '--json'])
        expect(JSON.parse(waiting)).toEqual({
          waiting: [1, 3].map((number) => ({
            database: 'east',
            coordinator: 'web-1',
            transaction: nameOf(number),
            ageMs: expect.any(Number) as number,
          })),
        })
        const recovered = await lockstep(['tx', 'recover', ...coordinator, ...database])
        expect(recovered.stdout).toMatch(new RegExp(`${nameOf(1)} +east +committed`))
        expect(recovered.stdout).toMatch(new RegExp(`${nameOf(3)} +east +rolled-back`))
        expect(recovered.stdout).toContain(`${nameOf(2)} must commit, but not all databases have`)
        expect(recovered.code).toBe(1)
        expect((await client.query('select text from note')).rows).toEqual([{ text: '1' }])

        const forgotten = await lockstep(['tx', 'forget', nameOf(2), ...coordinator])
        expect(forgotten).toMatchObject({ code: 0, stdout: `Forgot ${nameOf(2)}.\n` })
        const again = await lockstep(['tx', 'recover', ...coordinator, ...database])
        expect(again).toMatchObject({
          code: 0,
          stdout: 'No transaction is in doubt.\n',
          stderr: '',
        })
        const status = await lockstep(['tx', 'status', ...database])
        expect(status.stdout).toBe('Nothing waits for a decision.\n')
        const unknown = await lockstep(['tx', 'forget', 'x', ...coordinator])
        expect(unknown).toMatchObject({ code: 2, stdout: '' })

        const lost = 'lockstep/web-1/lostlife/1'
        await client.query(`begin; prepare transaction '${lost}/east'`)
        const left = await lockstep(['tx', 'recover', ...coordinator, ...database])
        expect(left).toMatchObject({
          code: 1,
          stdout: `east still holds ${lost}, because the log does not know its decision.\n`,
        })
        const noLog = ['--name', 'web-1', '--log', `${directory}/nothing`]
        expect(await lockstep(['tx', 'recover', ...noLog, ...database])).toMatchObject({
          code: 2,
          stderr: expect.stringContaining('There is no decision log'),
        })
      } finally {
        await client.end()
        await server.stop()
      }
    }),
)

test('parts with undo records are kept or undone, and only as what they are', () =>
  inDirectory(async (directory) => {
    const file = `${directory}/east.db`
    const client = new DatabaseSync(file)
    client.exec('create table note (number int primary key)')
    const east = sqliteAtResource(client)
    await east.enable()
    const log = await openFileLog(`${directory}/log`)
    const { life } = await log.begin()
    for (const number of [1, 2]) {
      const transaction = `lockstep/web-1/${life}/${number}`
      const branch = {
        resource: 'east',
        kind: 'at',
        id: `${transaction}/east`,
        evidence: '',
      } as const
      const { session } = await east.begin({ id: branch.id, timeoutMs: 60_000 })
      await session.query('insert into note values (?)', [number])
      if (number === 1) await log.save({ transaction, branches: [branch] })
    }
    await log.close()
    const recover = ['tx', 'recover', '--name', 'web-1', '--log', `${directory}/log`, '--database']
    expect(await lockstep([...recover, `east=last:sqlite:${file}`])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("'east' of the kind at"),
    })
    const { code, stdout } = await lockstep([...recover, `east=at:sqlite:${file}`, '--json'])
    expect([code, JSON.parse(stdout)]).toMatchObject([
      0,
      { ended: [{ end: 'committed' }, { end: 'rolled-back' }] },
    ])
    expect(client.prepare('select * from note').all()).toEqual([{ number: 1 }])
    client.close()
  }))

test.each([
  [
    ['postgres://shop:secret@127.0.0.1/east'],
    "'postgres://shop:***@127.0.0.1/east' names no database",
  ],
  [
    ['a=postgres://127.0.0.1:1/east', 'a=postgres://127.0.0.1:1/west'],
    "Two databases have the name 'a'",
  ],
])('the databases %j are refused', async (texts, reason) => {
  await expect(openDatabases({ database: texts })).rejects.toThrow(reason)
})

test('the parts of a service are shown with their age, and are ended through the service', () =>
  inDirectory(async (directory) => {
    const secret = 'a secret that only tests know'
    const client = new DatabaseSync(':memory:')
    client.exec('create table note (number int primary key)')
    const db = sqliteAtResource(client)
    await db.enable()
    const service = new Service({ name: 'stock', resources: { db }, secrets: { 'web-*': secret } })
    let takesOrders = false
    const server = createServer((request, response) => {
      const insert = async (joined) => (await joined.on('db')).query('insert into note values (1)')
      if (request.url !== '/lockstep')
        void service.join(request, response, insert).then(() => response.end())
      else if (takesOrders)
        void service.answer(request).then((body) => response.end(JSON.stringify(body)))
      else response.writeHead(503).end()
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => server.close().closeAllConnections())
    const url = `http://127.0.0.1:${server.address().port}`
    const resources = { shelf: remoteService({ name: 'stock', url, secret }) }
    const coordinator = await Coordinator.open({
      name: 'web-1',
      resources,
      log: await openFileLog(directory),
    })
    const { transaction } = await coordinator.run(async (one) => (await one.on('shelf')).fetch('/'))
    await coordinator.close()
    takesOrders = true

    const flags = ['--name', 'web-1', '--service', `shelf=stock:${url}/lockstep`]
    const env = { ...process.env, LOCKSTEP_SECRET_STOCK: secret }
    const { stdout } = await startLockstep(['tx', 'status', ...flags], { env }).finished
    expect(stdout).toMatch(new RegExp(`shelf +web-1 +${transaction} +\\d+ s +stock`))
    const recovered = await startLockstep(['tx', 'recover', ...flags, '--log', directory], { env })
      .finished
    expect(recovered).toMatchObject({ code: 0, stdout: expect.stringContaining('committed') })
    await expect(openDatabases({ service: [`stock=${url}`] })).rejects.toThrow(
      'LOCKSTEP_SECRET_STOCK',
    )
  }))
