/**
 * The schedules give a consumer one message at a time, but RabbitMQ sends it as many as its prefetch allows. That makes
 * no difference to a plain listener. One further run for each queue shows whether its consumer is one: the queue's
 * messages pile up, the consumer gets two at once, and its statements are held to see what it does without their replies.
 *
 * | consumer | with statements a and b for each message | the schedules cover it |
 * |---|---|---|
 * | `plain` | a b ack a b ack | always |
 * | `parallel` | a and a at once | unless a message had to wait, since other consumers then stood in for its threads |
 * | `batch` | a b ack ack, or a a b b ack ack, or one ack for both | never |
 */
import type { Delivery } from '../offer.ts'
import type { Command } from '../proxy/connection.ts'
import { oneLine } from '../proxy/text.ts'
import type { RaceStep } from '../result.ts'
import type { Harness } from '../run/harness.ts'
import type { RunContext } from '../run/run-state.ts'
import { statementsIn } from '../run/step-log.ts'
import { Wakeup } from '../run/wakeup.ts'
import type { RacePlan } from '../schedule/plan.ts'
import type { Replica } from '../service/deployment.ts'
import type { Trial } from './trial.ts'

/** What one worker of RabbitMQ did. */
interface Work {
  /** Its queue's name, as a step shows it. */
  readonly name: string
  /** The shapes that it sent, without its answer. */
  readonly shapes: string[]
  acknowledgesFirst: boolean
}

/** How a worker begins when it has its consumer to itself. */
interface Beginning {
  /** The shapes of the workers' first statements. */
  readonly shapes: ReadonlySet<string>
  /** How many statements of these shapes one worker sends, at least and at most. */
  readonly min: number
  readonly max: number
}

/** Finds the consumers that work on several messages at once, and doubts their queues. */
export class PrefetchCheck {
  readonly #harness: Harness
  /** By queue, the first plan in which a consumer could have had two messages. */
  readonly #plans = new Map<string, RacePlan>()
  /** By queue, the distinct sequences of shapes that its workers have sent. */
  readonly #works = new Map<string, Map<string, readonly string[]>>()

  constructor(harness: Harness) {
    this.#harness = harness
  }

  record({ steps, taken }: Pick<Trial, 'steps' | 'taken'>): void {
    const { prefetched, backlogged } = this.#harness.profile
    const all = worksIn(steps)
    // After an early acknowledgement, the broker sends the next message whatever the prefetch is.
    const hasRoom = all.flatMap(({ name, acknowledgesFirst }) => (acknowledgesFirst ? name : []))
    for (const queue of prefetched.union(backlogged).union(new Set(hasRoom))) {
      const works = all.filter(({ name }) => name === oneLine(queue))
      if (works.length === 0) continue
      const known = this.#works.get(queue) ?? new Map<string, readonly string[]>()
      // A fault may cut a worker short.
      if (taken.fault === undefined || known.size === 0)
        for (const { shapes } of works) known.set(shapes.join('\n'), shapes)
      this.#works.set(queue, known)
      const hasTwo = backlogged.has(queue) || works.length > 1
      if (hasTwo && !this.#plans.has(queue)) this.#plans.set(queue, taken.plan)
    }
  }

