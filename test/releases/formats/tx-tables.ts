import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { eventually, type Format, type Version } from '../format.ts'

type Tx = typeof import('@lockstep/tx')
type SqlSagas = typeof import('@lockstep/tx/sql-sagas')

async function shopOf(version: Version, directory: string) {
  const { Saga } = await version.load<Tx>('@lockstep/tx')
  const { SqlSagas } = await version.load<SqlSagas>('@lockstep/tx/sql-sagas')
  const order = Saga.named<number>('order')
    .step('reserve', { run: ({ input }) => ({ shelf: '货架', article: input }), undo: () => {} })
    .waitFor('payment')
    .step('ship', { run: () => 'shipped' })
  const database = join(directory, 'shop.db')
  return {
    order,
    sagas: await SqlSagas.open({ name: 'shop', sagas: [order], database, pollMs: 10 }),
  }
}

/** The tables of `SqlSagas` in SQLite: one saga is done, and one waits for a signal. */
export const sagaTables: Format = {
  name: 'saga-tables',
  needs: 'packages/tx/src/sql-sagas',
  async write(version, directory) {
    const shop = await shopOf(version, directory)
    await using sagas = shop.sagas
    await sagas.start(shop.order, 7, { id: 'done' })
    await sagas.signal('done', 'payment', { cents: 500 })
    await sagas.result('done')
    await sagas.start(shop.order, 8, { id: '订单 8' })
    await eventually(
      'the wait',
      async () => (await sagas.status('订单 8'))?.state === 'waiting' || undefined,
    )
  },
  async read(version, directory) {
    await using sagas = (await shopOf(version, directory)).sagas
    const before = (await sagas.list()).map(({ id, state }) => ({ id, state }))
    await sagas.signal('订单 8', 'payment', { cents: 1 })
    const [done, resumed] = [await sagas.result('done'), await sagas.result('订单 8')]
    return { before, done: done.results, resumed: resumed.results }
  },
}

/** One saga for each input. Until `isHealed`, the compensation of `declined` fails. */
async function bookingsOf(version: Version, directory: string, isHealed: boolean) {
  const { Saga } = await version.load<Tx>('@lockstep/tx')
  const { SqlSagas } = await version.load<SqlSagas>('@lockstep/tx/sql-sagas')
  const undone: Record<string, unknown> = {}
  const booking = Saga.named<{ readonly ms: number; readonly card: string }>('booking')
    .step('hold', {
      run: ({ input }) => ({ seat: `座位 ${input.ms}` }),
      undo({ input, key }) {
        if (!isHealed) throw new Error('the theatre is closed')
        undone[key] = input
      },
    })
    // A saga that had lost the end of its sleep would begin another day of it.
    .sleep('grace', { ms: ({ input }) => (isHealed ? 86_400_000 : input.ms) })
    .step('pay', {
      run({ input }) {
        throw new Error(`the card ${input.card} is declined`)
      },
    })
  const database = join(directory, 'theatre.db')
  const options = { name: 'theatre', sagas: [booking], database, pollMs: 10 }
  return {
    booking,
    undone,
    open: (runningMax: number) => SqlSagas.open({ ...options, runningMax }),
  }
}

/** The tables of `SqlSagas` with a saga that sleeps, and one whose compensation has failed. */
export const sagaStates: Format = {
  name: 'saga-states',
  needs: 'packages/tx/src/sql-sagas',
  async write(version, directory) {
    const { booking, open } = await bookingsOf(version, directory, false)
    await using sagas = await open(10)
    await sagas.start(booking, { ms: 5000, card: 'A' }, { id: 'sleeping' })
    await sagas.start(booking, { ms: 0, card: '卡' }, { id: 'declined' })
    await eventually('the sleep and the failure', async () => {
      const [sleeping, declined] = [await sagas.status('sleeping'), await sagas.status('declined')]
      const hasFailed = declined?.why !== undefined && declined.failure?.step === 'hold'
      return (sleeping?.state === 'waiting' && hasFailed) || undefined
    })
  },
  async read(version, directory) {
    const { undone, open } = await bookingsOf(version, directory, true)
    await using asking = await open(0)
    const before = await asking.list()
    await using sagas = await open(10)
    await sagas.retry('declined')
    await eventually(
      'both compensations',
      async () => (await sagas.list({ state: 'undone' })).length === 2 || undefined,
    )
    return { before, undone }
  },
}

