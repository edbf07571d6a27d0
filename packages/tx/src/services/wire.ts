/**
 * The messages between a caller and a service. None of them has an address.
 *
 * | message | travels in | response |
 * |---|---|---|
 * | `Join` | the header `Lockstep-Transaction` of the caller's own request | `Vote`, in the header `Lockstep-Vote` |
 * | `PhaseTwoRequest` | the body of a POST to the service's `orderPath` | `EndResponse` or `ListResponse`, in the body |
 */
import type { Milliseconds } from '@lockstep/process'
import * as v from 'valibot'
import type { BranchEnd, Mode } from '../core/resource.ts'
import { parseBranch } from '../core/transaction-id.ts'

export const transactionHeader = 'lockstep-transaction'
export const voteHeader = 'lockstep-vote'
/** Explains failed work. It is no part of the vote, because earlier releases refuse a vote with another field. */
export const reasonHeader = 'lockstep-reason'

/** The maximum number of services in one chain of calls. */
export const hopsMax = 8
/** The maximum number of characters of a token in a header. Node accepts 16 KiB for all headers together. */
export const headerLengthMax = 8_000
/** The maximum size in bytes of a phase-two request or its response. */
export const bodyLengthMax = 65_536
/** The maximum size, as JSON in ASCII, of one transaction's branches in one service. They must fit into one request. */
export const branchesLengthMax = 32_768
/** The maximum number of branches in one response to `list`. */
export const pageMax = 200
/** The maximum number of branches in one request, and of unreachable resources in one response. */
export const itemsMax = 64
/** The maximum number of characters of a reason. */
export const reasonMax = 200

/** A branch that a request has prepared. A downstream service's evidence is its own branches. */
export type PreparedBranch = readonly [name: string, evidence: string | readonly PreparedBranch[]]

/** Asks a service to do the work of a request in a transaction. */
export interface Join {
  readonly tx: string
  readonly mode: Mode
  /** The time that the transaction has left. */
  readonly ms: Milliseconds
  /** 1 for a call of the coordinator's own process. */
  readonly hops: number
  /** A nonce, so that a vote matches only one call. */
  readonly call: string
  /** Sent only if the caller enforces it, because services before 0.3.0 refuse the field. */
  readonly isReadOnly?: true
  /** The fencing tokens of the locks that the transaction holds. */
  readonly tokens?: readonly (readonly [resource: string, token: number])[]
}

/** The response to a `Join`. */
export interface Vote {
  /** The branches that the request has prepared. Work that only read, or failed, has no branches. */
  readonly parts: readonly PreparedBranch[]
  /** Whether any work of the request failed, and was rolled back. */
  readonly hasFailed: boolean
}

/** The decision on the branches that some votes have named. */
export interface BranchDecision {
  readonly tx: string
  readonly decision: 'commit' | 'rollback'
  readonly parts: readonly PreparedBranch[]
}

/** A coordinator's phase-two or recovery request, sent directly or through other services. `ms` is its timeout. */
export type PhaseTwoRequest = { readonly ms: Milliseconds } & (
  | { readonly do: 'end'; readonly branches: readonly BranchDecision[] }
  /** Lists the prepared branches whose names come after `after`. `via` are the services that have passed this on. */
  | {
      readonly do: 'list'
      readonly coordinator: string
      readonly after: string
      readonly via: readonly string[]
    }
  /** Rolls back every branch of a transaction, named or not. */
  | { readonly do: 'sweep'; readonly tx: string; readonly via: readonly string[] }
)

/** A branch's outcome, or why the service cannot report it. */
export type EndResult = BranchEnd | { readonly failed: string }

/** The response to `end` and `sweep`. */
export type EndResponse = readonly EndResult[]

/** The response to `list`. */
export interface ListResponse {
  /** The full names of prepared branches, sorted. */
  readonly parts: readonly string[]
  /** The resources that did not respond, each with the reason. They may hold more branches. */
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

function branchesOf(depth: number): v.GenericSchema<readonly PreparedBranch[]> {
  const evidence = depth === 1 ? v.string() : v.union([v.string(), branchesOf(depth - 1)])
  return v.array(v.strictTuple([name(64), evidence]))
}

export const branchesSchema: v.GenericSchema<readonly PreparedBranch[]> = branchesOf(hopsMax)

export const voteSchema: v.GenericSchema<Vote> = v.strictObject({
  parts: branchesSchema,
  hasFailed: v.boolean(),
})

export const joinSchema: v.GenericSchema<Join> = v.strictObject({
  tx,
  mode: v.picklist(['xa', 'at', 'tcc', 'saga']),
  ms,
  hops: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(hopsMax)),
  call: name(64),
  isReadOnly: v.exactOptional(v.literal(true)),
  tokens: v.exactOptional(
    v.array(v.strictTuple([v.string(), v.pipe(v.number(), v.safeInteger())])),
  ),
})

const branchDecision: v.GenericSchema<BranchDecision> = v.strictObject({
  tx,
  decision: v.picklist(['commit', 'rollback']),
  parts: branchesSchema,
})

export const phaseTwoSchema: v.GenericSchema<PhaseTwoRequest> = v.variant('do', [
  v.strictObject({ do: v.literal('end'), ms, branches: upTo(branchDecision, itemsMax) }),
  v.strictObject({ do: v.literal('list'), ms, coordinator: name(24), after: text(129), via }),
  v.strictObject({ do: v.literal('sweep'), ms, tx, via }),
])

export const endResponseSchema: v.GenericSchema<EndResponse> = v.array(
  v.union([
    v.picklist(['committed', 'rolled-back', 'open', 'unknown']),
    v.strictObject({ failed: text(reasonMax) }),
  ]),
)

export const listResponseSchema: v.GenericSchema<ListResponse> = v.strictObject({
  parts: upTo(text(129), pageMax),
  silent: upTo(text(reasonMax), itemsMax),
})
