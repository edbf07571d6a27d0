import { type RunningServer, startServer } from '@lockstep/servers'
import { Client } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import type { Locks } from '../../src/core/locks.ts'
import { postgresLocks } from '../../src/postgres/postgres-locks.ts'

const patience = { timeout: 60_000 }
const refused = { code: 'invalid-option', message: expect.stringMatching(/a pooler/) as unknown }

/** What locks do behind a real PgBouncer. */
export function poolersHold(server: () => RunningServer): void {
  const pooler = async (settings: Readonly<Record<string, string>>): Promise<string> => {
    const started = await startServer('pgbouncer', {
      settings: { server_port: String(server().port), ...settings },
    })
    onTestFinished(() => started.stop())
    return started.url
  }
  const countOf = async (from: string): Promise<number> => {
    const direct = await connected(server().url)
    const { rows } = await direct.query(`select from ${from}`)
    await direct.end()
    return rows.length
  }

  test.each([
    { mode: 'transaction', inTurn: '0', backends: 1, isBusy: false },
    { mode: 'transaction', inTurn: '0', backends: 3, isBusy: true },
    { mode: 'transaction', inTurn: '1', backends: 2, isBusy: false },
    { mode: 'transaction', inTurn: '1', backends: 3, isBusy: true },
    { mode: 'statement', inTurn: '0', backends: 1, isBusy: false },
  ])(
    '$mode mode is refused and left clean: $backends backends, round robin $inTurn, busy $isBusy',
    async ({ mode, inTurn, backends, isBusy }) => {
      const size = String(backends)
      const url = await pooler({
        pool_mode: mode,
        server_round_robin: inTurn,
        default_pool_size: size,
      })
      const others = await Promise.all(Array.from({ length: backends }, () => connected(url)))
      const clean = others.map(() => ({ idle: '0', check: '0', name: '' }))
      expect(await settingsOfPool(others, mode)).toEqual(clean)
      const done = new AbortController()
      const traffic = (isBusy ? others : []).map(async (other) => {
        while (!done.signal.aborted) await other.query('select')
      })
      const tries = [1, 2, 3].map(() => locksAt(url))
      const outcomes: unknown[] = []
      for (const locks of [...tries, ...tries])
        outcomes.push(await locks.tryAcquire('pooled').catch((error: unknown) => error))
      done.abort()
      await Promise.all(traffic)
      expect(outcomes).toMatchObject(outcomes.map(() => refused))
      expect(await countOf("pg_locks where locktype = 'advisory'")).toBe(0)
      expect(await settingsOfPool(others, mode)).toEqual(clean)
    },
  )

  test('in session mode locks exclude each other and direct ones, and pass to the next waiter', async () => {
    const url = await pooler({ pool_mode: 'session' })
    const [a, b, direct] = [locksAt(url), locksAt(url), locksAt(server().url)]
    const first = await a.acquire('session')
    for (const locks of [a, b, direct]) expect(await locks.tryAcquire('session')).toBeUndefined()
    const waiting = b.acquire('session', { waitMs: 60_000 })
    await expect.poll(() => countOf('pg_locks where not granted'), patience).toBe(1)
    await first.extend()
    expect(await b.holderOf('session')).toMatchObject({ token: first.token })
    expect(await first.release()).toBe(true)
    expect((await waiting).token).toBeGreaterThan(first.token)
    await b.close()
    await expect.poll(() => countOf("pg_locks where locktype = 'advisory'"), patience).toBe(0)
  })

  test('in session mode one free backend is enough', async () => {
    const url = await pooler({ pool_mode: 'session', default_pool_size: '1' })
    expect(await locksAt(url).using('last backend', async (lock) => lock.isHeld())).toBe(true)
  })

  test('a pooler that changes to transaction mode gives no second holder', async () => {
    let url = await pooler({ pool_mode: 'session' })
    const locks = postgresLocks({ connect: () => new Client(url), answerMs: 60_000 })
    onTestFinished(() => locks.close())
    await locks.using('changed', () => Promise.resolve())
    url = await pooler({ pool_mode: 'transaction' })
    const first = await locks.acquire('changed')
    await expect(locks.tryAcquire('changed')).rejects.toMatchObject(refused)
    await first.release()
  })
}

function locksAt(url: string): Locks {
  const locks = postgresLocks({ connect: () => new Client(url), answerMs: 60_000 })
  onTestFinished(() => locks.close())
  return locks
}

async function connected(url: string): Promise<Client> {
  const client = new Client(url).on('error', () => undefined)
  await client.connect()
  return client
}

/** What other users find on the backends. Open transactions give each of them another backend. */
async function settingsOfPool(users: readonly Client[], mode: string): Promise<readonly unknown[]> {
  const each = (sql: string) => Promise.all(users.map((user) => user.query(sql)))
  if (mode === 'transaction') await each('begin')
  const answers = await each(`select current_setting('idle_session_timeout') as idle,
    current_setting('client_connection_check_interval') as check, current_setting('application_name') as name`)
  if (mode === 'transaction') await each('commit')
  return answers.map(({ rows }): unknown => rows[0])
}
