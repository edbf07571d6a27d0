import type { Context, Process } from '@lockstep/process'
import { exactEnvelope, type LinePacket, lineOf } from '../protocol/message.ts'
import type { Service } from '../services/stores.ts'
import type { TestState } from './test-state.ts'

/** A service in the simulator. It replies to the `src` of a request, which is a client if a node has forwarded it. */
export function serviceProcess(
  context: Context,
  state: TestState,
  service: Service,
): Process<LinePacket> {
  return {
    start: () => {},
    timeout: () => {},
    receive(_, { line }) {
      const { src, body } = exactEnvelope(line)
      state.usedServices.add(context.id)
      const inReplyTo = body['msg_id']
      const reply = { ...service(body, src), in_reply_to: inReplyTo }
      const packet: LinePacket = {
        type: reply.type,
        line: lineOf(state.nextId(), context.id, src, reply),
        ...(typeof inReplyTo === 'number' && { re: inReplyTo }),
      }
      if (state.servers.has(src)) state.serverMessages++
      context.send(src, packet)
    },
    view: () => ({ role: 'service' }),
  }
}
