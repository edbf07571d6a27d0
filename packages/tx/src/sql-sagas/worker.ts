import { Cancellation, type Milliseconds } from '@lockstep/process'
import { captureContext, withoutTransactions, Wakeup } from '@lockstep/process/internal'
import type { Engines } from './engines.ts'
import { Execution, type ExecutionContext } from './execution.ts'
import type { Plan } from './plan.ts'
import { idOf, readRow, type SagaRow } from './row.ts'
import type { WorkerEvents } from './worker-events.ts'

export interface WorkerOptions extends ExecutionContext {
  readonly engines: Engines
  readonly incarnation: string
  readonly plans: ReadonlyMap<string, Plan>
  readonly leaseMs: Milliseconds
  readonly keepMs: Milliseconds
  readonly runningMax: number
  readonly events: WorkerEvents
  /** Is called when a saga has left this process. */
  readonly onReleased: (row: SagaRow) => void
}

/** The maximum number of sagas that one statement looks for. */
const pageMax = 100

/** A saga sees no async context of its starter, just as after a takeover. */
const inFirstContext = captureContext()

function detached(work: () => Promise<void>): Promise<void> {
  return inFirstContext(() => withoutTransactions(work))
}

/** Runs sagas in this process, and claims those that are due or have lost their owner. */
export class Worker {
  readonly closing: Cancellation = new Cancellation()
  readonly #options: WorkerOptions
  readonly #hashes: readonly string[]
  /** A saga is added before this incarnation can own its row, so none is claimed twice. */
  readonly #executions = new Map<string, Execution | 'arriving'>()
  readonly #tasks = new Set<Promise<unknown>>()
  readonly #wakeup: Wakeup
  /** Ends the renewals of the lease, once no step runs any more. */
  readonly #leaving = new Cancellation()
  #renewing: Promise<void> | undefined
  /** Whether sagas may be waiting in the database for a slot. New ones must not overtake them. */
  #hasBacklog = false
  #parked: ReadonlySet<string> = new Set()

  constructor(options: WorkerOptions) {
    this.#options = options
    this.#hashes = options.runningMax < 1 ? [] : [...options.plans.keys()]
    this.#wakeup = new Wakeup(options.clock)
  }

