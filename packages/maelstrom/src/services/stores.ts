/** Maelstrom's key-value stores. They differ only in the state that a request sees. */
import type { NodeId } from '@lockstep/process'
import { type Json, type JsonObject, jsonText } from '../protocol/json.ts'
import { type Body, errorCodes } from '../protocol/message.ts'

/** Handles one request. */
export type Service = (request: JsonObject, from: NodeId) => Body

/** What a request does to the value of its key. */
interface Effect {
  readonly reply: Body
  /** The new value, if it differs from the old one. */
  readonly written?: Json
}

/** How many changes a read of `seq-kv` can be behind. */
const stalenessMax = 32

export function errorReply(code: number, text: string): Body {
  return { type: 'error', code, text }
}

/** `lin-kv`: every request sees the newest state. */
export function linearizableStore(): Service {
  const values = new Map<string, Json>()
  return (request) => {
    const key = jsonText(request['key'])
    const { reply, written } = effectOf(request, values.get(key))
    if (written !== undefined) values.set(key, written)
    return reply
  }
}

/** `seq-kv`: a request that changes nothing may see any state since its sender's last one. */
export function sequentialStore(random: () => number): Service {
  const values = new Map<string, Json>()
  /** The last changes, with the values that they replaced. The last one made `version`. */
  const changes: { readonly key: string; readonly before: Json | undefined }[] = []
  const seen = new Map<NodeId, number>()
  let version = 0
  return (request, from) => {
    const key = jsonText(request['key'])
    const behindMax = Math.min(changes.length, version - (seen.get(from) ?? 0))
    const behind = Math.floor(random() * (behindMax + 1))
    const undone = changes.slice(changes.length - behind).find((change) => change.key === key)
    const stale = effectOf(request, undone === undefined ? values.get(key) : undone.before)
    if (stale.written === undefined) {
      seen.set(from, version - behind)
      return stale.reply
    }
    const { reply, written } = effectOf(request, values.get(key))
    if (written !== undefined) {
      if (changes.push({ key, before: values.get(key) }) > stalenessMax) changes.shift()
      values.set(key, written)
      version++
    }
    seen.set(from, version)
    return reply
  }
}

/** `lww-kv`: each request goes to one of two replicas, which occasionally adopts the other's later write. */
export function lastWriteWinsStore(random: () => number): Service {
  type Replica = Map<string, { readonly value: Json; readonly time: number }>
  const [first, second]: readonly [Replica, Replica] = [new Map(), new Map()]
  let time = 0
  return (request) => {
    const key = jsonText(request['key'])
    const [own, other] = random() < 0.5 ? [first, second] : [second, first]
    const theirs = other.get(key)
    if (theirs !== undefined && theirs.time > (own.get(key)?.time ?? 0) && random() < 0.5) {
      own.set(key, theirs)
    }
    const { reply } = effectOf(request, own.get(key)?.value)
    // A write of the replica's own value counts too, because it must win over the other replica's.
    const value = { write_ok: request['value'], cas_ok: request['to'] }[reply.type]
    if (value !== undefined) own.set(key, { value, time: ++time })
    return reply
  }
}

/** Applies a request. Programs may omit a null value, and the `from` of a compare-and-set that only creates. */
function effectOf(request: JsonObject, current: Json | undefined): Effect {
  const { type, from, to = null, value = null } = request
  const refused = (code: number, text: string): Effect => ({ reply: errorReply(code, text) })
  if (type !== 'read' && type !== 'write' && type !== 'cas') {
    return refused(errorCodes.notSupported, 'the type must be read, write or cas')
  }
  if (request['key'] === undefined) {
    return refused(errorCodes.malformedRequest, 'the request has no "key"')
  }
  const isCurrent = (other: Json | undefined): boolean =>
    current !== undefined && jsonText(other) === jsonText(current)
  const writing = (reply: string, written: Json): Effect => ({
    reply: { type: reply },
    ...(!isCurrent(written) && { written }),
  })
  if (type === 'write') return writing('write_ok', value)
  if (current === undefined) {
    return type === 'cas' && request['create_if_not_exists'] === true
      ? writing('cas_ok', to)
      : refused(errorCodes.keyDoesNotExist, 'key does not exist')
  }
  if (type === 'read') return { reply: { type: 'read_ok', value: current } }
  if (isCurrent(from)) return writing('cas_ok', to)
  const text = `current value ${jsonText(current)} is not ${jsonText(from)}`
  return refused(errorCodes.preconditionFailed, text)
}
