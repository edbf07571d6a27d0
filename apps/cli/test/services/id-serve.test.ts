import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Client } from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { SqlSegmentStore } from '@lockstep/idgen'
import { hasServer, inDirectory, startServer } from '@lockstep/servers'
import { lockstep, startLockstep } from '../command.ts'

async function idsOf(url: string): Promise<readonly string[]> {
  const answer = await fetch(url)
  return ((await answer.json()) as { ids: string[] }).ids
}

describe('lockstep id serve', () => {
  test('serves ids, ends in good order, and goes on behind them', async () => {
    await inDirectory(async (directory) => {
      const database = `sqlite:${join(directory, 'ids.db')}`
      const ids: string[] = []
      for (const more of [['--tag', 'orders:100'], []]) {
        const args = ['id', 'serve', '--database', database, '--port', '0', ...more]
        const command = startLockstep(args)
        const line = await command.line('ids are at ')
        const [, url = ''] = /at (\S+)/.exec(line) ?? []
        ids.push(...(await idsOf(`${url}segment/orders?n=50`)))
        ids.push(...(await idsOf(`${url}snowflake/orders?n=50`)))
        command.child.kill('SIGTERM')
        expect((await command.finished).code).toBe(143)
        expect(line).toContain('(worker 0)')
      }
      expect(new Set(ids).size).toBe(200)
      expect(ids[0]).toBe('1')
      expect(Number(ids[100])).toBeGreaterThan(100)
    })
  })

  test.skipIf(!hasServer('postgres'))(
    'serves Snowflake ids from a server without tags',
    async () => {
      const server = await startServer('postgres')
      onTestFinished(() => server.stop())
      const command = startLockstep(['id', 'serve', '--database', server.url, '--port', '0'])
      const [, url = ''] = /at (\S+)/.exec(await command.line('ids are at ')) ?? []
      const ids = await idsOf(`${url}snowflake/orders?n=2`)
      command.child.kill('SIGTERM')
      expect(ids).toHaveLength(2)
      expect((await command.finished).stderr).toContain('--tag orders:1000')
    },
  )

  test('spreads the ids of quiet times over shards', async () => {
    await inDirectory(async (directory) => {
      const database = `sqlite:${join(directory, 'ids.db')}`
      const wanted = ['--tag', 'x:1', '--random-start-max', '4095']
      const command = startLockstep([
        'id',
        'serve',
        '--database',
        database,
        '--port',
        '0',
        ...wanted,
      ])
      const [, url = ''] = /at (\S+)/.exec(await command.line('ids are at ')) ?? []
      const ids: string[] = []
      for (let asked = 0; asked < 40; asked++) ids.push(...(await idsOf(`${url}snowflake/x`)))
      command.child.kill('SIGTERM')
      await command.finished
      expect(new Set(ids.map((id) => BigInt(id) % 16n)).size).toBeGreaterThan(4)
    })
  })

  test('refuses a fixed worker id that another service has leased', async () => {
    await inDirectory(async (directory) => {
      const database = `sqlite:${join(directory, 'ids.db')}`
      const args = ['id', 'serve', '--database', database, '--port', '0', '--tag', 'x:1']
      const first = startLockstep([...args, '--worker', '7'])
      const line = await first.line('ids are at ')
      const second = await lockstep([...args, '--worker', '7'])
      first.child.kill('SIGTERM')
      await first.finished
      expect(line).toContain('(worker 7)')
      expect(second).toMatchObject({ code: 2, stderr: expect.stringContaining('worker id 7') })
    })
  })

  test('with --no-lease, a fixed worker id needs no table of workers', async () => {
    await inDirectory(async (directory) => {
      const path = join(directory, 'ids.db')
      const args = [
        'id',
        'serve',
        '--database',
        `sqlite:${path}`,
        '--port',
        '0',
        '--tag',
        'x:1',
        '--no-lease',
      ]
      const command = startLockstep([...args, '--worker', '7'])
      const line = await command.line('ids are at ')
      const ids = await idsOf(`${/at (\S+)/.exec(line)?.[1]}snowflake/x`)
      command.child.kill('SIGTERM')
      await command.finished
      expect(line).toContain('(worker 7)')
      expect(ids.map((id) => (BigInt(id) >> 12n) % 1024n)).toEqual([7n])
      expect(await readFile(path, 'latin1')).not.toContain('lockstep_workers')
      expect(await lockstep(args)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('--worker'),
      })
    })
  })

  test.skipIf(!hasServer('postgres'))(
    'warns of a risky server and of a worker id that it may not lease',
    async () => {
      const server = await startServer('postgres', { settings: { fsync: 'off' } })
      onTestFinished(() => server.stop())
      const database = new Client(server.url)
      await database.connect()
      await new SqlSegmentStore({ database, checksServer: false }).create('x', { step: 1 })
      await database.query(`create role modest login; grant all on leaf_alloc to modest;
      revoke create on schema public from public`)
      await database.end()
      const url = server.url.replace('//postgres@', '//modest@')
      const args = ['id', 'serve', '--database', url, '--port', '0', '--worker', '7']
      const command = startLockstep(args)
      expect(await command.line('ids are at ')).toContain('(worker 7)')
      command.child.kill('SIGTERM')
      expect((await command.finished).stderr).toMatch(/fsync = off[^]*lockstep_workers/)
      expect(await lockstep([...args, '--server-check'])).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('fsync = off'),
      })
    },
  )

  test('says how to mend how it was called', async () => {
    await inDirectory(async (cwd) => {
      const serve = (...args: string[]) =>
        lockstep(['id', 'serve', '--port', '0', ...args], { cwd })
      const none = await serve()
      expect(none).toMatchObject({ code: 2, stderr: expect.stringContaining('--tag orders:1000') })
      const wrong = await serve('--database', 'oracle:x')
      expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining('sqlite:FILE') })
      const nameless = await serve('--tag', 'orders')
      expect(nameless).toMatchObject({ code: 2, stderr: expect.stringContaining('name:step') })
    })
  })
})
