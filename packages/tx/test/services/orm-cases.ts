/** What every supported ORM must do in global transactions. */
import { type SqlClient, sqlDriver } from '@lockstep/drivers'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { Coordinator, Outbox, type Resource, SqlFences } from '../../src/index.ts'
import { type Following, outsideTransaction } from '../../src/orm/index.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'
import { type Orm, orms } from './orms.ts'

/** A database with the table `item (id, amount)`. */
export interface OrmStage {
  readonly pool: SqlClient
  readonly ormPool: Following
  readonly resource: Resource
}

const failing = (): Promise<never> => Promise.reject(new Error('no'))
const ignored = (): undefined => undefined

export function ormsHold(
  dialect: 'postgres' | 'mysql',
  mode: 'xa' | 'at',
  stage: () => OrmStage,
): void {
  let refuses = false
  let coordinator: Coordinator<{
    db: Resource
    other: MemoryResource
    outbox: ReturnType<Outbox<unknown>['resource']>
  }>
  let outbox: Outbox<unknown>
  const query = async (sql: string) => (await sqlDriver(stage().pool).query(sql)).rows
  const items = async (): Promise<string> =>
    (await query('select id, amount from item order by id'))
      .map(({ id, amount }) => `${id}:${amount}`)
      .join(' ')
  const messages = async (): Promise<unknown[]> => {
    const found: unknown[] = []
    await outbox.publishOnce(async (message) => void found.push(message))
    return found
  }
  /** Runs work in a global transaction with a second participant. */
  const globally = <Value>(work: () => PromiseLike<Value>): Promise<Value> =>
    coordinator
      .run(async (one) => {
        ;(await one.on('other')).write()
        return await work()
      })
      .then(({ value }) => value)

  beforeAll(async () => {
    const other = new MemoryResource({
      before: (request) => (refuses && request === 'prepare' ? failing() : undefined),
    })
    const fences = new SqlFences<unknown>(stage().pool as never)
    outbox = new Outbox<unknown>(stage().pool as never)
    await Promise.all([fences.create(), outbox.create()])
    const resources = { db: stage().resource, other, outbox: outbox.resource(fences) }
    coordinator = await Coordinator.open({ name: `orm-${mode}`, resources, log: new MemoryLog() })
  })
  afterAll(() => coordinator.close())
  beforeEach(async () => {
    refuses = false
    await expect.poll(() => coordinator.status.active).toEqual([])
    await query('delete from item')
    await query('insert into item values (1, 10)')
  })

  describe.each(Object.entries(orms))('%s', (_, open) => {
    let orm: Orm
    beforeAll(async () => void (orm = await open(dialect, stage().ormPool)))
    afterAll(() => orm.close())

    test('commits with the others, and is undone by their no', async () => {
      const work = async (id: number) => [
        await orm.insert(id, 5),
        await orm.add(1, 1),
        await orm.read(id),
      ]
      expect((await globally(() => work(2))).at(-1)).toBe(5)
      refuses = true
      await expect(globally(() => work(3))).rejects.toMatchObject({ code: 'rolled-back' })
      expect(await items()).toBe('1:11 2:5')
    })

    test('its own transaction, and one nested in that, end with the global one', async () => {
      const work = (id: number) =>
        orm.transaction(async (outer) => {
          await outer.insert(id, 1)
          await outer.transaction((inner) => inner.add(1, 1))
        })
      await globally(() => work(2))
      await expect(globally(() => work(3).then(failing))).rejects.toThrow('no')
      expect(await items()).toBe('1:11 2:1')
    })

    test('a rollback of its own dooms the global transaction, even if it is caught', async () => {
      const side = () =>
        Promise.all([
          orm.transaction((own) => own.insert(2, 1).then(failing)).catch(ignored),
          orm.transaction((own) => own.insert(3, 1)),
        ])
      const nested = () =>
        orm.transaction((outer) =>
          outer.transaction((inner) => inner.insert(4, 1).then(failing)).catch(ignored),
        )
      for (const work of [side, nested])
        await expect(globally<unknown>(work)).rejects.toThrow('ORM was rolled back')
      expect(await items()).toBe('1:10')
    })

    test('work that leaves its transaction open commits nothing, also not later', async () => {
      const [half, rest] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
      let left: Promise<unknown> | undefined
      const leaving = (): Promise<void> => {
        left = orm.transaction(async (own) => {
          await own.insert(2, 1)
          half.resolve()
          await rest.promise
          await own.insert(3, 1)
        })
        return half.promise
      }
      await expect(globally(leaving)).rejects.toThrow('ended before a transaction of the ORM')
      rest.resolve()
      await expect(left).rejects.toThrow(Error)
      expect(await items()).toBe('1:10')
    })

    test('24 transactions at once lose no update, and keep their own outcomes', async () => {
      const one = (id: number) =>
        globally(async () => {
          await orm.transaction(async (own) => {
            if (id % 4 < 2) await own.set(1, (await own.lock(1)) + 1)
            await own.insert(id, id)
          })
          if (id % 2 === 1) await failing()
        })
      const ids = Array.from({ length: 24 }, (__, at) => at + 100)
      const ends = await Promise.allSettled(ids.map(one))
      expect(ends.map((end) => (end.status === 'fulfilled' ? 'yes' : String(end.reason)))).toEqual(
        ids.map((id) => (id % 2 === 0 ? 'yes' : 'Error: no')),
      )
      expect(await items()).toBe(
        ['1:16', ...ids.filter((id) => id % 2 === 0).map((id) => `${id}:${id}`)].join(' '),
      )
    })

    test('works as usual outside of a global transaction', async () => {
      await orm.insert(2, 1)
      await orm.transaction((own) => own.insert(3, 1), 'serializable')
      await expect(orm.transaction((own) => own.insert(4, 1).then(failing))).rejects.toThrow('no')
      await orm.transaction((outer) =>
        outer.transaction((inner) => inner.insert(5, 1).then(failing)).catch(ignored),
      )
      await expect(
        globally(() => outsideTransaction(() => orm.insert(6, 1)).then(failing)),
      ).rejects.toThrow('no')
      expect(await items()).toBe('1:10 2:1 3:1 6:1')
    })

    test('refuses an isolation level, and a statement after the end', async () => {
      const choosing = () => orm.transaction((own) => own.insert(2, 1), 'serializable')
      await expect(globally(choosing)).rejects.toSatisfy((error: Error) =>
        /isolation level or READ/.test(`${error.message} ${String(error.cause)}`),
      )
      const ended = Promise.withResolvers<void>()
      const { late } = await globally(async () => ({
        late: ended.promise.then(() => orm.insert(3, 1)),
      }))
      ended.resolve()
      await expect(late).rejects.toThrow(Error)
      expect(await items()).toBe('1:10')
    })

    test('runs in the session of a local transaction, such as that of a TCC action', async () => {
      const inSession = (work: () => Promise<unknown>) =>
        outbox.transaction(5_000, (session) => stage().ormPool.inSession(session as object, work))
      await inSession(() => orm.transaction((own) => own.insert(2, 1)))
      await expect(inSession(() => orm.insert(3, 1).then(failing))).rejects.toThrow('no')
      await expect(inSession(() => orm.transaction(failing).catch(ignored))).rejects.toThrow(
        'rolled back',
      )
      expect(await items()).toBe('1:10 2:1')
    })

    test('the outbox joins its local transaction', async () => {
      const message = { id: "it's $1 :name ?", topic: 'a', body: { text: "\\' ? $2 中" } }
      const sending = (own: Orm, topic: string) => outbox.sendBy(own.raw, { ...message, topic })
      await orm.transaction(async (own) => [
        await sending(own, 'a'),
        await sending(own, 'a'),
        await sending(own, 'b'),
      ])
      await expect(orm.transaction((own) => sending(own, 'c').then(failing))).rejects.toThrow('no')
      expect(await messages()).toEqual([message, { ...message, topic: 'b' }])
    })
  })

  test('a message of a global transaction enters the outbox with the commit, and only then', async () => {
    const sending = (id: string, last: () => Promise<unknown>) =>
      coordinator.run(async (one) => {
        await (await one.on('outbox')).send({ id, topic: 'a', body: 1 })
        ;(await one.on('other')).write()
        expect(await outsideTransaction(messages)).toEqual([])
        await last()
      })
    await expect(sending('undone', failing)).rejects.toThrow('no')
    await sending('done', () => Promise.resolve())
    expect(await messages()).toEqual([{ id: 'done', topic: 'a', body: 1 }])
  })

  test('a statement of the outbox joins an XA branch, and is refused in AT', async () => {
    const message = { id: 'direct', topic: 'a', body: 1 }
    const end = await coordinator
      .run(async (one) =>
        outbox.sendBy(((await one.on('db')) as { query: Orm['raw'] }).query, message),
      )
      .then(messages, (error: { code: string }) => error.code)
    expect(end).toEqual({ xa: [message], at: 'cannot-undo' }[mode])
  })
}
