/**
 * The versions of the log, and how this one reads the earlier ones.
 *
 * | version | its first entry has | its entries were applied with |
 * |---|---|---|
 * | 1 | members | the settings of each node, and no bound on the work of one command |
 * | 2 | members, `founding` (the cluster ID) | the settings of each node |
 * | 3 | members, `founding`, `limits` | the limits in the log |
 * | 4 | the same, and the limits name the version | the limits in the log, and the machine's newer rules |
 * | 5 | the same | the same, and the store's quota counts bytes instead of characters |
 * | 6 | the same | the same, and the store has `puts`; a follower's `ReadIndex` may confirm its leader |
 *
 * A log moves to a later version with a `limits` entry. Only a machine with newer rules needs version 4 or later.
 */
import type { Milliseconds } from '@lockstep/process'
import { isRecord } from '@lockstep/process/validation'
import type { Command, Entry } from './command.ts'
import type { Format } from './format.ts'
import type { ReplicaLimits } from './limits.ts'
import { type SessionTable, cachedResultOf, tableOf } from './sessions/sessions.ts'
import type { ReplicaState } from './snapshot/snapshot.ts'
import { pairsOf } from './sessions/tree.ts'

/** The version of the log that this node writes. */
export const logVersion = 6

const commands: Readonly<Record<Command['type'], true>> = {
  noop: true,
  configure: true,
  limits: true,
  tick: true,
  open: true,
  operate: true,
}

/** Whether a record on disk is an entry that this version can apply. */
export function isKnownEntry({ type, command }: Entry): boolean {
  return type === 'entry' && Object.hasOwn(commands, command.type)
}

/** The limits that version 1 did not have. Its only state machine was the store. */
const laterLimits = {
  sessionBytesMax: Number.POSITIVE_INFINITY,
  readKeysMax: Number.POSITIVE_INFINITY,
  removedKeysMax: Number.POSITIVE_INFINITY,
  answerBytesMax: Number.POSITIVE_INFINITY,
}

/** The limits under which a node with these settings applied the entries of version 1. */
export function limitsOfVersion1(settings: ReplicaLimits): ReplicaLimits {
  return { ...settings, ...laterLimits }
}

/** The state in a snapshot of version 1. */
interface StateOfVersion1 {
  readonly store: { readonly now: Milliseconds }
  readonly sessions: SessionTable
}

/** The time of the log in a snapshot on disk, whichever version wrote it. */
export function timeOf(state: ReplicaState | StateOfVersion1): Milliseconds {
  return 'store' in state ? state.store.now : state.time
}

/**
 * The state in a snapshot on disk, whichever version wrote it. Version 1 did not measure the results
 * of sessions. A node that applies the same entries today does, and both must reach the same state.
 */
export function currentState(state: ReplicaState | StateOfVersion1, format: Format): ReplicaState {
  if (!('store' in state)) return state
  const sessions = Array.from(pairsOf(state.sessions.uses), ([session, uses]) => {
    const results = uses.results.map(({ seq, value }) =>
      cachedResultOf(seq, value, format.resultBytes(value)),
    )
    return { session, uses: { ...uses, results } }
  })
  return { time: timeOf(state), sessions: tableOf(sessions), machine: state.store }
}

/** Whether a message is a snapshot chunk of version 1, which has other fields. */
export function isChunkOfVersion1(message: unknown): boolean {
  return isRecord(message) && message['type'] === 'InstallSnapshot' && 'items' in message
}
