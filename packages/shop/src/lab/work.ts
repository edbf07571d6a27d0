/** The clients: their operations, and how they carry them out. */
import type { Fact, NodeId } from '@lockstep/process'
import {
  consoleWords,
  type Draw,
  type GeneratedWork,
  type Perform,
  plainWord,
  type ScriptedWork,
  spread,
  withResult,
} from '@lockstep/sim'
import * as v from 'valibot'
import type { Audit } from './audit.ts'
import { type Bought, buy, type Click } from './buyer.ts'
import { accountsMax, type ShopConfig, shopConfig } from './config.ts'
import { english } from './english.ts'
import { shortId } from './short-id.ts'
import { auditAndTest } from './test-order.ts'

/** A client operation. A buyer has the number of their account, from 1. */
export type ShopOp = Click | { readonly type: 'audit' }

/** The result of a client operation. */
export type ShopValue = Bought | Audit

/** Validates an untrusted operation. */
export const operationSchema: v.GenericSchema = v.variant('type', [
  v.strictObject({
    type: v.literal('buy'),
    buyer: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(accountsMax)),
    isRepeat: v.optional(v.boolean()),
  }),
  v.strictObject({ type: v.literal('audit') }),
])

export function generateWork(
  work: GeneratedWork,
  _nodes: readonly NodeId[],
  draw: Draw,
  config?: ShopConfig,
): ScriptedWork<ShopOp> {
  return spread(work, draw, ({ index }) =>
    nthClick(index, config ?? { ...shopConfig, accounts: accountsMax }),
  )
}

/** The buyers come in the order of their accounts. With `doubleClickEvery: 3` the clicks are of 1, 1, 2, 3, 4, 4. */
export function nthClick(index: number, { accounts, doubleClickEvery = 0 }: ShopConfig): Click {
  const round = doubleClickEvery + 1
  const repeats = doubleClickEvery === 0 ? 0 : Math.floor((index + doubleClickEvery) / round)
  const isRepeat = doubleClickEvery > 0 && index % round === 1
  return { type: 'buy', buyer: ((index - repeats) % accounts) + 1, ...(isRepeat && { isRepeat }) }
}

export const perform: Perform<ShopConfig, ShopOp, ShopValue> = async (op, seat) => {
  if (op.type === 'buy') return await buy(op, seat)
  const value = await auditAndTest(seat)
  return value === undefined
    ? english.failure('fail', { say: 'never-quiet' })
    : { type: 'ok', value }
}

/** Lines that the console understands. */
export const consoleExamples: readonly string[] = ['buy 1', 'audit']

/**
 * Parses a line such as `buy 7`.
 *
 * @throws {Error} when the line cannot be read, with a sentence that says how to fix it.
 */
export function parseOperation(line: string): ShopOp {
  const [type, ...words] = consoleWords(line).map(plainWord)
  const op = type === 'buy' ? { type, buyer: Number(words.shift()) } : { type }
  if (words.length > 0 || !v.is(operationSchema, op))
    throw english.error({ say: 'usage', n: accountsMax })
  return op as ShopOp
}

/** An operation and its result: 'buyer 7 buys → sold out'. */
export function reportOperation(op: ShopOp, value?: ShopValue): Fact {
  const request =
    op.type === 'buy'
      ? { say: op.isRepeat ? 'op-buy-again' : 'op-buy', buyer: op.buyer }
      : { say: 'op-audit' }
  if (value === undefined) return request
  if (value.type !== 'audited')
    return withResult(request, { say: `result-${value.type}`, order: shortId(value.order) })
  return withResult(request, { say: 'result-audited', n: value.orders.length, left: value.left })
}
