import { Aspect, autoProxyCreator } from '@lockstep/framework/aop'
import { ApplicationContext, component, existing } from '@lockstep/framework/ioc'
import { transactional, transactionAspect, Transactions } from '@lockstep/framework/transactions'
import { warnings } from '@lockstep/testing/warnings'
import { expect, onTestFinished, test } from 'vitest'
import { Coordinator, type RunOptions, TxError } from '../src/index.ts'
import { GlobalTransactionManager } from '../src/transaction-manager.ts'
import { type Behaviour, MemoryLog, MemoryResource } from './memory-resource.ts'

/** A bean whose method writes in two resources, and then runs `last`. */
async function opened(second: Behaviour = {}, options: RunOptions<'xa'> = {}) {
  const resources = { a: new MemoryResource(), b: new MemoryResource(second) }
  const coordinator = await Coordinator.open({ name: 'test', resources, log: new MemoryLog() })
  onTestFinished(() => coordinator.close())
  const transactions = new Transactions(new GlobalTransactionManager(coordinator, options))
  class Bank {
    async transfer(last: () => unknown = () => undefined): Promise<void> {
      for (const name of ['a', 'b'] as const) (await transactions.current()?.on(name))?.write()
      await last()
    }
  }
  transactional.on(Bank, 'transfer', {})
  const context = new ApplicationContext({
    beans: [autoProxyCreator(), existing(Aspect, transactionAspect(transactions)), component(Bank)],
  })
  await context.refresh()
  const commits = (): number[] =>
    Object.values(resources).map(
      ({ ends }) => [...ends.values()].filter((end) => end === 'committed').length,
    )
  return { bank: context.getBean(Bank), transactions, coordinator, commits }
}

test('a transactional method and the methods that it calls commit once in all resources', async () => {
  const { bank, commits } = await opened()
  await bank.transfer(() => bank.transfer())
  expect(commits()).toEqual([1, 1])
})

test('an error undoes the transaction, but not work that required a new one', async () => {
  const { bank, transactions, coordinator, commits } = await opened()
  const failing = bank.transfer(async () => {
    await transactions.run(() => bank.transfer(), { propagation: 'requires-new' })
    throw new Error('no money')
  })
  await expect(failing).rejects.toThrow('no money')
  expect([commits(), coordinator.status.active]).toEqual([[1, 1], []])
})

test('the caller hears of a resource that votes no', async () => {
  const { bank, commits } = await opened({
    before: (request) => (request === 'prepare' ? Promise.reject(new Error('full')) : undefined),
  })
  await expect(bank.transfer()).rejects.toMatchObject({ code: 'rolled-back' })
  expect(commits()).toEqual([0, 0])
})

test('the caller hears of a transaction that was aborted, and of a closed coordinator', async () => {
  const stop = new AbortController()
  const { bank, coordinator, commits } = await opened({}, { signal: stop.signal })
  await expect(bank.transfer(() => stop.abort(new Error('too late')))).rejects.toThrow('too late')
  await expect(bank.transfer()).rejects.toThrow('too late')
  await coordinator.close()
  await expect(bank.transfer()).rejects.toMatchObject({ code: 'closed' })
  expect(commits()).toEqual([0, 0])
})

test('read-only work that writes commits, with one warning for each resource', async () => {
  const heard = warnings()
  const { bank, transactions, commits } = await opened()
  for (let run = 0; run < 2; run++)
    await transactions.run(() => bank.transfer(), { isReadOnly: true })
  expect([commits(), heard.length]).toEqual([[2, 2], 2])
})

test.for([{ timeout: 5 }, { readOnly: true }, { mode: 'XA' }, { signal: null }])(
  'a coordinator runs with the options %j, as in 0.2.0',
  async (options) => {
    warnings()
    const { bank, coordinator, commits } = await opened()
    await coordinator.run(() => bank.transfer(), options as never)
    expect(commits()).toEqual([1, 1])
  },
)

test('a conflict in the prepare phase is retried in a new transaction', async () => {
  const failing = new Set(['prepare'])
  const before = (request: string): void => {
    if (failing.delete(request)) throw new TxError('row-locked', 'locked')
  }
  const { bank, transactions, commits } = await opened({ before })
  await transactions.run(() => bank.transfer(), { retries: 1 })
  expect(commits()).toEqual([1, 1])
})
