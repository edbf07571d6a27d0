import type { Delivery } from '../offer.ts'
import type { Command, Connection } from '../proxy/connection.ts'
import type { RaceStep, StatementStep } from '../result.ts'
import type { Actor } from './actor.ts'

/** The steps of one run, as the report shows them. */
export class StepLog {
  readonly #steps: RaceStep[] = []
  readonly #indexes = new Map<Command, number>()
  readonly #waited = new Set<Command>()
  readonly #sentAfter = new Map<Command, number>()
  /** An open transaction is numbered by its first step. */
  readonly #transactions = new Map<Connection, number>()

  get steps(): readonly RaceStep[] {
    return this.#steps
  }

  add(step: RaceStep): void {
    this.#steps.push(step)
  }

  addCommand(actor: Actor, command: Command, fault?: StatementStep['fault']): void {
    const sentAfter = this.#sentAfter.get(command)
    this.#indexes.set(command, this.#steps.length)
    this.add({
      type: 'statement',
      actor: actor.index,
      statement: command.statement,
      reply: { type: 'closed' },
      transaction: this.#transactions.get(command.connection),
      waitedUntil: undefined,
      fault,
      ...(sentAfter !== undefined && { sentAfter }),
    })
  }

  addDelivery(
    worker: Actor,
    { statement, reply = { type: 'ok' } }: Omit<Delivery, 'settled'>,
    keepsCopy: boolean,
  ): void {
    this.add({
      type: 'statement',
      actor: worker.index,
      statement,
      reply,
      transaction: undefined,
      waitedUntil: undefined,
      fault: keepsCopy ? 'redeliver' : undefined,
      isDelivery: true,
    })
  }

  /** Lets a command complete the step of an earlier one. */
  substitute(earlier: Command, command: Command): void {
    const index = this.#indexes.get(earlier)
    if (index !== undefined) this.#indexes.set(command, index)
  }

  markOvertaken(command: Command): void {
    if (!this.#sentAfter.has(command)) this.#sentAfter.set(command, this.#steps.length)
  }

  markWaiting(command: Command): void {
    this.#waited.add(command)
  }

  /** With `isPoll`, the command has found a job's work. */
  complete(command: Command, isPoll: boolean): void {
    const index = this.#indexes.get(command) ?? -1
    const step = this.#steps[index]
    if (step?.type !== 'statement') return
    const { connection, statement } = command
    const isOpen = connection.store === 'mysql' && connection.isInTransaction
    const transaction = step.transaction ?? (isOpen ? index : undefined)
    if (isOpen && statement.kind !== 'commit')
      this.#transactions.set(connection, transaction ?? index)
    else this.#transactions.delete(connection)
    const last = this.#steps.findLastIndex(({ type }) => type !== 'response')
    const waitedUntil = this.#waited.has(command) && last > index ? last : undefined
    const { reply = step.reply } = command
    const poll = isPoll && { poll: { statement, reply, after: index } }
    this.#steps[index] = { ...step, reply, transaction, waitedUntil, ...poll }
  }
}

export function statementsIn(steps: readonly RaceStep[]): readonly StatementStep[] {
  return steps.filter((step) => step.type === 'statement')
}
