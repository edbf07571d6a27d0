/** Work that does not run one step after the other, and what happens around a commit. */
import { DatabaseSync } from 'node:sqlite'
import { setImmediate } from 'node:timers/promises'
import { fc, test as property } from '@fast-check/vitest'
import { expect, test } from 'vitest'
import { Aspect, autoProxyCreator } from '../../src/aop/index.ts'
import { ApplicationContext, beanMethod, component, existing, lazy } from '../../src/ioc/index.ts'
import { Namespace, SqlSessionFactory, SqlSessionTemplate } from '../../src/sql-session/index.ts'
import { transactional, transactionAspect, Transactions } from '../../src/transactions/index.ts'

const insert = new Namespace('lines').update('add', 'insert into lines values (#{line})')
const nested = { propagation: 'nested' } as const

function table() {
  const dataSource = new DatabaseSync(':memory:')
  dataSource.exec('create table lines (line integer)')
  const sql = new SqlSessionTemplate(new SqlSessionFactory({ environment: 'test', dataSource }))
  return {
    transactions: sql.transactions,
    add: (line) => sql.update(insert, { line }),
    lines: () =>
      dataSource
        .prepare('select line from lines order by 1')
        .all()
        .map(({ line }) => line),
  }
}

const part = fc.record({
  propagation: fc.constantFrom('nested', 'nested', 'required'),
  fails: fc.boolean(),
  turns: fc.nat(3),
})

property.prop([fc.array(part, { maxLength: 4 }), fc.boolean()])(
  'of parts that run at once, the successful ones commit whole, or nothing does',
  async (parts, isAwaited) => {
    const { transactions, add, lines } = table()
    let ends = Promise.resolve<unknown>(undefined)
    const runPart = ({ propagation, fails, turns }, at) =>
      transactions.run(
        async () => {
          await add(at)
          for (let turn = 0; turn < turns; turn++) await setImmediate()
          await add(at)
          if (fails) throw new Error('a bad part')
        },
        { propagation },
      )
    const hasCommitted = await transactions
      .run(async () => {
        ends = Promise.allSettled(parts.map(runPart))
        if (isAwaited) await ends
      })
      .then(
        () => true,
        () => false,
      )
    await ends
    const good = parts.flatMap(({ fails }, at) => (fails ? [] : [at, at]))
    expect(lines()).toEqual(hasCommitted ? good : [])
    const isAllNested = parts.every(({ propagation }) => propagation === 'nested')
    expect(hasCommitted || (!isAllNested && parts.some(({ fails }) => fails))).toBe(true)
  },
)

test('a hook runs after the commit and outside of it, and never for what was undone', async () => {
  const { transactions, add, lines } = table()
  const heard = []
  const hook = (name) =>
    transactions.afterCommit(() => heard.push([name, lines(), transactions.current()]))
  const failing = () => Promise.reject(new Error('no'))
  await transactions.run(() => (hook('rolled back'), failing())).catch(() => {})
  await transactions.run(async () => {
    await transactions.run(() => (hook('undone'), failing()), nested).catch(() => {})
    await transactions.run(() => hook('kept'), nested)
    await add(1)
    expect(heard).toEqual([])
  })
  expect(heard).toEqual([['kept', [1], undefined]])
  expect(() => hook('outside')).toThrow(expect.objectContaining({ code: 'no-transaction' }))
  await expect(
    transactions.run(() => (transactions.afterCommit(failing), hook('next'))),
  ).rejects.toMatchObject({
    code: 'after-commit-failed',
    maybeApplied: true,
  })
  expect(heard).toHaveLength(2)
})

const bare = () =>
  new Transactions({ begin: async () => 'open', commit: async () => {}, rollback: async () => {} })

test('an isolation level that would have no effect is refused', async () => {
  const { transactions } = table()
  const at = (isolation, work = () => 'ran') => transactions.run(work, { isolation })
  const refused = { code: 'no-isolation' }
  await expect(bare().run(() => 1, { isolation: 'serializable' })).rejects.toMatchObject(refused)
  await expect(at(undefined, () => at('read committed'))).rejects.toMatchObject(refused)
  await expect(at('read committed', () => at('serializable'))).rejects.toMatchObject(refused)
  expect(await at('serializable', () => at('read committed'))).toBe('ran')
})

test("what a lazy singleton starts does not belong to its first caller's transaction", async () => {
  const transactions = bare()
  const later = Promise.withResolvers()
  class Poller {
    readonly atStart = transactions.current()
    readonly outside = later.promise.then(() => transactions.current())
    readonly own = later.promise.then(() => transactions.run(() => transactions.current()))
  }
  const context = new ApplicationContext({ beans: [component(Poller, [], { lazy: true })] })
  await context.refresh()
  await transactions.run(() => Promise.reject(context.getBean(Poller))).catch(() => {})
  later.resolve()
  const { atStart, outside, own } = context.getBean(Poller)
  expect([atStart, await outside, await own]).toEqual(['open', undefined, 'open'])
})

class Users {
  async rename() {}
}
transactional.on(Users, 'rename', {})
const audit = (users) => beanMethod(Aspect, [users], () => ({}), { name: 'audit' })

test.for([
  ['there is no auto-proxy creator', () => [component(Users)], 'not-proxyable'],
  [
    'an aspect needs the bean',
    () => [autoProxyCreator(), audit(Users), component(Users)],
    'not-proxyable',
  ],
  [
    'the bean was made elsewhere',
    () => [autoProxyCreator(), existing(Users, new Users())],
    'not-proxyable',
  ],
  [
    'an aspect needs it lazily',
    () => [autoProxyCreator(), audit(lazy(Users)), component(Users)],
    undefined,
  ],
] as const)('a mark is checked at the start if %s', async ([, beansOf, code]) => {
  const beans = [existing(Aspect, transactionAspect(bare())), ...beansOf()]
  expect(await new ApplicationContext({ beans }).refresh().catch((error) => error.code)).toBe(code)
})