/** The tables of an outbox in SQLite, with a dead letter and a message that waits. */
export const outboxTables: Format = {
  name: 'outbox-tables',
  needs: 'packages/tx/src/outbox/relay.ts',
  async write(version, directory) {
    const { Outbox } = await version.load<Tx>('@lockstep/tx')
    using database = new DatabaseSync(join(directory, 'shop.db'))
    const outbox = new Outbox(database)
    await outbox.create()
    const add = (id: string): Promise<unknown> =>
      outbox.transaction(30_000, (_, send) => send({ id, topic: '订单', body: { id } }))
    await add('dead')
    const stop = new AbortController()
    await outbox.relay({
      publish: () => Promise.reject(new Error('the broker refuses it')),
      attempts: 1,
      deadLettered: () => stop.abort(),
      signal: stop.signal,
    })
    await add('waiting')
  },
  async read(version, directory) {
    const { Outbox } = await version.load<Tx>('@lockstep/tx')
    using database = new DatabaseSync(join(directory, 'shop.db'))
    const outbox = new Outbox(database)
    await outbox.create()
    const letters = await outbox.deadLetters()
    for (const letter of letters) await outbox.resolve(letter, 'retry')
    const published: unknown[] = []
    const stop = new AbortController()
    const publish = async (message: unknown): Promise<void> => {
      if (published.push(message) === 2) stop.abort()
    }
    await outbox.relay({ publish, signal: stop.signal })
    return { letters, published }
  },
}

/** AT's triggers and undo log in SQLite, with an undecided branch of which plain SQL has changed another column. */
export const undoLog: Format = {
  name: 'undo-log',
  needs: 'packages/tx/src/at/merged-row.ts',
  async write(version, directory) {
    const { sqliteAtResource } = await version.load<Tx>('@lockstep/tx')
    using database = new DatabaseSync(join(directory, 'shop.db'))
    database.exec(`create table stock (id integer primary key, amount integer, title text);
      insert into stock values (1, 10, '茶'), (2, 5, null)`)
    const resource = sqliteAtResource(database)
    await resource.enable()
    const { session } = await resource.begin({ id: 'sale/db', timeoutMs: 30_000 })
    await session.query('update stock set amount = amount - 1 where id = 1')
    await session.query('delete from stock where id = 2')
    await session.query("insert into stock values (3, 1, 'new')")
    database.exec("update stock set title = '绿茶' where id = 1")
  },
  async read(version, directory) {
    const { sqliteAtResource } = await version.load<Tx>('@lockstep/tx')
    using database = new DatabaseSync(join(directory, 'shop.db'))
    const resource = sqliteAtResource(database)
    const open = await resource.prepared('')
    const end = await resource.finish({ id: 'sale/db', evidence: '' }, 'rollback')
    return { open, end, rows: database.prepare('select * from stock order by id').all() }
  },
}

const sale = { id: 'sale/db', evidence: '' }

/** The code with which the rollback of `sale` fails, or else its end. */
const rollBack = (resource: ReturnType<Tx['sqliteAtResource']>): Promise<unknown> =>
  resource.finish(sale, 'rollback').catch((error: { readonly code: string }) => error.code)

/** AT's report of a dirty write in SQLite. Its row looks clean again, so only the report keeps the rollback from going on. */
export const dirtyWrite: Format = {
  name: 'dirty-write',
  needs: 'packages/tx/src/at/autocommit/stored-report.ts',
  async write(version, directory) {
    const { sqliteAtResource } = await version.load<Tx>('@lockstep/tx')
    using database = new DatabaseSync(join(directory, 'shop.db'))
    database.exec(`create table stock (id integer primary key, amount integer);
      insert into stock values (1, 10), (2, 10)`)
    const resource = sqliteAtResource(database)
    await resource.enable()
    const { session } = await resource.begin({ id: sale.id, timeoutMs: 30_000 })
    await session.query('update stock set amount = amount - 1')
    database.exec('update stock set amount = 5 where id = 1')
    await rollBack(resource)
    database.exec('update stock set amount = 9 where id = 1')
  },
  async read(version, directory) {
    const { sqliteAtResource } = await version.load<Tx>('@lockstep/tx')
    using database = new DatabaseSync(join(directory, 'shop.db'))
    const resource = sqliteAtResource(database)
    const end = await rollBack(resource)
    await resource.resolve(sale.id, 'keep')
    return { end, rows: database.prepare('select * from stock order by id').all() }
  },
}
