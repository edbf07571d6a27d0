/** Carries out one draw, on rows of its own, and notes what everybody was told. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Transactions } from '@lockstep/framework/transactions'
import { Coordinator, type Resources, TxError } from '../../../src/index.ts'
import type { ServiceSession } from '../../../src/services/index.ts'
import { GlobalTransactionManager } from '../../../src/transaction-manager.ts'
import { MemoryLog, MemoryResource } from '../../memory-resource.ts'
import { type Access, byDriver, type Items } from './accesses.ts'
import type { Draw, Moment, Neighbour } from './draw.ts'
import type { Stage } from './stage.ts'
import { carryOut, type Transaction, type Transfer } from './transfer.ts'

export interface Outcome {
  readonly end: 'committed' | 'rolled-back' | 'unknown'
  readonly error?: unknown
}

const timeoutMs = 20_000
/** How long a transaction stays at one point, so that the other one meets its locks. No check depends on it. */
const overlapMs = 30

const ignored = (): undefined => undefined
const planted = (): Error => new Error('planted')

function outcomeOf(running: Promise<unknown>): Promise<Outcome> {
  return running.then(
    () => ({ end: 'committed' }),
    (error: unknown) => ({ end: mayHaveCommitted(error) ? 'unknown' : 'rolled-back', error }),
  )
}

function mayHaveCommitted(error: unknown): boolean {
  if (error instanceof TxError && error.code === 'outcome-unknown') return true
  return error instanceof Error && mayHaveCommitted(error.cause)
}

let trialCount = 0

