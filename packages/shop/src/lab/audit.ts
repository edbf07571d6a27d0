import type { Milliseconds, NodeId, Port, Reply } from '@lockstep/process'
import { finalReaderId } from '@lockstep/sim'
import { tableNames } from './database.ts'
import { openingBalance, type ShopConfig } from './design.ts'
import type { Contents, Workload, Write } from './messages.ts'

/** The contents of all three databases at one moment. */
export interface Audit {
  readonly type: 'audited'
  readonly items: number
  /** The items that the stock still offers. */
  readonly left: number
  /** The committed writes of the stock. */
  readonly taken: readonly Write[]
  readonly orders: readonly Pick<Write, 'buyer' | 'order'>[]
  /** What each account has lost, if that is not 0. */
  readonly spent: readonly (readonly [buyer: number, amount: number])[]
  /** What has stayed unfinished: a branch in a database, or an order or the lock in a service. */
  readonly stuck: readonly { readonly at: NodeId; readonly buyer: number | null }[]
}

const attemptMs: Milliseconds = 300
const pauseMs: Milliseconds = 50

/**
 * Reads the shop until two readings are equal and nothing is unfinished. Then nothing happened in between, and they
 * belong to one moment. `undefined` if there is no such moment in time.
 *
 * The final reader waits for as long as the shop changes, since buyers may still be served. What stays unfinished
 * although nothing has changed for longer than all timeouts together is stuck.
 */
export async function audit(
  port: Port,
  nodes: readonly NodeId[],
  config: ShopConfig,
): Promise<Audit | undefined> {
  const isFinal = port.id === finalReaderId
  const { waitMs, timeoutMs, workMs, ttlMs } = config
  const quietMs = waitMs + 2 * timeoutMs + workMs + 5 * ttlMs
  let untilMs = port.elapsed() + quietMs
  let before: string | undefined
  for (;;) {
    const reading = await read(port, nodes, config)
    const isSame = reading !== undefined && reading.version === before
    if (isSame && reading.audit.stuck.length === 0) return reading.audit
    if (reading !== undefined && !isSame) {
      before = reading.version
      if (isFinal) untilMs = port.elapsed() + quietMs
    }
    if (port.elapsed() >= untilMs) return isFinal && isSame ? reading.audit : undefined
    await port.sleep(pauseMs)
  }
}

async function read(
  port: Port,
  nodes: readonly NodeId[],
  config: ShopConfig,
): Promise<{ readonly audit: Audit; readonly version: string } | undefined> {
  const ask = <Response extends Reply>(ids: readonly NodeId[]) =>
    Promise.all(
      ids.map((id) => port.call(id, { type: 'Audit' }, attemptMs) as Promise<Response | undefined>),
    )
  const [tables, services] = await Promise.all([ask<Contents>(tableNames), ask<Workload>(nodes)])
  const [stock, accounts, orders] = tables
  if (!stock || !accounts || !orders || services.includes(undefined)) return undefined
  const stuck = [
    ...tableNames.flatMap((at, index) =>
      (tables[index]?.open ?? []).map(({ buyer }) => ({ at, buyer })),
    ),
    ...nodes.flatMap((at, index) => {
      const { buyers = [], holdsLock = false } = services[index] ?? {}
      return (buyers.length === 0 && holdsLock ? [null] : buyers).map((buyer) => ({ at, buyer }))
    }),
  ]
  const found: Audit = {
    type: 'audited',
    items: config.items,
    left: stock.balances[0] ?? 0,
    taken: stock.committed,
    orders: orders.committed.map(({ buyer, order }) => ({ buyer, order })),
    spent: accounts.balances
      .map((balance, index) => [index + 1, openingBalance(index + 1, config) - balance] as const)
      .filter(([, amount]) => amount !== 0),
    stuck,
  }
  return { audit: found, version: JSON.stringify([found, services.map((one) => one?.version)]) }
}
