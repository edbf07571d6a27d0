import { setTimeout as sleep } from 'node:timers/promises'
import type { RequestSettings } from '../file/settings.ts'
import { oneLine } from '../proxy/text.ts'
import { lineOf } from '../file/request-line.ts'
import type { Stores } from '../stores/stores.ts'
import type { ReplicaContext, ServiceReplica } from './service-replica.ts'
import { Session } from './session.ts'

/** How long the output about a failure may trail its response. */
const outputMs = 100
/** MySQL's errors for a statement that does not fit its tables. A handler may hide them behind status 200. */
const schemaMismatch = /^(1048|1054|1064|1136|1146|1364|1366|1406|1452) /

interface SetupContext extends ReplicaContext {
  readonly afterEach: (() => Promise<void>) | undefined
}

/**
 * Sends the first replica its setup requests, so that a wrong one shows before the others start. The process must not
 * get them twice. So if they wrote nothing, `setUp` takes their responses. Otherwise they are undone, and it restarts.
 */
export async function trySetup(
  first: ServiceReplica,
  stores: Stores,
  context: ReplicaContext,
): Promise<void> {
  const { settings, servers, queues, signal } = context
  const lists = [settings.setup, settings.requests[0]?.setup ?? []]
  if (lists.flat().length === 0) return
  const afterEach = async (): Promise<void> => {
    await sleep(outputMs)
    await queues.drain(
      () => true,
      () => first.isComputing() === true,
      settings,
      signal,
    )
    queues.deliverFreely(() => true)
  }
  await afterEach()
  const before = await stores.snapshot()
  const restoreCounters = await servers.mysql.counters.save()
  let session = new Session()
  for (const list of lists) {
    session = await sessionAfter(list, session, first, { ...context, afterEach })
    first.earlySessions.set(list, session)
  }
  const hasMessages = Boolean((await servers.rabbitmq?.contents(() => false))?.size)
  if ((await stores.footprint.takeWrites()) || hasMessages) {
    await first.kill()
    await before.restore(() => false)
    await restoreCounters()
    await first.start()
  }
  // What the other replicas write as they start is initial data too.
  servers.mysql.forgetSnapshots()
}

/** Sends all setup requests, and gives each of the file's requests its session. */
export async function setUp(
  replicas: readonly ServiceReplica[],
  context: SetupContext,
): Promise<void> {
  const { settings, sessions } = context
  const [first] = replicas
  if (first === undefined) return
  for (const replica of replicas) replica.allowRoutingChanges()
  const shared = await sessionAfter(settings.setup, new Session(), first, context)
  const targets = [
    ...settings.requests.map((request, index) => ({
      request,
      replica: replicas[index % replicas.length],
    })),
    ...settings.after.map((request) => ({ request, replica: first })),
  ]
  for (const { request, replica = first } of targets) {
    const session = await sessionAfter(request.setup, shared, replica, context)
    // A missing value shows now, and not in the middle of a schedule.
    session.resolve(request)
    sessions.set(request, session)
  }
}

async function sessionAfter(
  requests: readonly RequestSettings[],
  parent: Session,
  replica: ServiceReplica,
  { settings, signal, observations, afterEach }: SetupContext,
): Promise<Session> {
  const early = replica.earlySessions.get(requests)
  replica.earlySessions.delete(requests)
  if (early !== undefined) return early
  const session = new Session(parent)
  for (const request of requests) {
    const timeout = AbortSignal.timeout(settings.requestTimeoutMs)
    const response = await replica.exchange(request, session, AbortSignal.any([signal, timeout]))
    signal.throwIfAborted()
    const { status, body, evidence } = response
    const got = status === 0 ? 'no response' : `${status} ${oneLine(body, 300)}`
    const hasFailed = status === 0 || status >= 400
    const isRefused =
      settings.isSetupRefusal(body) || schemaMismatch.test(evidence.failed?.error ?? '')
    if (hasFailed || isRefused) await sleep(outputMs)
    if (hasFailed) {
      const output = evidence.output.length > 0 ? evidence.output : replica.output
      throw evidence.errorOf(
        'setup-failed',
        `The setup request ${lineOf(request)} got ${got}`,
        output,
      )
    }
    // The search goes on, since a violation stands even so.
    if (isRefused) observations.refusedSetups.set(request, `${lineOf(request)} → ${got}`)
    session.record(request.name, response)
    await afterEach?.()
  }
  return session
}
