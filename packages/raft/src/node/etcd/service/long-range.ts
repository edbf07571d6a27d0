/**
 * A range that does not fit into one answer of the store. It is read in parts of one revision, and its one
 * response is encoded in parts, as fast as the client reads. Meanwhile only references to the keys are held.
 */
import { Semaphore } from '@lockstep/process/async'
import { wholeRange } from '../../../store/client/whole-range.ts'
import type { KeyValue } from '../../../store/key-value.ts'
import type { RangeOp, RangeResult } from '../../../store/operation.ts'
import { heldKvBytes } from '../../../store/size.ts'
import { invalid } from '../wire/status.ts'
import type { Channel } from './channel.ts'
import type { Member } from './member.ts'
import { valueOf } from './outcomes.ts'
import { kvResponseOf, responseOf } from './responses.ts'

/** About how many bytes are encoded at a time. */
const partBytes = 256 * 1024
/** A sort is one step, which must not take as long as an election timeout. */
const sorted = { keysMax: 1_000_000, valueBytesMax: 64 * 1024 * 1024 }
/** Further long ranges of a connection wait. */
const perClientMax = 4
const inFlight = new WeakMap<object, Semaphore>()

/** Sends the response to a long range. */
export async function sendLongRange(member: Member, op: RangeOp, channel: Channel): Promise<void> {
  const semaphore = inFlight.get(channel.client) ?? new Semaphore(perClientMax)
  inFlight.set(channel.client, semaphore)
  await semaphore.run(async () => {
    const { kvs, ...result } = await read(member, op, channel)
    const head = responseOf({ ...result, kvs: [] }, member.header(result.revision))
    await channel.sendInParts({ head, field: 'kvs', parts: () => partsOf(kvs) })
  })
}

async function read(member: Member, op: RangeOp, channel: Channel): Promise<RangeResult> {
  let [keys, bytes] = [0, 0]
  const outcome = await wholeRange(op, async (part) => {
    if (channel.hasEnded) throw invalid('the call has ended')
    const answer = await member.reads.query(part)
    if (op.sort === undefined || answer.type !== 'ok') return answer
    keys += answer.value.kvs.length
    if (op.sort.by === 'value') for (const kv of answer.value.kvs) bytes += heldKvBytes(kv)
    if (keys <= sorted.keysMax && bytes <= sorted.valueBytesMax) return answer
    throw invalid(
      `a sorted range has at most ${sorted.keysMax} keys, and one that is sorted by value at most ${sorted.valueBytesMax} bytes: read it without sorting`,
    )
  })
  return valueOf(outcome)
}

function* partsOf(kvs: readonly KeyValue[]): Generator<readonly object[]> {
  let part: object[] = []
  let bytes = 0
  for (const kv of kvs) {
    part.push(kvResponseOf(kv))
    bytes += heldKvBytes(kv)
    if (bytes < partBytes) continue
    yield part
    part = []
    bytes = 0
  }
  if (part.length > 0) yield part
}