  /** Takes the lease, and starts polling. */
  async start(): Promise<void> {
    const { engines, incarnation, leaseMs, pollMs, clock } = this.#options
    const renew = (): Promise<void> => engines.renew(incarnation, this.#hashes, leaseMs)
    await renew()
    const pause = (ms: Milliseconds, signal: Cancellation) => () => clock.sleep(ms, { signal })
    this.#renewing = this.#repeat(renew, pause(leaseMs / 3, this.#leaving), this.#leaving)
    void this.#track(this.#repeat(() => this.#cleanUp(), pause(leaseMs, this.closing)))
    if (this.#hashes.length === 0) return
    this.pollNow()
    const untilNextPoll = (): Promise<void> => this.#wakeup.sleep(pollMs, this.closing)
    void this.#track(this.#repeat(() => this.#poll(), untilNextPoll))
  }

  /** Triggers a poll immediately. */
  pollNow(): void {
    this.#wakeup.notifyOrLatch()
  }

  runs(id: string): boolean {
    return this.#executions.get(id) instanceof Execution
  }

  /** Whether a new saga may run here immediately. Otherwise it must be stored as waiting, and `queued` be called. */
  canAdmit(id: string): boolean {
    return !this.#hasBacklog && this.#hasCapacityFor(id)
  }

  /** Records that a new saga waits in the database. */
  queued(): void {
    this.#hasBacklog = true
    if (this.#executions.size < this.#options.runningMax) this.pollNow()
  }

  #hasCapacityFor(id: string): boolean {
    const hasCapacity = this.#executions.size + 1 <= this.#options.runningMax
    return hasCapacity && !this.#executions.has(id) && !this.closing.aborted
  }

  /** Runs the saga that `own` acquires for this incarnation, if it returns one. Resolves as soon as that is known. */
  async admit(
    id: string,
    own: () => Promise<SagaRow | undefined>,
    isTakeover = false,
  ): Promise<void> {
    this.#executions.set(id, 'arriving')
    let execution: Execution | undefined
    try {
      const row = await this.#track(own())
      const plan = this.#options.plans.get(row?.plan ?? '')
      if (row && plan && !this.closing.aborted)
        execution = new Execution(
          row,
          plan,
          this.#options,
          () => this.#executions.size >= this.#options.runningMax,
        )
    } finally {
      if (execution === undefined) this.#executions.delete(id)
      else void this.#track(this.#run(id, execution, isTakeover))
    }
  }

  /** Waits for the steps that are running, and gives up the lease so that others take over immediately. */
  async close(reason: unknown): Promise<void> {
    const { engines, incarnation, stalled } = this.#options
    this.closing.cancel(reason)
    for (const one of this.#executions.values())
      if (one !== 'arriving') one.owned.stopping.cancel(reason)
    while (this.#tasks.size > 0) await Promise.allSettled(this.#tasks)
    this.#leaving.cancel(reason)
    await this.#renewing
    await engines.leave(incarnation).catch(stalled)
  }

  async #run(id: string, execution: Execution, isTakeover: boolean): Promise<void> {
    this.#executions.set(id, execution)
    await detached(() => execution.run(isTakeover))
    this.#executions.delete(id)
    if (this.#hasBacklog) this.pollNow()
    this.#options.onReleased(execution.owned.row)
  }

  async #poll(): Promise<void> {
    const { table, clock, runningMax, stalled, incarnation } = this.#options
    const before = new Map(this.#executions)
    for (const one of before.values()) if (one !== 'arriving') one.checkDeadline()
    const owned = await table.owned()
    for (const [id, one] of before)
      if (
        one !== 'arriving' &&
        this.#executions.get(id) === one &&
        owned.get(id) !== one.owned.row.pokes
      )
        this.#track(one.owned.refresh()).catch(stalled)
    // The response to an insert or a claim of this incarnation was lost.
    const forgotten = [...owned.keys()].filter((id) => !before.has(id))
    for (const id of forgotten)
      await this.#claim(id, async () => {
        const row = await table.read(id)
        return row?.owner === incarnation && ['running', 'compensating'].includes(row.state)
          ? row
          : undefined
      })
    const capacity = Math.min(pageMax, Math.floor(runningMax - this.#executions.size))
    if (capacity <= 0) return
    let claimed = 0
    for (const found of await table.claimable(this.#hashes, clock.wall(), capacity))
      if (
        await this.#claim(
          idOf(String(found['id'])),
          async () => readRow(found),
          found['state'] !== 'waiting',
        )
      )
        claimed++
    this.#hasBacklog = claimed === capacity || this.#executions.size >= runningMax
    if (claimed === capacity) this.pollNow()
  }

  /** One saga that cannot be read or claimed must not hold up the others. */
  async #claim(
    id: string,
    read: () => Promise<SagaRow | undefined>,
    isTakeover = false,
  ): Promise<boolean> {
    if (!this.#hasCapacityFor(id)) return false
    let claimed: SagaRow | undefined
    await this.admit(
      id,
      async () => {
        const row = await read()
        return (claimed = row && (await this.#options.table.claim(row)))
      },
      isTakeover,
    ).catch(this.#options.stalled)
    return claimed !== undefined
  }

  async #cleanUp(): Promise<void> {
    const { table, engines, clock, keepMs, events } = this.#options
    await engines.removeExpired()
    const parking = { isParked: true, plans: await engines.plans() }
    const states = ['running', 'waiting', 'compensating'] as const
    const ids = (await table.list({ states, parking, after: undefined, limit: pageMax })).map(
      ({ id }) => id,
    )
    for (const id of ids) if (!this.#parked.has(id)) events.parked(id)
    this.#parked = new Set(ids)
    const before = Math.max(0, clock.wall() - keepMs)
    while (!this.closing.aborted && (await table.removeEnded(before)));
  }

  #repeat(
    work: () => Promise<void>,
    pause: () => Promise<void>,
    until = this.closing,
  ): Promise<void> {
    return detached(async () => {
      while (!until.aborted) {
        await pause().catch(() => undefined)
        if (!until.aborted) await this.#options.events.attempt(work)
      }
    })
  }

  #track<Value>(task: Promise<Value>): Promise<Value> {
    this.#tasks.add(task)
    const forget = (): void => void this.#tasks.delete(task)
    task.then(forget, forget)
    return task
  }
}
