/**
 * Independent puts in one entry of the log. They share what an entry costs: a request, a place in a session, and a
 * record on each disk. Unlike the steps of a transaction, each has its own revision, and succeeds or fails alone.
 *
 * Only gateways send this command, so it is not a `StoreOp`.
 */
import {
  type Check,
  count,
  listOf,
  oneOfTypes,
  passes,
  record,
  text,
} from '@lockstep/process/validation'
import type { Format } from '../core/format.ts'
import { storeFormat, type StoreState } from './format.ts'
import type { Revision } from './key-value.ts'
import type { ReadOp, StoreOp, StoreValue } from './operation.ts'
import { storedBytes } from './size.ts'

export interface Put {
  readonly key: string
  readonly value: string
}

export interface PutsCommand {
  readonly type: 'puts'
  readonly puts: readonly Put[]
}

export interface PutsResult {
  readonly type: 'puts'
  /** The revision of each put, or 0 if the store had no space for it. */
  readonly revisions: readonly Revision[]
}

/** What the log of a store may hold. */
export type StoreCommand = StoreOp | PutsCommand
export type CommandResult = StoreValue | PutsResult

/** Older nodes cannot read such an entry. */
export const putsLogVersion = 6
/** The most puts in one entry. */
export const putsMax = 1024
/**
 * What a put counts besides its key and value, which is about its memory in a decoded entry. The limits on entries
 * do not see single puts. So those on bytes must bound how many a node keeps, applies in one step, and replays.
 */
export const putOverheadBytes = 128

const key: Check = (value) => (value === '' ? ' must not be empty' : text(value))
const command = oneOfTypes({ puts: { puts: listOf(record({ key, value: text }), putsMax) } })
const result = oneOfTypes({ puts: { revisions: listOf(count, putsMax) } })

/** The format of nodes and gateways: that of the store's clients, and `puts`. */
export const commandFormat: Format<StoreCommand, CommandResult, StoreState, ReadOp> = {
  ...storeFormat,
  isCommand: (value) => storeFormat.isCommand(value) || passes(command, value),
  isResult: (value) => storeFormat.isResult(value) || passes(result, value),
  queryIn: (op) => (op.type === 'puts' ? undefined : storeFormat.queryIn(op)),
  callsIn: (op) => (op.type === 'puts' ? op.puts.length : 1),
  logVersionFor: ({ type }) => (type === 'puts' ? putsLogVersion : 0),
  commandBytes: (op) => (op.type === 'puts' ? bytesOf(op) : storeFormat.commandBytes(op)),
  resultBytes: (value) =>
    value.type === 'puts' ? 16 + 9 * value.revisions.length : storeFormat.resultBytes(value),
}

function bytesOf({ puts }: PutsCommand): number {
  let bytes = 0
  for (const put of puts) bytes += putOverheadBytes + storedBytes(put.key) + storedBytes(put.value)
  return bytes
}

/** Applies each put as a store applies a single one. */
export function applyPuts(
  store: { readonly revision: Revision; apply(op: StoreOp, id: number): StoreValue },
  { puts }: PutsCommand,
  id: number,
): PutsResult {
  const revisions = puts.map((put) => {
    const { type } = store.apply({ type: 'put', key: put.key, value: put.value }, id)
    return type === 'done' ? store.revision : 0
  })
  return { type: 'puts', revisions }
}
