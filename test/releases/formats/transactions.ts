import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Resource } from '@lockstep/tx'
import { eventually, type Format, leaveOpen, type Version } from '../format.ts'

type Tx = typeof import('@lockstep/tx')
type TxNode = typeof import('@lockstep/tx/node')

/** A call that never returns, because the program is cut off in it. */
const cutOff = <Value>(): Promise<Value> => new Promise(() => {})

/** A coordinator over the databases `stock` and `orders`. */
async function coordinatorOf(version: Version, directory: string, of: (name: string) => Resource) {
  const { Coordinator } = await version.load<Tx>('@lockstep/tx')
  const { openFileLog } = await version.load<TxNode>('@lockstep/tx/node')
  const resources = { stock: of('stock'), orders: of('orders') }
  return Coordinator.open({
    name: 'web',
    resources,
    log: await openFileLog(join(directory, 'log')),
  })
}

/** The log of a coordinator that decided to commit, and ended before any branch had. */
export const decisions: Format = {
  name: 'decisions',
  needs: 'packages/tx',
  async write(version, directory) {
    const branches: Record<string, string> = {}
    let isDecided: true | undefined
    const commit = <Value>(): Promise<Value> => {
      isDecided = true
      return cutOff()
    }
    const coordinator = await coordinatorOf(version, directory, (name) => ({
      begin: async ({ id }) => ({
        session: undefined,
        changes: async () => `changes in ${name}`,
        prepare: async () => void (branches[name] = id),
        commit,
        rollback: cutOff,
      }),
      prepared: async () => [],
      finish: commit,
      endOf: async () => 'open',
    }))
    leaveOpen(coordinator)
    const run = coordinator.run(async (transaction) => {
      await transaction.on('stock')
      await transaction.on('orders')
    })
    await Promise.race([run, eventually('the decision', () => isDecided)])
    await writeFile(join(directory, 'prepared.json'), JSON.stringify(branches))
  },
  async read(version, directory) {
    const text = await readFile(join(directory, 'prepared.json'), 'utf8')
    const open = new Map(Object.entries(JSON.parse(text) as Record<string, string>))
    const finished: Record<string, unknown> = {}
    const coordinator = await coordinatorOf(version, directory, (name) => ({
      begin: cutOff,
      prepared: async (prefix) =>
        [open.get(name) ?? []].flat().filter((id) => id.startsWith(prefix)),
      finish: async (branch, decision) => {
        finished[name] = { branch, decision }
        open.delete(name)
        return decision === 'commit' ? 'committed' : 'rolled-back'
      },
      endOf: async () => (open.has(name) ? 'open' : 'committed'),
    }))
    try {
      await eventually('the recovery', () => open.size === 0 || undefined)
    } finally {
      await coordinator.close()
    }
    return finished
  },
}

/** What the steps of a saga were asked to do, by the saga's input. */
type Calls = Record<
  string,
  { readonly call: string; readonly key: string; readonly results: object }[]
>

/** Sagas of two steps. The payment of the order `declined` fails. `wait` comes before a saga's last call. */
async function shopOf(version: Version, directory: string, wait: () => Promise<void>) {
  const { Saga, Sagas } = await version.load<Tx>('@lockstep/tx')
  const { openSagaStore } = await version.load<TxNode>('@lockstep/tx/node')
  const calls: Calls = {}
  const note = (call: string, of: { input: string; key: string; results: object }): void =>
    void (calls[of.input] ??= []).push({ call, key: of.key, results: of.results })
  const order = Saga.named<string>('order')
    .step('reserve', {
      run: async (call) => (note('reserve', call), { shelf: '货架 7' }),
      undo: (call) => (note('release', call), wait()),
    })
    .step('pay', {
      async run(call) {
        note('pay', call)
        if (call.input === 'declined') throw new Error('the card is declined')
        await wait()
      },
    })
  const engine = new Sagas({ name: 'web', sagas: [order], store: await openSagaStore(directory) })
  return { engine, order, calls }
}

/** The store of two sagas that were cut off: one in a step, and one in its compensation. */
export const sagas: Format = {
  name: 'sagas',
  needs: 'packages/tx',
  async write(version, directory) {
    let waiting = 0
    const { engine, order } = await shopOf(version, directory, () => (waiting++, cutOff()))
    leaveOpen(engine)
    const runs = ['paid', 'declined'].map((input) => engine.run(order, input))
    await Promise.race([...runs, eventually('both sagas', () => waiting === 2 || undefined)])
  },
  async read(version, directory) {
    const { engine, calls } = await shopOf(version, directory, async () => {})
    const unfinished = structuredClone(engine.unfinished)
    try {
      await eventually('the ends of the sagas', () => engine.unfinished.length === 0 || undefined)
    } finally {
      await engine.close()
    }
    return { unfinished, calls }
  },
}
