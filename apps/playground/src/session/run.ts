import { factOf, type NodeId, Refusal, withFact } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import type { Lab } from '@lockstep/sim'
import type { FromSession, ToSession } from './protocol.ts'

/** A request that replaces the run of a session, or has nothing to do with one. */
type Beginning = Extract<
  ToSession,
  {
    readonly type:
      | 'words'
      | 'find'
      | 'search'
      | 'stop-search'
      | 'sweep'
      | 'open'
      | 'trace'
      | 'go-live'
  }
>

/** A request about the present run. */
export type RunRequest = Exclude<ToSession, Beginning>

/** How a run answers the page. */
export type Send = (message: FromSession) => void

/** A run that a person watches, changes and examines. It is simulated, live or traced. */
export interface Run {
  /** Resolves once the request has its answer. Rejects, mostly with a `Refusal`, to refuse it. */
  take(request: RunRequest): Promise<void>
  /** Ends the run, and with it everything that it started. */
  end(): Promise<void>
}

/** What a session tells the live run that it starts. */
export interface LiveStart {
  readonly nodes: number
  readonly settings?: object | undefined
  readonly flaws?: readonly string[] | undefined
  readonly request: number
  readonly send: Send
  /** Tells that the page has left. Then the start is given up. */
  readonly signal: AbortSignal
}

/** Reads an operation as a person typed it, for one of some nodes. Throws a `Refusal`. */
export function parseLine(lab: Lab, line: string, nodes: readonly NodeId[]): unknown {
  try {
    return lab.views.console.parse(line, nodes)
  } catch (error) {
    throw withFact(new Refusal('bad-operation', messageOf(error)), factOf(error))
  }
}
