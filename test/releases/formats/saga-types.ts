import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { eventually, type Format, leaveOpen, type Version } from '../format.ts'

type Tx = typeof import('@lockstep/tx')
type TxNode = typeof import('@lockstep/tx/node')
type SqlSagas = typeof import('@lockstep/tx/sql-sagas')

const typed = {
  expires: new Date('2027-01-01T00:00:00Z'),
  id: 2n ** 60n,
  items: new Map([['茶', new Set([1, Number.NaN])]]),
  bytes: [Buffer.from('ab'), Uint8Array.of(1), undefined],
}

/** JSON would hide a lost type. */
const isWhole = (value: unknown): boolean => isDeepStrictEqual(value, typed)

/** A saga in tables that waits for a signal, and one in a directory whose second step never returns. */
async function enginesOf(version: Version, directory: string) {
  const { Saga, Sagas } = await version.load<Tx>('@lockstep/tx')
  const { openSagaStore } = await version.load<TxNode>('@lockstep/tx/node')
  const { SqlSagas } = await version.load<SqlSagas>('@lockstep/tx/sql-sagas')
  const reached = Promise.withResolvers<void>()
  const begun = Saga.named<typeof typed>('order').step('reserve', { run: ({ input }) => input })
  const waiting = begun.waitFor('payment').step('ship', { run: ({ input }) => input })
  const cutOff = begun.step('pay', { run: () => (reached.resolve(), new Promise(() => {})) })
  const database = join(directory, 'shop.db')
  const tables = await SqlSagas.open({ name: 'shop', sagas: [waiting], database, pollMs: 10 })
  const store = await openSagaStore(join(directory, 'log'))
  const log = new Sagas({ name: 'web', sagas: [cutOff], store })
  return { waiting, cutOff, reached: reached.promise, tables, log }
}

/** The types that sagas store beside the JSON of their inputs and results. */
export const sagaTypes: Format = {
  name: 'saga-types',
  needs: 'packages/tx/src/core/typed-values.ts',
  async write(version, directory) {
    const { waiting, cutOff, reached, tables, log } = await enginesOf(version, directory)
    await using sagas = tables
    await sagas.start(waiting, typed, { id: 'one' })
    await eventually(
      'the wait',
      async () => (await sagas.status('one'))?.state === 'waiting' || undefined,
    )
    leaveOpen(log)
    await Promise.race([log.run(cutOff, typed), reached])
  },
  async read(version, directory) {
    const engines = await enginesOf(version, directory)
    await using tables = engines.tables
    await using log = engines.log
    const unfinished = log.unfinished.map(({ input, results }) =>
      [input, results['reserve']].map(isWhole),
    )
    await tables.signal('one', 'payment')
    const { results } = await tables.result('one')
    return { unfinished, resumed: [results['reserve'], results['ship']].map(isWhole) }
  },
}
