import { Barrier } from '../saga/barrier.ts'
import type { Fences } from '../tcc/fence.ts'
import type { OutgoingMessage } from './message.ts'

/**
 * Creates a handler that changes its database once for each message, however often the message is delivered.
 * The change commits together with a record of the message. If `handle` throws, neither commits.
 *
 * Consumers with different names can share a database, and each one handles every message.
 */
export function idempotentConsumer<Session>(
  fences: Fences<Session>,
  name: string,
  handle: (session: Session, message: OutgoingMessage) => Promise<unknown>,
): (message: OutgoingMessage) => Promise<void> {
  const barrier = new Barrier(fences)
  return async (message) => {
    await barrier.run(JSON.stringify([name, message.topic, message.id]), async (session) => {
      await handle(session, message)
    })
  }
}
