import { chmod } from 'node:fs/promises'
import { connect } from 'node:net'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { hasServer, type RunningServer, startServer } from '../../../src/index.ts'
import { type TemporaryDirectory, temporaryDirectory } from '../../../src/temporary.ts'
import { type Client, clients, type StoreKind } from '../clients.ts'
import { childrenOf, directoriesOf, isGone } from '../../traces.ts'

const kinds: readonly StoreKind[] = ['postgres', 'mariadb', 'redis', 'zookeeper', 'etcd']

// Other tests start servers at the same time. What these leave behind is counted in a place of their own.
let config: TemporaryDirectory
beforeAll(async () => {
  config = await temporaryDirectory('lockstep-own-')
  // PostgreSQL runs as a user of its own.
  await chmod(config.path, 0o755)
  vi.stubEnv('TMPDIR', config.path)
})
afterAll(async () => {
  vi.unstubAllEnvs()
  await config.remove()
})

async function using(
  kind: StoreKind,
  what: (server: RunningServer, open: () => Promise<Client>) => Promise<void>,
): Promise<void> {
  const server = await startServer(kind)
  try {
    await what(server, () => clients[kind](server.url))
  } finally {
    await server.stop()
  }
}

describe.each(kinds)('%s', (kind) => {
  test.skipIf(!hasServer(kind))(
    'keeps its data and its port through two kill -9 and a graceful restart, and leaves nothing behind',
    async () => {
      const before = directoriesOf(kind)
      let pids: readonly number[] = []
      let port = 0
      await using(kind, async (server, open) => {
        port = server.port
        const crash = async (): Promise<void> => {
          const family = [server.pid, ...childrenOf(server.pid)]
          await server.kill()
          expect(family.filter((one) => !isGone(one))).toEqual([])
          expect(await isRefused(port)).toBe(true)
        }
        for (const [round, fault] of [crash, crash, undefined].entries()) {
          const { pid } = server
          const client = await open()
          await client.write('x', String(round))
          await fault?.()
          await client.close()
          await server.restart()
          expect([server.port, server.pid === pid]).toEqual([port, false])
          const next = await open()
          expect(await next.read('x')).toBe(String(round))
          await next.close()
        }
        pids = [server.pid, ...childrenOf(server.pid)]
      })
      expect(pids.filter((pid) => !isGone(pid))).toEqual([])
      expect(directoriesOf(kind)).toEqual(before)
      expect(await isRefused(port)).toBe(true)
    },
  )

  test.skipIf(!hasServer(kind))(
    'the error of a server that does not start has the end of its log',
    async () => {
      const before = directoriesOf(kind)
      const settings = broken[kind]
      await expect(startServer(kind, { settings })).rejects.toMatchObject({
        code: 'did-not-start',
        message: expect.stringContaining(complaints[kind]),
      })
      expect(directoriesOf(kind)).toEqual(before)
    },
  )
})

test.skipIf(!hasServer('redis'))(
  'a Redis without a log loses its data when it is killed',
  async () => {
    const server = await startServer('redis', { settings: { appendonly: 'no' } })
    try {
      const client = await clients.redis(server.url)
      await client.write('x', '1')
      await server.kill()
      await client.close()
      await server.restart()
      const next = await clients.redis(server.url)
      expect(await next.read('x')).toBeUndefined()
      await next.close()
    } finally {
      await server.stop()
    }
  },
)

test.skipIf(!hasServer('postgres') || !hasServer('pgbouncer'))(
  'PgBouncer leads to the PostgreSQL whose port it is given, and leaves nothing behind',
  async () => {
    await expect(startServer('pgbouncer')).rejects.toThrow('server_port')
    await using('postgres', async (server, open) => {
      const settings = { server_port: String(server.port) }
      const pooler = await startServer('pgbouncer', { settings })
      onTestFinished(() => pooler.stop())
      const [pooled, direct] = [await clients.postgres(pooler.url), await open()]
      await pooled.write('x', '1')
      await pooler.stop()
      expect(await direct.read('x')).toBe('1')
      await Promise.all([pooled.close(), direct.close()])
      expect([isGone(pooler.pid), directoriesOf('pgbouncer')]).toEqual([true, []])
    })
  },
)

/** Settings that each server refuses, with a word from its error. */
const broken: Readonly<Record<StoreKind, Readonly<Record<string, string>>>> = {
  postgres: { no_such_setting: '1' },
  mariadb: { 'no-such-setting': '1' },
  redis: { 'no-such-setting': '1' },
  zookeeper: { 'snapshot.compression.method': 'none', serverCnxnFactory: 'no.such.Factory' },
  etcd: { 'no-such-setting': '1' },
}
const complaints: Readonly<Record<StoreKind, string>> = {
  postgres: 'no_such_setting',
  mariadb: 'no-such-setting',
  redis: 'no-such-setting',
  zookeeper: 'no.such.Factory',
  etcd: 'no-such-setting',
}

/** Returns whether a port is free. */
function isRefused(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1')
    socket.once('connect', () => {
      socket.destroy()
      resolve(false)
    })
    socket.once('error', () => resolve(true))
  })
}
