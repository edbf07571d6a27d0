import { setTimeout as sleep } from 'node:timers/promises'
import { sqlDriver } from '@lockstep/drivers'
import { ApplicationContext, component } from '@lockstep/framework/ioc'
import { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { LeasedSnowflake } from '@lockstep/idgen'
import { type Lock, type Locks, memoryLocks } from '@lockstep/lock'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { outsideTransaction } from '@lockstep/tx/orm'
import * as traceContext from '@opentelemetry/api'
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from '@opentelemetry/sdk-trace-node'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import {
  createTables,
  currentTransactionId,
  distributedService,
  Messages,
  twoPhaseAction,
} from '../../src/index.ts'
import { memoryLog, modes } from '../one-service.ts'
import { newDatabase, poolAt, read, tables, twoServices, write } from './two-services.ts'

const exporter = new InMemorySpanExporter()
new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).register()

const patiently = { timeout: 20_000 }

/** Locks that exclude nobody, as after an expiry, and have these tokens. */
function locksWith(tokens: readonly number[], more: Partial<Lock> = {}): Locks {
  const next = tokens.values()
  const lockOf = (resource: string) => ({
    resource,
    token: next.next().value,
    signal: new AbortController().signal,
    release: async () => true,
    ...more,
  })
  return { acquire: async (resource: string) => lockOf(resource) } as never
}

const failing = async (work: Promise<unknown>) => {
  await work
  throw new Error('no money')
}

const kinds = ['postgres', 'mariadb'] as const

