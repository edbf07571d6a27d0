/**
 * The messages between a caller and a service. None of them has an address.
 *
 * | message | travels in | answer |
 * |---|---|---|
 * | `Join` | the header `Lockstep-Transaction` of the caller's own request | `Vote`, in the header `Lockstep-Vote` |
 * | `Order` | the body of a POST to the service's order path | `Ended` or `Listed`, in the body |
 */
import type { Milliseconds } from '@lockstep/process'
import * as v from 'valibot'
import type { BranchEnd, Mode } from '../core/resource.ts'
import { parseBranch } from '../core/transaction-id.ts'

export const transactionHeader = 'lockstep-transaction'
export const voteHeader = 'lockstep-vote'

/** The most services in one chain of calls. */
export const hopsMax = 8
/** The most characters of a token in a header. Node accepts 16 KiB for all headers together. */
export const headerLengthMax = 8_000
/** The most characters of an order, or of its answer. */
export const bodyLengthMax = 65_536
/** The most characters of all parts that one transaction has in one service, as JSON. One order holds them. */
export const partsLengthMax = 32_768
/** The most parts in one answer to `list`. */
export const pageMax = 200
/** The most branches in one order, and the most silent resources in one answer. */
export const itemsMax = 64
/** The most characters of a reason. */
export const reasonMax = 200

/** Something that a request has prepared. The evidence of a further service is that service's own parts. */
export type Part = readonly [name: string, evidence: string | readonly Part[]]

/** Asks a service to do the work of a request in a transaction. */
export interface Join {
  readonly tx: string
  readonly mode: Mode
  /** The time that the transaction has left. */
  readonly ms: Milliseconds
  /** 1 for a call of the coordinator's own process. */
  readonly hops: number
  /** Differs from call to call, so that a vote fits only one of them. */
  readonly call: string
}

/** The answer to a `Join`. */
export interface Vote {
  /** What the request has prepared. Work that only read, or failed, has no parts. */
  readonly parts: readonly Part[]
  /** Whether any work of the request failed, and was rolled back. */
  readonly hasFailed: boolean
}

/** The decision on the parts that some votes have named. */
export interface Ending {
  readonly tx: string
  readonly decision: 'commit' | 'rollback'
  readonly parts: readonly Part[]
}

/** What only a coordinator may ask for, directly or through other services. `ms` is the time for the answer. */
export type Order = { readonly ms: Milliseconds } & (
  | { readonly do: 'end'; readonly branches: readonly Ending[] }
  /** Lists the prepared parts whose names come after `after`. `via` are the services that have passed this on. */
  | {
      readonly do: 'list'
      readonly coordinator: string
      readonly after: string
      readonly via: readonly string[]
    }
  /** Rolls back every part of a transaction, named or not. */
  | { readonly do: 'sweep'; readonly tx: string; readonly via: readonly string[] }
)

/** How a branch ended, or why the service cannot say. */
export type End = BranchEnd | { readonly failed: string }

/** The answer to `end` and `sweep`. */
export type Ended = readonly End[]

/** The answer to `list`. */
export interface Listed {
  /** The full names of prepared parts, in the order of their characters. */
  readonly parts: readonly string[]
  /** The resources that did not answer, each with the reason. They may hold more parts. */
  readonly silent: readonly string[]
}

const name = (max: number) => v.pipe(v.string(), v.maxLength(max), v.regex(/^[\w.-]+$/))
const upTo = <Item>(item: v.GenericSchema<Item>, max: number) =>
  v.pipe(v.array(item), v.maxLength(max))
const text = (max: number) => v.pipe(v.string(), v.maxLength(max))
const tx = v.pipe(
  text(64),
  v.check((one) => parseBranch(`${one}/`) !== undefined),
)
const ms = v.pipe(v.number(), v.minValue(0), v.finite())
const via = upTo(name(64), hopsMax)

function partsOf(depth: number): v.GenericSchema<readonly Part[]> {
  const evidence = depth === 1 ? v.string() : v.union([v.string(), partsOf(depth - 1)])
  return v.array(v.strictTuple([name(64), evidence]))
}

export const partsSchema: v.GenericSchema<readonly Part[]> = partsOf(hopsMax)

export const voteSchema: v.GenericSchema<Vote> = v.strictObject({
  parts: partsSchema,
  hasFailed: v.boolean(),
})

export const joinSchema: v.GenericSchema<Join> = v.strictObject({
  tx,
  mode: v.picklist(['xa', 'at', 'tcc', 'saga']),
  ms,
  hops: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(hopsMax)),
  call: name(64),
})

const ending: v.GenericSchema<Ending> = v.strictObject({
  tx,
  decision: v.picklist(['commit', 'rollback']),
  parts: partsSchema,
})

export const orderSchema: v.GenericSchema<Order> = v.variant('do', [
  v.strictObject({ do: v.literal('end'), ms, branches: upTo(ending, itemsMax) }),
  v.strictObject({ do: v.literal('list'), ms, coordinator: name(24), after: text(129), via }),
  v.strictObject({ do: v.literal('sweep'), ms, tx, via }),
])

export const endedSchema: v.GenericSchema<Ended> = v.array(
  v.union([
    v.picklist(['committed', 'rolled-back', 'open', 'unknown']),
    v.strictObject({ failed: text(reasonMax) }),
  ]),
)

export const listedSchema: v.GenericSchema<Listed> = v.strictObject({
  parts: upTo(text(129), pageMax),
  silent: upTo(text(reasonMax), itemsMax),
})
