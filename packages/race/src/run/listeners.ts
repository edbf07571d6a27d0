/** A consumer of RabbitMQ may be gone for a moment, since Spring replaces it after a failure. One that stays away has stopped. */
import type { Listener } from '../stores/rabbitmq/listeners.ts'
import type { Actor } from './actor.ts'
import type { RunContext, RunState } from './run-state.ts'
import { Wakeup } from './wakeup.ts'

/** Those that are gone from the running replicas, without waiting for them. */
export function missingListeners({ deployment, settings }: RunContext): readonly Listener[] {
  return (deployment.queues.broker?.stoppedListeners ?? []).filter(
    ({ queue, replica }) => deployment.replicas[replica]?.isRunning && !settings.ignore(queue),
  )
}

/** The consumers of Redis that have got a message, and have not asked for the next. */
export function absentConsumers({ deployment, settings }: RunContext): readonly Listener[] {
  return (deployment.queues.redis?.absent ?? []).filter(({ queue }) => !settings.ignore(queue))
}

/**
 * Called when a run is over, or has made no progress for `requestTimeoutMs`. A consumer of Redis has stopped if it
 * stays absent without waiting for a server. One that does so in a serial run too may only be slow.
 */
export async function stoppedConsumer(
  { context, actors, isSerial, wakeup, progressAt }: RunState,
  isServing: (replica: number) => boolean,
): Promise<Listener | undefined> {
  const { deployment, settings } = context
  const absent = (): readonly Listener[] =>
    isSerial ? [] : absentConsumers(context).filter(({ replica }) => isServing(replica))
  const leftMs = progressAt + settings.requestTimeoutMs - context.clock.elapsed()
  await wakeup.until(() => absent().length === 0, leftMs)
  return absent().find(({ replica: index }) => {
    const replica = deployment.replicas[index]
    return (
      replica?.connections.every(({ isInTransaction }) => !isInTransaction) &&
      !actors.some((one) => one.replica === replica && mayBeWaiting(one))
    )
  })
}

/** After a script, a worker may wait for a message that a lock is free, as with Redisson. */
function mayBeWaiting({ role, state, open, last }: Actor): boolean {
  const isAfterScript = last?.statement.text.startsWith('EVAL') === true
  return role === 'worker' && state === 'active' && (open.length > 0 || isAfterScript)
}

/** Waits for the missing listeners of some replicas, and resolves with those that have not returned in time. */
export async function stoppedListeners(
  context: RunContext,
  counts: (replica: number) => boolean = () => true,
): Promise<readonly Listener[]> {
  const missing = (): readonly Listener[] =>
    missingListeners(context).filter(({ replica }) => counts(replica))
  await new Wakeup(context).until(() => missing().length === 0, context.settings.requestTimeoutMs)
  return missing()
}
