import type { NodeId } from '@lockstep/process'
import { errorCodes } from '../protocol/message.ts'
import {
  errorReply,
  lastWriteWinsStore,
  linearizableStore,
  type Service,
  sequentialStore,
} from './stores.ts'

/** Factories for Maelstrom's services, by node id. */
export const services: ReadonlyMap<NodeId, (random: () => number) => Service> = new Map([
  ['lin-kv', linearizableStore],
  ['seq-kv', sequentialStore],
  ['lww-kv', lastWriteWinsStore],
  ['lin-tso', timestampOracle],
])

function timestampOracle(): Service {
  let next = 0
  return ({ type }) =>
    type === 'ts'
      ? { type: 'ts_ok', ts: next++ }
      : errorReply(errorCodes.notSupported, 'the type must be ts')
}