  async run(): Promise<void> {
    const harness = this.#harness
    for (const [queue, plan] of this.#plans) {
      const works = [...(this.#works.get(queue)?.values() ?? [])]
      if (works.flat().length === 0 || harness.settings.ignore(queue)) continue
      // A timer's copies of a statement would be counted as further workers.
      const own = works.map((work) => work.filter((one) => !harness.profile.background.has(one)))
      if (own.some((work, index) => work.length === 0 && works[index]?.length !== 0)) {
        harness.doubt('prefetched-message', queue)
        continue
      }
      const beginning = beginningOf(own)
      const style = await harness.run({ plan, withheld: queue }, async (run) => {
        const offers = await harness.deployment.queues.offers()
        const consumers = offers.find((one) => one.queue === queue)?.consumers ?? []
        const { replica: index = -1, deliverTwo } =
          consumers.find((one) => run.isServing(one.replica)) ?? {}
        const replica = harness.deployment.replicas[index]
        if (replica === undefined || deliverTwo === undefined) return 'unknown'
        return styleOf(replica, deliverTwo, beginning, harness)
      })
      if (style !== 'plain' && (style !== 'parallel' || harness.profile.backlogged.has(queue)))
        harness.doubt('prefetched-message', queue)
    }
  }
}

function worksIn(steps: readonly RaceStep[]): readonly Work[] {
  const works: Work[] = []
  const byActor = new Map<number, Work>()
  for (const { actor, isDelivery, statement } of statementsIn(steps)) {
    const { message, shape } = statement
    const work = byActor.get(actor)
    if (isDelivery && message?.type === 'deliver') {
      const begun = { name: message.name, shapes: [], acknowledgesFirst: false }
      byActor.set(actor, begun)
      works.push(begun)
    } else if (isDelivery || work === undefined) byActor.delete(actor)
    else if (message === undefined || message.type === 'publish') work.shapes.push(shape)
    else if (message.type === 'ack') work.acknowledgesFirst = work.shapes.length === 0
  }
  return works
}

function beginningOf(works: readonly (readonly string[])[]): Beginning {
  const shapes = new Set(works.flatMap((work) => work.slice(0, 1)))
  const counts = works.map((work) => work.filter((shape) => shapes.has(shape)).length)
  return { shapes, min: Math.min(...counts), max: Math.max(...counts) }
}

/** Gives a consumer two messages, and holds the statements with which a worker begins. All others pass. */
async function styleOf(
  replica: Replica,
  deliverTwo: () => readonly Delivery[],
  { shapes, min, max }: Beginning,
  context: RunContext,
): Promise<'plain' | 'parallel' | 'batch' | 'unknown'> {
  const { settleMs, requestTimeoutMs } = context.settings
  const { listener } = replica
  const wakeup = new Wakeup(context)
  const begun: Command[] = []
  let [allowed, answers, unsettled] = [0, 0, 0]
  replica.listener = {
    onDone: (command) => listener?.onDone(command),
    onEvent: (connection, event) => listener?.onEvent(connection, event),
    onCommand(command) {
      if (deliveries.some(({ connection }) => connection === command.connection)) answers++
      if (!shapes.has(command.statement.shape) || begun.push(command) <= allowed) command.release()
      wakeup.notify()
    },
  }
  const deliveries = deliverTwo()
  for (const { settled } of deliveries) {
    if (settled === undefined) continue
    unsettled++
    void settled.then(() => unsettled--)
  }
  const acknowledges = unsettled > 0
  const allow = (count: number): void => {
    for (const command of begun.slice(allowed, count)) command.release()
    allowed = count
  }
  /** Whether it sends more than is allowed without having answered. An answer takes another socket, so it may come late. */
  const isAhead = async (): Promise<boolean> => {
    const hasAnswered = (): boolean => answers > 0 || unsettled === 0
    await wakeup.until(() => hasAnswered() || begun.length > allowed, requestTimeoutMs)
    return !(await wakeup.until(hasAnswered, settleMs))
  }
  try {
    const isParallel = (await isAhead()) && begun.length > 1
    allow(max)
    const isEarly = !isParallel && (await isAhead())
    allow(Number.POSITIVE_INFINITY)
    if (!(await wakeup.until(() => unsettled === 0, requestTimeoutMs))) {
      await replica.kill()
      return 'unknown'
    }
    const isBatch =
      isEarly ||
      (acknowledges && answers < 2) ||
      !(await wakeup.until(() => begun.length >= 2 * min, requestTimeoutMs))
    // What a consumer does after its answer must not reach the next run.
    await wakeup.sleep(settleMs)
    if (isBatch) return 'batch'
    return isParallel ? 'parallel' : 'plain'
  } finally {
    replica.listener = listener
  }
}
