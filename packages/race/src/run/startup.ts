/** A timer may run too seldom for the idle service to show it, but its first round comes with the start. */
import type { Statement } from '../statement.ts'
import { isSubscription } from './actor.ts'
import { collectionRead, hasTime, isScript } from './backlog.ts'
import { outlineOf } from './replies.ts'
import { type RunContext, sendInTime } from './run-state.ts'

/** Takes the statements that the replicas sent before the first run. */
export async function learnFromStartup(context: RunContext): Promise<void> {
  const { deployment, profile } = context
  const sent = deployment.replicas.flatMap(({ unobserved }) => [...unobserved.values()])
  const ofReady = await shapesOfReady(context)
  for (const { statement, reply } of sent) {
    if (isSubscription(statement)) profile.subscriptions.add(statement.shape)
    // A heartbeat changes a row too, but writes a time.
    const isSeed = reply?.type === 'changed' && reply.count > 0 && !hasTime(statement)
    if (isSeed || ofReady.has(statement.shape)) continue
    profile.ofStartup.add(statement.shape)
    if (isScript(statement)) for (const key of statement.reads) profile.scriptedKeys.set(key, 0)
    if (outlineOf(reply) === 'none' && looksForWork(statement))
      profile.recordBackground(statement, 'poller').idleReply ??= 'none'
  }
}

/** A lookup by id fills a cache instead, unless it asks what is due. */
function looksForWork(statement: Statement): boolean {
  const { store, shape } = statement
  if (store === 'redis') return collectionRead.test(shape)
  const isLookup = /(\b|_)id (= \?|in \()/.test(shape) && !hasTime(statement)
  return /^(select|update|delete) .*\b(where|limit) /.test(shape) && !isLookup
}

/** The request `ready` came together with the timers' first round. So it is sent once more, alone. */
async function shapesOfReady(context: RunContext): Promise<ReadonlySet<string>> {
  const shapes = new Set<string>()
  const [replica] = context.deployment.replicas
  const { ready } = context.settings
  if (replica === undefined || ready === undefined) return shapes
  const { listener } = replica
  replica.listener = {
    onCommand: (command) => command.release(),
    onDone: ({ statement }) => void shapes.add(statement.shape),
    onEvent: () => undefined,
  }
  await sendInTime(replica, ready, context)
  replica.listener = listener
  return shapes
}
