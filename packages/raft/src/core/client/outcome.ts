import type { NodeId } from '@lockstep/process'
import type { ClientResult } from '../messages.ts'

/** Why a command was not executed. */
export type FailureCode =
  /** No node accepted the command: there is no leader, or it cannot be reached. */
  | 'not-leader'
  /** The leader dropped the command: it is transferring leadership, or the client already has the result. */
  | 'dropped'
  /** The command or query is invalid. It was either not sent or not accepted. */
  | 'malformed'
  /** The command is larger than the log allows. */
  | 'too-large'
  /** The leader has too many pending requests. */
  | 'overloaded'
  /** A query timed out. */
  | 'timeout'
  | StopReason['code']

/** Why a command's outcome is indeterminate. */
export type UnknownCode = 'timeout' | 'session-expired' | StopReason['code']

/** Why a client stopped retrying before its deadline. */
export interface StopReason {
  /** A signal was aborted, the port was closed, or all nodes refuse the connection. */
  readonly code: 'aborted' | 'closed' | 'refused'
  readonly text: string
}

/** The outcome of a command or query. `Code` says why it failed. */
export type Outcome<Value = unknown, Code extends string = FailureCode> =
  | { readonly type: 'ok'; readonly value: Value }
  /** The command had no effect and will have none, provided that the network does not duplicate messages. */
  | {
      readonly type: 'failed'
      readonly code: Code
      /** What happened, and how to correct it. */
      readonly text: string
      /** The leader hint from the last node contacted. */
      readonly leader?: NodeId
      /** The numbers that `text` names: a size and its limit, or the readable revisions. */
      readonly limits?: Readonly<Partial<Record<'bytes' | 'max' | 'from' | 'to', number>>>
    }
  /** The command may have had an effect, or may still have one. */
  | {
      readonly type: 'unknown'
      readonly code: UnknownCode
      readonly text: string
    }

/** An outcome without a value. */
export type Failure<Code extends string = FailureCode> = Exclude<
  Outcome<never, Code>,
  { readonly type: 'ok' }
>

/** The result of a request after all its attempts. */
export interface CallResult {
  /** The response of the last node contacted; `undefined` if there was none. */
  readonly result: ClientResult | undefined
  /** Whether a copy of the request may have been proposed, or may still be. */
  readonly maybeProposed: boolean
}

/** The outcome of a command that may have been applied. */
export function unknownAfter({
  result,
}: CallResult): Outcome<never> & { readonly type: 'unknown' } {
  if (result?.type === 'session-expired') {
    const text =
      'the session expired, and an earlier copy of the command may have been applied: read the state before you retry'
    return { type: 'unknown', code: 'session-expired', text }
  }
  const text =
    'no answer came in time, and the command may have been applied, or may still be: read the state before you retry, or give it more time'
  return { type: 'unknown', code: 'timeout', text }
}

type Failed = Outcome<never> & { readonly type: 'failed' }

/** The outcome of a command that was not applied. */
export function failureOf({ result, maybeProposed }: CallResult): Failed {
  if (result === undefined || result.type === 'not-leader')
    return noLeaderFailure(result?.leader, maybeProposed)
  if (result.type === 'overloaded') {
    return failed(
      'overloaded',
      'the leader has too many open requests: retry later, or keep fewer commands in flight',
    )
  }
  if (result.type === 'too-large') {
    const { bytes, bytesMax } = result
    const text = `the command has ${bytes} bytes and the log takes at most ${bytesMax}: split it, or raise entryBytesMax on all nodes and clients`
    return { ...failed('too-large', text), limits: { bytes, max: bytesMax } }
  }
  if (result.type === 'malformed') return malformed(result.text)
  if (result.type === 'transferring') {
    const text = `the leader was transferring leadership to ${result.to}: retry`
    return { ...failed('dropped', text), leader: result.to }
  }
  if (result.type === 'superseded') {
    return failed(
      'dropped',
      'the client already has the response to this command: ask again as a new command',
    )
  }
  return noLeaderFailure(undefined, maybeProposed)
}

/** The outcome of an invalid request. */
export function malformed(problem: string): Failed {
  return failed(
    'malformed',
    `${problem}: correct it, or see that client and nodes are of one version`,
  )
}

/** The outcome when no leader responded in time. `leader` is the last node's hint, or `null` if it had none. */
function noLeaderFailure(leader: NodeId | null | undefined, maybeProposed: boolean): Failed {
  const remedy = 'see that a majority of the nodes is up and reachable, and retry'
  if (leader === undefined && maybeProposed)
    return failed('timeout', `no answer came in time: ${remedy}`)
  if (leader === undefined)
    return failed('not-leader', 'there was no time to ask a node: give it more time')
  const hint = `the last node that was asked knew ${leader ?? 'no leader'}`
  const failure = failed('not-leader', `no leader answered in time, and ${hint}: ${remedy}`)
  return leader === null ? failure : { ...failure, leader }
}

/** The outcome of a call that stopped before its deadline. */
export function stoppedBy({ code, text }: StopReason, maybeApplied: boolean): Failure {
  if (!maybeApplied) return failed(code, text)
  return {
    type: 'unknown',
    code,
    text: `the command may have been applied, or may still be: ${text}`,
  }
}

/** The outcome of a call that had no effect. */
export function failed<Code extends string>(
  code: Code,
  text: string,
): Failure<Code> & { readonly type: 'failed' } {
  return { type: 'failed', code, text: `nothing was done: ${text}` }
}
