import { fitsMessage, slicesForDisk, slicesOf, stateOfSlices } from '@lockstep/process/replication'
import { operationBytesMax, type ZabConfig } from './config.ts'
import type { History, Position } from './history.ts'
import { start } from './history.ts'
import { fits } from './size.ts'
import type { Now, Primary, Restoring, StateMachine } from './state-machine.ts'
import type { MachineState, OutgoingState } from './storage.ts'
import type { Txn } from './txn.ts'

/** An applied transaction and the state machine's result. */
export interface Delivered {
  readonly txn: Txn
  readonly value: unknown
}

/** Wraps a part for JSON, which can omit an `undefined` field but not an array element. */
interface Boxed {
  readonly part?: unknown
}

const boxed = (parts: readonly unknown[]): readonly Boxed[] => parts.map((part) => ({ part }))

/** A snapshot that is arriving. Its parts go to a machine that restores lazily, or are kept. */
export class IncomingState {
  readonly of: Omit<MachineState, 'parts'>
  readonly restoring: Restoring | undefined
  readonly parts: unknown[] = []

  constructor(of: Omit<MachineState, 'parts'>, restoring: Restoring | undefined) {
    this.of = of
    this.restoring = restoring
  }

  add(part: unknown): void {
    if (this.restoring === undefined) this.parts.push(part)
    else this.restoring.add(part)
  }
}

/** One server's copy of the state machine. It only gets transactions that are committed. */
export class Replica {
  readonly #machine: StateMachine
  readonly #config: Pick<ZabConfig, 'operationBytesMax'>
  #applied: Position = start

  constructor(machine: StateMachine, config: Pick<ZabConfig, 'operationBytesMax'>) {
    this.#machine = machine
    this.#config = config
  }

  get machine(): StateMachine {
    return this.#machine
  }

  /** The last transaction whose effect the machine has. */
  get applied(): Position {
    return this.#applied
  }

  /** The approximate size of a snapshot; 0 if the machine does not report it. */
  get bytes(): number {
    return this.#machine.bytes ?? 0
  }

  get state(): MachineState {
    return { at: this.#applied, parts: this.#machine.snapshot() }
  }

  /**
   * The state in parts that each fit into a message. Servers of earlier releases understand it unless
   * `isText` is set.
   *
   * @throws {InvalidOptionError} if the state cannot be represented in JSON.
   */
  get stateToSend(): OutgoingState {
    if (this.#machine.isStrict === true) return this.#strictState
    const { at, parts } = this.state
    if (parts.every(fitsMessage)) return { at, parts }
    return { at, parts: slicesOf(boxed(parts)), isText: true }
  }

  /** The state in a form that the disk gives back unchanged. */
  get stateToStore(): OutgoingState {
    if (this.#machine.isStrict === true) return this.#strictState
    const { at, parts } = this.state
    const slices = slicesForDisk(boxed(parts))
    return slices === undefined ? { at, parts } : { at, parts: slices, isText: true }
  }

  get #strictState(): OutgoingState {
    const parts = this.#machine.snapshotLazily?.() ?? this.#machine.snapshot()
    return { at: this.#applied, parts }
  }

  /**
   * Whether the machine accepts an operation. Both the client's server and the leader check this: an
   * operation that the machine cannot apply would stop every server for ever (ZOOKEEPER-2623).
   */
  isOperation(op: unknown): boolean {
    if (fits(op, this.#config.operationBytesMax)) return this.#machine.isOperation?.(op) !== false
    if (!fits(op, 2 * operationBytesMax) || this.#machine.isOperation?.(op) === false) return false
    // A low limit for the operations of clients must not stop the heartbeats of many sessions.
    if (this.isUrgent(op)) return fits(op, operationBytesMax)
    return this.#machine.mayBeLarge?.(op) === true
  }

  /** Whether an operation of the machine goes ahead of those that wait. */
  isUrgent(op: unknown): boolean {
    return this.#machine.isUrgent?.(op) === true
  }

  /** Whether the machine accepts a query. */
  isQuery(query: unknown): boolean {
    const isPlain = fits(query, this.#config.operationBytesMax)
    return isPlain && this.#machine.isQuery?.(query) !== false
  }

  /** Creates the machine's primary, which turns operations into changes; `undefined` if they need no conversion. */
  lead(now: Now): Primary | undefined {
    return this.#machine.lead?.(now)
  }

  /** Serves a query from the local state. */
  query(query: unknown): unknown {
    return this.#machine.query(query)
  }

  restore({ at, parts, isText }: MachineState): void {
    const own = isText ? (stateOfSlices(parts) as readonly Boxed[]).map(({ part }) => part) : parts
    this.#machine.restore(own)
    this.#applied = at
  }

  /** Starts receiving a leader's snapshot. */
  receive(of: Omit<MachineState, 'parts'>): IncomingState {
    return new IncomingState(of, of.isText ? undefined : this.#machine.restoreLazily?.())
  }

  /** Installs a snapshot whose parts have all arrived. */
  install({ of, parts, restoring }: IncomingState): void {
    if (restoring === undefined) return this.restore({ ...of, parts })
    restoring.finish()
    this.#applied = of.at
  }

  /** Applies every transaction up to an index of the history that was not applied before. */
  deliver(history: History, upTo: number): readonly Delivered[] {
    if (upTo <= this.#applied.index) return []
    const txns = history.after(this.#applied.index, upTo - this.#applied.index)
    const delivered = txns.map((txn) => ({
      txn,
      value: txn.origin === null ? undefined : this.#machine.apply(txn.op, txn.zxid),
    }))
    this.#applied = history.place(upTo)
    return delivered
  }
}
