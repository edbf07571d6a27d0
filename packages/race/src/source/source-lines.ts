/**
 * Finds the Java behind the steps of a finding. While a proxy holds a statement, its thread waits in the driver, where
 * a thread dump shows it. Dumps take time, so they have replays of their own, which come after the verdict.
 */
import { isDeepStrictEqual } from 'node:util'
import type { RaceSource } from '../step-evidence.ts'
import type { Command } from '../proxy/connection.ts'
import { RaceError } from '../race-error.ts'
import type { RaceFinding, RaceStep } from '../result.ts'
import type { Actor } from '../run/actor.ts'
import type { Harness } from '../run/harness.ts'
import { outlineOf } from '../run/replies.ts'
import type { Inspector } from '../run/run.ts'
import type { Replica } from '../service/deployment.ts'
import { sourceOf } from './call-site.ts'
import { waitOf } from './driver-wait.ts'
import { Jvm, jvmPidsBelow } from './jvm.ts'
import { Senders } from './senders.ts'
import type { JavaThread } from './thread-dump.ts'

/** A timeout of the service may end during the dumps. The next replay needs fewer of them, and so gets further. */
const replaysMax = 3
/** No dump begins after the earlier ones have taken this long. */
const dumpsMsMax = 60_000

interface Sources {
  /** By the number of each step. */
  readonly sources: ReadonlyMap<number, RaceSource>
  readonly sourceGap: RaceFinding['sourceGap']
}

/** The sources of the steps with these numbers, as far as they are certain. */
export async function sourcesOf(
  { steps, plan, fault }: RaceFinding,
  numbers: readonly number[],
  harness: Harness,
): Promise<Sources> {
  if (harness.deployment.replicas.every(({ pid }) => jvmPidsBelow(pid).length === 0))
    return { sources: new Map(), sourceGap: 'no-jvm' }
  const wanted = new Map<string, number>()
  for (const number of numbers) {
    const step = steps[number - 1]
    if (step?.type === 'statement' && !step.isDelivery && step.statement.store !== 'rabbitmq')
      wanted.set(pathTo(step.actor, step.statement.shape, steps.slice(0, number - 1)), number)
  }
  const { size } = wanted
  if (size === 0) return { sources: new Map(), sourceGap: 'not-sought' }
  const needsRealExpiry = fault === 'pause' && harness.settings.pauseMs !== undefined
  const inspector = new StackInspector(harness, wanted, !needsRealExpiry)
  try {
    for (let count = 0; count < replaysMax && wanted.size > 0; count++) {
      const before = wanted.size
      await harness.run({ plan, inspector }, () => Promise.resolve())
      if (wanted.size === before) break
    }
  } catch (error) {
    // The finding stands, also if the service does not start once more.
    if (!(error instanceof RaceError)) throw error
  }
  const { sources, gap } = inspector
  return { sources, sourceGap: sources.size < size ? gap : undefined }
}

/** Names a statement by its actor's way to it. After other replies, the same SQL may come from another line. */
function pathTo(actor: number, shape: string, earlier: readonly RaceStep[]): string {
  const own = earlier
    .filter((step) => step.type === 'statement')
    .filter((one) => one.actor === actor)
  // The attempts of a spin lock vary in number.
  const way = new Set(own.map(({ statement, reply }) => `${statement.shape} ${outlineOf(reply)}`))
  const occurrence = own.filter(({ statement }) => statement.shape === shape).length
  return [actor, ...way, shape, occurrence].join('\n')
}

class StackInspector implements Inspector {
  readonly sources = new Map<number, RaceSource>()
  /** What explains a missing source best, so far. */
  gap: RaceFinding['sourceGap'] = 'not-reached'
  readonly suspendsExpiry: boolean
  readonly #harness: Harness
  /** The numbers of the steps whose threads are still unknown, by their paths. */
  readonly #wanted: Map<string, number>
  readonly #senders = new Senders()
  readonly #dumped = new WeakSet<Command>()
  /** By the process id of each replica, the JVMs that may be its service. */
  readonly #jvms = new Map<number | undefined, readonly Jvm[]>()
  #dumpsMs = 0

  constructor(harness: Harness, wanted: Map<string, number>, suspendsExpiry: boolean) {
    this.#harness = harness
    this.#wanted = wanted
    this.suspendsExpiry = suspendsExpiry
  }

  async beforeStep(
    { index, replica }: Actor,
    command: Command | undefined,
    steps: readonly RaceStep[],
  ): Promise<void> {
    if (this.#wanted.size === 0) return
    const path = command === undefined ? '' : pathTo(index, command.statement.shape, steps)
    const number = this.#wanted.get(path)
    const { background } = this.#harness.profile
    // A command that stays behind is matched now, before the next one of its process arrives.
    const isNeeded = (one: Command): boolean =>
      one === command
        ? number !== undefined
        : !one.isBlocking && !background.has(one.statement.shape)
    if (openIn(replica).some((one) => isNeeded(one) && !this.#dumped.has(one)))
      await this.#match(replica)
    const thread = command && this.#senders.of(command)
    if (number === undefined) return
    if (thread !== undefined) this.#wanted.delete(path)
    const source = thread && sourceOf(thread.frames)
    if (source !== undefined) this.sources.set(number, source)
    else if (this.gap !== 'no-dump') this.gap = 'no-thread'
  }

  async #match(replica: Replica): Promise<void> {
    const before = openIn(replica)
    let threads = await this.#waitingThreads(replica)
    const hasPoller = [...this.#harness.profile.background.values()].some(
      ({ source, isBlocking }) => source === 'poller' && !isBlocking,
    )
    // A poller may happen to be in the driver, but is hardly there in two dumps.
    if (hasPoller || threads.length > before.length) {
      const again = await this.#waitingThreads(replica)
      threads = threads.filter((one) => again.some((other) => isDeepStrictEqual(one, other)))
    }
    for (const command of before) this.#dumped.add(command)
    // If a driver has timed out meanwhile, its thread may already wait for another command.
    const open = openIn(replica).filter((one) => before.includes(one) || !one.isBlocking)
    this.#senders.match(open, threads)
  }

  async #waitingThreads({ pid }: Replica): Promise<readonly JavaThread[]> {
    const { signal } = this.#harness
    const answering: Jvm[] = []
    for (const jvm of this.#jvms.get(pid) ?? jvmPidsBelow(pid).map((one) => new Jvm(one, signal))) {
      if (this.#dumpsMs > dumpsMsMax) break
      const began = performance.now()
      const waiting = (await jvm.threads())?.filter((thread) => waitOf(thread) !== undefined)
      this.#dumpsMs += performance.now() - began
      if (waiting === undefined) continue
      answering.push(jvm)
      if (waiting.length === 0) continue
      this.#jvms.set(pid, [jvm])
      return waiting
    }
    if (answering.length === 0) this.gap = 'no-dump'
    this.#jvms.set(pid, answering)
    return []
  }
}

/** Redisson's pings and renewals queue behind a held command, and no thread waits for them, or for a broker. */
function openIn({ connections }: Replica): readonly Command[] {
  return connections
    .flatMap(({ store, queue }) => (store === 'rabbitmq' ? [] : queue))
    .filter(({ statement }) => statement.kind !== 'session' && statement.isRenewal !== true)
}
