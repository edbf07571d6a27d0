import type { NodeId } from '@lockstep/process'
import type { ClientResult } from '../messages.ts'

/** Why a command was not carried out. */
export type FailureCode =
  /** No node took the command: there is no leader, or it cannot be reached. */
  | 'not-leader'
  /**
   * The leader did not take the command: it transfers leadership, or the client has the answer
   * already.
   */
  | 'dropped'
  /** The command or question holds something wrong or unknown. No node was asked for it, or took it. */
  | 'malformed'
  /** The command is larger than the log allows. */
  | 'too-large'
  /** The leader has too many open requests. */
  | 'overloaded'
  /** No answer to a question came in time. */
  | 'timeout'
  | Obstacle['code']

/** Why nobody knows whether a command was carried out. */
export type UnknownCode = 'timeout' | 'session-expired' | Obstacle['code']

/** Why a client stopped asking before its time was over. */
export interface Obstacle {
  /** A signal was aborted, the port was closed, or all nodes refuse the connection. */
  readonly code: 'aborted' | 'closed' | 'refused'
  readonly text: string
}

/** How a command or a question ended. `Code` says why it failed. */
export type Outcome<Value = unknown, Code extends string = FailureCode> =
  | { readonly type: 'ok'; readonly value: Value }
  /** The command had no effect and will have none, if the links do not double messages. */
  | {
      readonly type: 'failed'
      readonly code: Code
      /** What happened, and how to correct it. */
      readonly text: string
      /** The leader, as far as the last node knows that was asked. */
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

/** The result of asking the cluster. */
export interface Answer {
  /** The answer of the last node that was asked; `undefined` if it did not answer. */
  readonly result: ClientResult | undefined
  /** Whether a copy of the request may have been proposed, or may still be. */
  readonly maybe: boolean
}

/** The outcome of a command that may have been applied. */
export function unknownAfter({ result }: Answer): Outcome<never> & { readonly type: 'unknown' } {
  if (result?.type === 'session-expired') {
    const text =
      'the session expired, and an earlier copy of the command may have been applied: read the state before you ask again'
    return { type: 'unknown', code: 'session-expired', text }
  }
  const text =
    'no answer came in time, and the command may have been applied, or may still be: read the state before you ask again, or give it more time'
  return { type: 'unknown', code: 'timeout', text }
}

type Failed = Outcome<never> & { readonly type: 'failed' }

/** The outcome of a command that was not applied. */
export function failureOf({ result, maybe }: Answer): Failed {
  if (result === undefined || result.type === 'not-leader') return unanswered(result?.leader, maybe)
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
    const text = `the leader was transferring leadership to ${result.to}: ask again`
    return { ...failed('dropped', text), leader: result.to }
  }
  if (result.type === 'superseded') {
    return failed(
      'dropped',
      'the client has the answer to this command already: ask again as a new command',
    )
  }
  return unanswered(undefined, maybe)
}

/** The outcome of something that no node would take. `wrong` says what is wrong with it. */
export function malformed(wrong: string): Failed {
  return failed(
    'malformed',
    `${wrong}: correct it, or see that client and nodes are of one version`,
  )
}

/**
 * The outcome when no node answered as leader in time. `leader` is the one that the last node
 * named, `null` if it named none.
 */
function unanswered(leader: NodeId | null | undefined, maybe: boolean): Failed {
  const mend = 'see that a majority of the nodes is up and reachable, and ask again'
  if (leader === undefined && maybe) return failed('timeout', `no answer came in time: ${mend}`)
  if (leader === undefined)
    return failed('not-leader', 'there was no time to ask a node: give it more time')
  const said = `the last node that was asked knew ${leader ?? 'no leader'}`
  const failure = failed('not-leader', `no leader answered in time, and ${said}: ${mend}`)
  return leader === null ? failure : { ...failure, leader }
}

/** The outcome of a call that an obstacle ended. */
export function hindered({ code, text }: Obstacle, maybeApplied: boolean): Failure {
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
