import { unreachable } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import * as v from 'valibot'
import { plain } from '../codec.ts'
import type { AcceptedLink, Handler } from '../links/server.ts'
import type { NodeFault } from '../node-fault.ts'
import type { EventListener, Tracer } from '../tracer.ts'
import {
  type ControlAnswer,
  type ControlRequest,
  ControlRequestSchema,
  type NodeState,
} from './protocol.ts'

/** The functions of a node that a control link may use. */
export interface ControlledNode {
  readonly tracer: Tracer
  look(): NodeState
  backup(): Iterable<unknown> | undefined
  fault(fault: NodeFault): void
  setPeers(peers: Readonly<Record<string, string>>): void
}

/** While more bytes than this wait, the watcher misses events. Gaps in `row` show this. */
const watcherBytesMax = 16 << 20

/** A backup leaves in small answers, so that the node keeps serving meanwhile. */
const backupBytesAtOnce = 256 * 1024

/** Serves one control link. */
export function attend(controlled: ControlledNode, { connection, refuse }: AcceptedLink): Handler {
  const say = (answer: ControlAnswer): void => {
    connection.send(plain.encode(answer))
  }
  const onEvents: EventListener = (events) => {
    if (connection.socket.bufferedAmount > watcherBytesMax) return
    try {
      say({ type: 'events', events })
    } catch {
      // A mark or a message may hold something that is not plain data. Then its whole batch is
      // lost.
    }
  }
  let stopListening: (() => void) | undefined
  const nextParts = backupsOf(controlled)
  const perform = (request: ControlRequest): unknown => {
    switch (request.type) {
      case 'watch':
        stopListening?.()
        stopListening = request.on ? controlled.tracer.listen(onEvents) : undefined
        return undefined
      case 'look':
        return controlled.look()
      case 'backup':
        return nextParts(request.begins)
      case 'fault':
        return controlled.fault(request.fault)
      case 'peers':
        return controlled.setPeers(request.peers)
      default:
        return unreachable(request)
    }
  }
  return {
    onFrame: (frame) => {
      const parsed = v.safeParse(ControlRequestSchema, frame)
      if (!parsed.success) {
        const number = requestNumber(frame)
        const text = v.summarize(parsed.issues)
        if (number === undefined) refuse('malformed', text)
        else say({ type: 'failed', request: number, text })
        return
      }
      const { request } = parsed.output
      try {
        say({ type: 'done', request, value: perform(parsed.output) })
      } catch (error) {
        say({
          type: 'failed',
          request,
          text: messageOf(error),
        })
      }
    },
    onClosed: () => stopListening?.(),
  }
}

/** Hands out the parts of one backup at a time. */
function backupsOf(controlled: ControlledNode): (begins: boolean) => readonly unknown[] {
  let unsent: Iterator<unknown> = [].values()
  return (begins) => {
    if (begins) {
      const parts = controlled.backup()
      if (parts === undefined) throw new Error('its protocol offers no backup')
      unsent = parts[Symbol.iterator]()
    }
    const next: unknown[] = []
    for (let bytes = 0; bytes < backupBytesAtOnce; ) {
      const part = unsent.next()
      if (part.done === true) break
      next.push(part.value)
      bytes += plain.encode(part.value).length
    }
    return next
  }
}

function requestNumber(frame: unknown): number | undefined {
  if (typeof frame !== 'object' || frame === null || !('request' in frame)) return undefined
  return typeof frame.request === 'number' ? frame.request : undefined
}