describe.skipIf(!kinds.every(hasServer)).for(kinds)('two services on %s', (kind) => {
  let server: RunningServer
  beforeAll(async () => {
    const settings = kind === 'postgres' ? { max_prepared_transactions: '16', fsync: 'off' } : {}
    server = await startServer(kind, { settings })
  })
  afterAll(() => server.stop())

  test('one method commits and rolls back in each mode, and a stale token never passes', async () => {
    const shop = await twoServices(
      server,
      locksWith([10, 11, 9, 20, 21, 19, 30, 31, 29, 40, 41, 39]),
    )
    const { transactions, sell, take, calls, amount } = shop
    let left = 10
    for (const mode of modes) {
      const run = (work: () => Promise<unknown>) => transactions.run(() => sell(work), { mode })
      expect(await run(take)).toBe(left--)
      await expect(run(() => failing(take()))).rejects.toThrow('no money')
      await expect(run(take)).rejects.toMatchObject({ kind: 'lost' })
      await expect.poll(amount, patiently).toBe(left)
      const [first, second] = [`confirm ${left + 1}`, `confirm ${left}`]
      const undone = {
        xa: [second],
        at: [second],
        tcc: [`cancel ${left}`],
        saga: [second, `undo ${left}`],
      }
      expect(calls.splice(0)).toEqual(['take', first, 'take', ...undone[mode]])
    }
  })

  test('one purchase is one trace, with its lock, its call and its phase two', async () => {
    const tracer = traceContext.trace.getTracer('shop')
    const { sell, take } = await twoServices(server, memoryLocks({ tracer }), {
      tracer,
      traceContext,
    })
    exporter.reset()
    await sell(() => take().then(() => tracer.startSpan('work').end()))
    const spans = exporter.getFinishedSpans()
    const parts = ['lock.acquire', 'tx.transaction', 'tx.join', 'tx.phase-two']
    expect(spans.map(({ name }) => name.replace('lockstep.', ''))).toEqual(
      expect.arrayContaining([...parts, 'work']),
    )
    expect(new Set(spans.map((span) => span.spanContext().traceId)).size).toBe(1)
  })

  test("a called service's message leaves only with its caller's commit", async () => {
    const published: string[] = []
    const outbox = { publish: async ({ id }: { id: string }) => published.push(id), pauseMs: 10 }
    const { transactions, sell, take, hooks, stock } = await twoServices(server, memoryLocks(), {
      outbox,
    })
    for (const mode of modes) {
      const run = (id: string, work: () => Promise<unknown>) => {
        hooks.afterRead = () => stock.getBean(Messages).send({ id, topic: 'stock', body: null })
        return transactions.run(() => sell(work), { mode })
      }
      await expect(run('never', () => failing(take()))).rejects.toThrow('no money')
      await run(mode, take)
    }
    await expect.poll(() => published, patiently).toEqual(modes)
  })

  test('a lock outlasts the commit, also that of a transaction which its method has joined', async () => {
    const seen: number[] = []
    const release = async () => seen.push(await amount()) > 0
    const { transactions, sell, take, amount } = await twoServices(
      server,
      locksWith([1, 2], { release }),
    )
    await sell(take)
    await transactions.run(() => sell(async () => undefined).then(() => sell(take)))
    expect(seen).toEqual([9, 8])
  })

  test('the loss of a lock rolls its transaction back', async () => {
    const lost = new AbortController()
    const { sell, take, amount } = await twoServices(
      server,
      locksWith([1], { signal: lost.signal }),
    )
    await expect(sell(() => take().then(() => lost.abort('lost')))).rejects.toBe('lost')
    expect(await amount()).toBe(10)
  })

  test("a cancel never falls between the next holder's read and its write", async () => {
    const { transactions, sell, take, hooks, amount } = await twoServices(server, locksWith([1, 2]))
    const inTcc = (work: () => Promise<unknown>) =>
      transactions.run(() => sell(work), { mode: 'tcc' })
    const [taken, hasRead] = [Promise.withResolvers<unknown>(), Promise.withResolvers<void>()]
    const first = inTcc(() =>
      failing(
        take()
          .then(() => taken.resolve(undefined))
          .then(() => hasRead.promise),
      ),
    ).catch(() => undefined)
    await taken.promise
    // A cancel that did not wait at the fence would end in this time, and the write would erase it.
    hooks.afterRead = () => Promise.race([sleep(500, hasRead.resolve()), first])
    await Promise.all([inTcc(take), first])
    await expect.poll(amount, patiently).toBe(9)
  })

  test('a cancel that keeps failing is logged once under its id, and no recovery is claimed meanwhile', async () => {
    const { transactions, sell, take, hooks, events, amount } = await twoServices(server)
    hooks.beforeCancel = () => Promise.reject(new Error('a bug'))
    let transaction: string | undefined
    const work = () => failing(take().then(() => (transaction = currentTransactionId())))
    await expect(transactions.run(() => sell(work), { mode: 'tcc' })).rejects.toThrow('no money')
    const named = (name: string) => events.filter((one) => one.name === name)
    await expect.poll(() => named('branch-failed').length, patiently).toBeGreaterThan(2)
    for (const name of ['branch-failed', 'recovery-failed'])
      expect(named(name).filter(({ level }) => level === 'warn')).toMatchObject([{ transaction }])
    expect(named('phase-two-resumed')).toEqual([])
    hooks.beforeCancel = () => undefined
    await expect.poll(() => named('phase-two-resumed').length, patiently).toBe(1)
    expect(await amount()).toBe(10)
  })

  test('another incarnation cancels an action by its name', async () => {
    const { transactions, sell, take, restartStock, amount, calls } = await twoServices(server)
    const work = () => sell(() => failing(take().then(() => restartStock())))
    await expect(transactions.run(work, { mode: 'tcc' })).rejects.toThrow('no money')
    await expect.poll(amount, patiently).toBe(10)
    expect(calls).toEqual(['take', 'cancel 10'])
  })

  test('a service takes the lock itself if no caller holds it, or refuses without locks', async () => {
    const { transactions, take, takeLocally, restartStock, amount } = await twoServices(server)
    await expect(transactions.run(take)).rejects.toThrow('this service has no locks')
    await restartStock({ locks: memoryLocks() })
    await Promise.all([
      transactions.run(take),
      takeLocally(),
      takeLocally(),
      transactions.run(take),
    ])
    expect(await amount()).toBe(6)
  })

  test("a local method waits for the global locks of a caller's AT branch", async () => {
    const { transactions, sell, take, takeLocally, restartStock, amount } = await twoServices(
      server,
      locksWith([1]),
    )
    await restartStock({ locks: locksWith([2, 3]) })
    const work = async () => {
      await take()
      await expect(outsideTransaction(takeLocally)).rejects.toMatchObject({ kind: 'conflict' })
      throw new Error('no money')
    }
    await expect(transactions.run(() => sell(work), { mode: 'at' })).rejects.toThrow('no money')
    await takeLocally()
    expect(await amount()).toBe(9)
  })

  test("a method's attributes hold in a global transaction", async () => {
    const { shop, transactions, sell, take, amount } = await twoServices(server)
    const sql = shop.getBean(SqlSessionTemplate)
    const hang = () => sell(() => take().then(() => new Promise(() => undefined)))
    await expect(transactions.run(hang, { timeoutMs: 300 })).rejects.toMatchObject({
      kind: 'timeout',
    })
    const inAt = () => transactions.run(take, { mode: 'at' })
    await expect(transactions.run(inAt)).rejects.toMatchObject({ code: 'no-mode' })
    expect(await transactions.run(currentTransactionId)).toMatch(/^lockstep\/shop-/)
    for (const mode of ['xa', 'at'] as const) {
      const reading = { mode, isReadOnly: true }
      await expect(
        transactions.run(() => sql.update(write, { amount: 0 }), reading),
      ).rejects.toThrow(/read.only/i)
      await expect(transactions.run(() => sell(take), reading)).rejects.toThrow(/read.only/i)
      expect(await transactions.run(() => sql.selectOne(read, undefined), reading)).toEqual({
        amount: 10,
      })
    }
    await expect.poll(amount, patiently).toBe(10)
  })

  test('a restricted account runs a service whose tables an owner has created', async () => {
    const url = await newDatabase(server)
    const owner = poolAt(url)
    onTestFinished(() => owner.end())
    const coordinator = { name: 'restricted', ...(kind === 'mariadb' && { log: memoryLog() }) }
    const options = { modes: modes.slice(1), tables, ids: 'snowflake', coordinator } as const
    const grants = {
      postgres: [
        'grant usage on schema lockstep to app',
        'grant select, insert, update, delete on all tables in schema public, lockstep to app',
      ],
      mariadb: ["grant select, insert, update, delete, trigger on * to app@'127.0.0.1'"],
    }
    const start = async () => {
      const database = poolAt(url.replace(/\/\/\w+/, '//app'))
      const context = new ApplicationContext({
        imports: [distributedService({ ...options, name: 'app', database })],
        closes: [database],
      })
      onTestFinished(() => context.close())
      return await context.refresh().then(() => context)
    }
    const run = (sql: string) => sqlDriver(owner).query(sql)
    await run(kind === 'postgres' ? 'create role app login' : "create user app@'127.0.0.1'")
    if (kind === 'mariadb') await run(grants.mariadb[0] ?? '')
    await expect(start()).rejects.toThrow(/stock/)
    await Promise.all([1, 2].map(() => createTables({ ...options, database: owner })))
    for (const grant of grants[kind]) await run(grant)
    expect(await (await start()).getBean(LeasedSnowflake).next()).toBeGreaterThan(0n)
  })

  test.for([
    [{ cancel: 'giveback' }, /cancel must be the name of a method/],
    [{ cancel: 'giveBack', confirm: 'giveBack' }, /needs an undo/],
  ] as const)('a context with the action %j does not start', async ([attributes, text]) => {
    class Stock {
      async take() {}
      async giveBack() {}
    }
    twoPhaseAction.on(Stock, 'take', attributes)
    const database = poolAt(server.url)
    const imports = [distributedService({ name: 'stock', database, modes: ['saga'] })]
    const context = new ApplicationContext({
      imports,
      beans: [component(Stock)],
      closes: [database],
    })
    await expect(context.refresh()).rejects.toThrow(text)
  })
})
