/** The messages between the server and the worker thread of one live run. */
import type { NodeId } from '@lockstep/process'
import type { LiveSource } from '../session/live-protocol.ts'
import type { LiveVerdictRequest } from '../session/live-verdict-protocol.ts'
import type { FromSession, LabCard, LocalizedMessage } from '../session/protocol.ts'
import type { RunRequest } from '../session/run.ts'

/** An encoded message for pages. */
export type Frame = Uint8Array<ArrayBuffer>

/** The thread's startup data. */
export interface LiveThreadData {
  readonly source: LiveSource
  readonly labFile: string | undefined
}

export type ToLiveThread =
  | {
      readonly type: 'request'
      readonly id: number
      readonly by: NodeId
      readonly request: RunRequest | LiveVerdictRequest
    }
  | { readonly type: 'rename'; readonly guest: NodeId; readonly name: string }
  | { readonly type: 'dismiss'; readonly guest: NodeId }
  | { readonly type: 'end' }

export type FromLiveThread =
  | {
      readonly type: 'opened'
      readonly opened: Extract<FromSession, { readonly type: 'opened' }>
      readonly lab: LabCard
    }
  /** A message for every page. `rows` is the number of its trace rows. */
  | {
      readonly type: 'message'
      readonly kind: FromSession['type']
      readonly frame: Frame
      readonly rows: number
    }
  | { readonly type: 'response'; readonly id: number; readonly frame: Frame }
  /** The run could not start, or has met a bug. The thread stops its cluster, and exits. */
  | { readonly type: 'failed'; readonly reason: LocalizedMessage & { readonly code: string } }
