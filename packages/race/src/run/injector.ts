import type { Settings } from '../file/settings.ts'
import type { Actor } from './actor.ts'
import type { Gate } from './gate.ts'
import { noResponse } from './replies.ts'
import type { RunState } from './run-state.ts'

/** How a service that begins with empty data starts. */
const wipe = /^(drop (table|database|schema)|truncate|flush(all|db)|delete from \S+$)/i

export function pauseMsOf({ pauseMs }: Settings): number {
  return pauseMs ?? 3_000
}

/** Injects the faults that strike keys and processes, and ends them. */
export class Injector {
  /** The statement with which a restarted replica erased the run's data. */
  wipedBy: string | undefined
  readonly #run: RunState
  /** Keys whose TTL was removed for a debugger. They still expire where the plan says so. */
  readonly #persisted = new Set<string>()

  constructor(run: RunState) {
    this.#run = run
  }

  /** The keys that a long delay would end. */
  async expiring(): Promise<readonly string[]> {
    const { deployment, settings, profile } = this.#run.context
    const keys = await deployment.stores.expiring(settings.expireMs)
    const locksOfJobs = this.#run.actors.flatMap(({ state, job }) =>
      state === 'active' && job ? (profile.background.get(job.statement.shape)?.lock ?? []) : [],
    )
    const isLease = (key: string): boolean =>
      profile.renewed.has(key) && !profile.isUsed(key) && !locksOfJobs.includes(key)
    return [...new Set([...keys, ...this.#persisted])]
      .filter((key) => !settings.keep(key) && !isLease(key))
      .sort()
  }

  /** Whether a key can end that is more than a leftover of `setup`, such as the counter of a login. */
  async canNoticeExpiry(): Promise<boolean> {
    const { settings, profile } = this.#run.context
    const hearsOfKeys = [...profile.subscriptions].some((shape) => shape.includes('__key'))
    return (await this.expiring()).some(
      (key) =>
        !profile.keysOfSetup.has(key) ||
        profile.isUsed(key) ||
        hearsOfKeys ||
        settings.after.length > 0,
    )
  }

  async suspendExpiry(): Promise<void> {
    const keys = await this.expiring()
    for (const key of keys) this.#persisted.add(key)
    await this.#run.context.deployment.stores.persist(keys)
  }

  async expire(actor: Actor, keys: readonly string[]): Promise<void> {
    if (keys.length === 0) return
    this.#run.log.add({ type: 'expire', actor: actor.index, keys })
    await this.#run.context.deployment.stores.expire(keys)
    for (const key of keys) this.#persisted.delete(key)
    this.#wakeAll()
  }

  /** Real time passes while the watchdog is held too, which also ends a lease whose deadline is a value. */
  async pause(actor: Actor, gate: Gate): Promise<void> {
    const { context, log, wakeup } = this.#run
    const ms = pauseMsOf(context.settings)
    gate.switchTo('paused')
    log.add({ type: 'pause', actor: actor.index, ms })
    await wakeup.sleep(ms)
    if (context.settings.pauseMs === undefined) await this.expire(actor, await this.expiring())
    this.#wakeAll()
  }

  /**
   * Without `isReal`, the process lives on, which spares its restart. The servers end its transactions and locks, and see
   * nothing of it until the run has been judged.
   */
  async crash(actor: Actor, gate: Gate, isReal: boolean): Promise<void> {
    this.#run.log.add({ type: 'crash', actor: actor.index })
    gate.switchTo('crashed')
    for (const victim of gate.actors) {
      victim.response ??= noResponse
      victim.end()
    }
    if (isReal) await gate.replica.kill()
    for (const connection of gate.replica.connections) {
      const { isInTransaction, hasSessionLock, queue } = connection
      if (isInTransaction || hasSessionLock || (queue[0]?.isBlocking && queue[0].state === 'sent'))
        connection.cut()
    }
    this.#wakeAll()
  }

  /** The service's own recovery runs in no fixed order. */
  async restart(gate: Gate): Promise<void> {
    const { log, context } = this.#run
    gate.switchTo('open')
    await gate.replica.start()
    log.add({ type: 'restart', actor: context.deployment.replicas.indexOf(gate.replica) })
    this.wipedBy ??= gate.unordered.splice(0).find(({ text }) => wipe.test(text))?.text
    this.#wakeAll()
  }

  #wakeAll(): void {
    this.#run.progressAt = this.#run.context.clock.elapsed()
    for (const { cycles } of this.#run.actors) cycles.invalidate()
  }
}