export class Trial {
  readonly #number = ++trialCount
  readonly names = [`shop-${this.#number}`, `neighbour-${this.#number}`] as const
  /** The row `inner` belongs to an inner transaction that fails. */
  readonly rows = {
    from: 5 * this.#number,
    to: 5 * this.#number + 1,
    receipt: 5 * this.#number + 2,
    neighbours: 5 * this.#number + 3,
    inner: 5 * this.#number + 4,
  }
  readonly other = new MemoryResource({ before: (request) => this.#onRequest(request) })
  readonly coordinators: Coordinator<Resources>[] = []
  /** The transactions with a heuristic outcome. */
  readonly damaged: string[] = []
  /** Whether the first write has succeeded. */
  hasWritten = false
  /** Whether a failure has come after which the transaction must not commit. */
  isDoomed = false
  /** The error of the work itself, which does not always reach the caller. */
  workError: unknown
  readonly #stage: Stage
  readonly #draw: Draw
  readonly #log = new MemoryLog()
  readonly #abort = new AbortController()
  #work: Promise<unknown> | undefined
  #beginNeighbour: (() => Promise<void>) | undefined
  #saga: Promise<Outcome> | undefined
  #neighbour: Promise<Outcome> | undefined
  #hasFailedPhaseTwo = false

  constructor(stage: Stage, draw: Draw) {
    this.#stage = stage
    this.#draw = draw
  }

  get access(): Access {
    return this.#stage.accesses.get(this.#draw.access) as Access
  }

  /** The neighbour has no outcome if its moment never came. */
  async run(): Promise<{
    own: Outcome
    neighbour: Outcome | undefined
    saga: Outcome | undefined
  }> {
    const { from, to } = this.rows
    await this.#stage.driver.query(`insert into item values (${from}, 0), (${to}, 0)`)
    const coordinator = await this.#openOwn()
    if (this.#draw.failure === 'the log fails')
      this.#log.onSave = () => {
        throw planted()
      }
    const { neighbour } = this.#draw
    this.#beginNeighbour = neighbour && (await this.#openNeighbour(neighbour))
    await this.#letNeighbourBegin('first')
    const own = await outcomeOf(this.#inContext(coordinator))
    await this.#work
    if (this.#draw.failure === 'the log fails') {
      await this.coordinators.shift()?.close()
      await this.#openOwn()
    }
    return { own, neighbour: await this.#neighbour, saga: await this.#saga }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.coordinators.map((coordinator) => coordinator.close()))
  }

  get #callsService(): boolean {
    return this.#draw.context === 'in a service' || this.#draw.context === 'streaming'
  }

  #openOwn(): Promise<Coordinator<Resources>> {
    const { db, stock } = this.#stage
    const resources = { ...(this.#callsService ? { stock } : { db }), other: this.other }
    return this.#open(this.names[0], resources, this.#log)
  }

  async #open(name: string, resources: Resources, log: MemoryLog) {
    const observer = { damaged: (transaction: string) => void this.damaged.push(transaction) }
    const coordinator = await Coordinator.open({
      name,
      resources,
      log,
      observer,
      recoverEveryMs: 100,
    })
    this.coordinators.push(coordinator)
    return coordinator
  }

  async #inContext(coordinator: Coordinator<Resources>): Promise<unknown> {
    const { mode, context } = this.#draw
    const options = { mode, timeoutMs, signal: this.#abort.signal }
    const methods = new Transactions(new GlobalTransactionManager(coordinator, options))
    const method = () => methods.run(() => this.#asCaller(methods.current() as Transaction))
    if (context === 'nested') return await methods.run(method)
    if (context !== 'in a saga')
      return await coordinator.run((one) => this.#asCaller(one as Transaction), options)
    const step = Promise.withResolvers<unknown>()
    this.#stage.script.step = async () => {
      step.resolve(method())
      await step.promise
    }
    const starter = async (): Promise<never> => {
      this.#saga = outcomeOf(this.#stage.runSaga())
      await Promise.race([step.promise, this.#saga.then(({ error }) => step.reject(error))])
      throw planted()
    }
    await methods.run(starter).catch(ignored)
    return await step.promise
  }

  async #asCaller(transaction: Transaction): Promise<void> {
    const { isAlone, failure } = this.#draw
    if (!isAlone) ((await transaction.on('other')) as { write(): void }).write()
    await (this.#callsService ? this.#callService(transaction) : this.#transfer(() => transaction))
    if (failure === 'the caller throws') throw this.#doom()
  }

  async #callService(transaction: Transaction): Promise<void> {
    const { joined, script } = this.#stage
    const transfer = () => this.#transfer(() => joined.current() as Transaction)
    const handle = async (): Promise<string> => {
      const handling = this.#draw.usesMethod ? joined.run(transfer) : transfer()
      await handling.catch((error: unknown) => Promise.reject((this.workError = error)))
      return 'moved'
    }
    async function* stream(): AsyncGenerator<string> {
      yield await handle().catch(() => 'refused')
    }
    script.handler = this.#draw.context === 'streaming' ? stream : handle
    const stock = (await transaction.on('stock')) as ServiceSession
    const text = await (await stock.fetch('/move', { method: 'POST' })).text()
    if (!text.includes('moved')) throw new Error(text)
  }

  #transfer(transaction: () => Transaction): Promise<void> {
    const { mode, context, failure } = this.#draw
    const transfer: Transfer = {
      ...this.rows,
      amount: 1,
      mode,
      access: this.access,
      around: (items, work) =>
        context === 'nested' ? items.transaction((outer) => outer.transaction(work)) : work(items),
      reach: async (moment, items) => {
        this.hasWritten = true
        await this.#reach(moment)
        // The work has no statement at the vote.
        if ((moment === 'between the writes') === (this.#draw.failsAt === 'between the writes'))
          await this.#failStatement(items)
      },
      afterPhaseTwo: () => {
        if (failure !== 'a confirm or a compensation fails once' || this.#hasFailedPhaseTwo) return
        this.#hasFailedPhaseTwo = true
        throw planted()
      },
    }
    const work = carryOut(transfer, transaction)
    this.#work = work.catch((error: unknown) => (this.workError = error))
    return work
  }

  async #failStatement(items: Items): Promise<void> {
    const { failure } = this.#draw
    const duplicate = async () => await items.raw(`insert into item values (${this.rows.from}, 7)`)
    if (failure === 'a statement fails') await duplicate().finally(() => this.#doom())
    if (failure === 'a statement fails and is caught') await duplicate().catch(ignored)
    if (failure === 'an inner transaction fails and is caught' && this.access.items !== undefined) {
      const inner = async (own: Items): Promise<never> => {
        await own.insert(this.rows.inner, 7)
        throw this.#doom()
      }
      await items.transaction(inner).catch(ignored)
    }
  }

  async #onRequest(request: string): Promise<void> {
    if (request !== 'prepare') return
    await this.#reach('at the vote')
    const { failure, mode } = this.#draw
    const needsCompensation =
      failure === 'a confirm or a compensation fails once' && mode === 'saga'
    if (failure === 'another participant votes no' || needsCompensation) throw this.#doom()
  }

  async #reach(moment: Moment): Promise<void> {
    await this.#letNeighbourBegin(moment)
    const { failure, failsAt } = this.#draw
    if (failsAt !== moment) return
    if (failure === 'the caller aborts') this.#abort.abort(this.#doom())
    if (failure === 'the connections break') await this.#stage.disconnect()
  }

  #doom(): Error {
    this.isDoomed = true
    return planted()
  }

  /** The neighbour begins in the async context of the work, so it must not inherit that transaction. */
  async #letNeighbourBegin(moment: Moment | 'first'): Promise<void> {
    if (this.#draw.neighbour?.begins === moment) await this.#beginNeighbour?.()
  }

  /** Returns what begins its transaction. */
  async #openNeighbour({ mode, commits }: Neighbour): Promise<() => Promise<void>> {
    const voting = Promise.withResolvers<void>()
    const other = new MemoryResource({
      before: async (request) => {
        if (request !== 'prepare') return
        voting.resolve()
        await sleep(overlapMs)
        if (!commits) throw planted()
      },
    })
    const transfer: Transfer = {
      ...this.rows,
      receipt: this.rows.neighbours,
      amount: 100,
      mode,
      access: byDriver,
      around: (items, work) => work(items),
      reach: () => Promise.resolve(),
      afterPhaseTwo: ignored,
    }
    const work = async (one: Transaction): Promise<void> => {
      ;((await one.on('other')) as { write(): void }).write()
      await carryOut(transfer, () => one)
    }
    const coordinator = await this.#open(
      this.names[1],
      { db: this.#stage.db, other },
      new MemoryLog(),
    )
    return async () => {
      this.#neighbour = outcomeOf(
        coordinator.run((one) => work(one as Transaction), { mode, timeoutMs }),
      )
      await Promise.race([voting.promise, sleep(overlapMs)])
    }
  }
}
