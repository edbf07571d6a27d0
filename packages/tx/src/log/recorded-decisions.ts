import { entriesOf } from '@lockstep/process/internal'
import type { Decision, DecisionLog, Remembered } from '../core/decision-log.ts'
import { type LogRecord, type LogSnapshot, readRecord, readSnapshot } from './log-record.ts'

/** A durable, ordered record store. Only one process can have it open. */
export interface RecordStore<One = LogRecord, All = LogSnapshot> {
  /** The recovered records, in order. */
  readonly saved: { readonly snapshot: unknown; readonly entries: readonly unknown[] }
  /** Generates a unique name for a new incarnation. */
  newLife(): string
  /** Resolves once the record, and everything before it, is durable. */
  append(record: One): Promise<void>
  /** Replaces everything that was appended so far. Nothing waits for it. */
  compact(snapshot: All): void
  close(): Promise<void>
}

/** The number of earlier incarnations whose prepared branches recovery can still resolve. */
const incarnationsMax = 1_000
/** A snapshot replaces the log after this many records. */
const compactAfter = 10_000

/** A decision log on an append-only record store. */
export class RecordedDecisions implements DecisionLog {
  readonly #store: RecordStore
  readonly #decisions = new Map<string, Decision>()
  readonly #removed: string[] = []
  #incarnations: readonly string[] = []
  /** The number of records since the last snapshot. */
  #records = 0
  /** The store's first error. A record behind a lost or torn one might never be read, so none is written. */
  #failure: { readonly error: unknown } | undefined

  constructor(store: RecordStore) {
    this.#store = store
  }

  get isBroken(): boolean {
    return this.#failure !== undefined
  }

  async begin(): Promise<Remembered> {
    const { lives, decisions } = readSnapshot(this.#store.saved.snapshot)
    this.#incarnations = lives
    for (const decision of decisions) this.#decisions.set(decision.transaction, decision)
    for (const entry of entriesOf(this.#store.saved)) this.#apply(readRecord(entry))
    const recovered = { lives: this.#incarnations, decisions: [...this.#decisions.values()] }
    const incarnation = this.#store.newLife()
    await this.#write({ type: 'life', life: incarnation })
    return { ...recovered, life: incarnation }
  }

  save(decision: Decision): Promise<void> {
    this.flush()
    return this.#write({ type: 'decision', decision })
  }

  /** A removal waits for the next decision, and shares its sync. */
  remove(transaction: string): void {
    this.#removed.push(transaction)
  }

  flush(): void {
    // A lost removal only makes recovery recheck finished participants.
    for (const transaction of this.#removed.splice(0))
      this.#write({ type: 'removed', transaction }).catch(() => undefined)
  }

  close(): Promise<void> {
    this.flush()
    return this.#store.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #write(record: LogRecord): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure.error
    this.#apply(record)
    try {
      const written = this.#store.append(record)
      if (this.#records >= Math.max(compactAfter, 2 * this.#decisions.size)) {
        this.#records = 0
        this.#store.compact({ lives: this.#incarnations, decisions: [...this.#decisions.values()] })
      }
      await written
    } catch (error) {
      this.#failure ??= { error }
      throw error
    }
  }

  #apply(record: LogRecord): void {
    this.#records++
    if (record.type === 'life')
      this.#incarnations = [...this.#incarnations, record.life].slice(-incarnationsMax)
    else if (record.type === 'removed') this.#decisions.delete(record.transaction)
    else this.#decisions.set(record.decision.transaction, record.decision)
  }
}
