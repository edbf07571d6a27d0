import { Cancellation, type InterruptibleClock } from '@lockstep/process'
import { backoffMs, type BackoffOptions, Semaphore } from '@lockstep/process/async'
import { jitterOf } from '../core/jitter.ts'
import { TxError } from '../core/tx-error.ts'
import { hasEnded, type SagaRow, type RowUpdate } from './row.ts'
import type { SagaTable } from './saga-table.ts'

/** The engine context of an owned row. */
export interface RowContext {
  readonly table: SagaTable
  readonly clock: InterruptibleClock
  readonly stalled: (error: unknown) => void
}

const backoff: BackoffOptions = { firstMs: 50, longestMs: 5_000 }

/** The row of a saga that this process owns. Its writes are serialized, and retried through a database outage. */
export class OwnedRow {
  /** Aborted when this process must stop running the saga. */
  readonly stopping: Cancellation = new Cancellation()
  readonly #engine: RowContext
  readonly #onInboxChange: (before: SagaRow) => void
  readonly #mutex = new Semaphore()
  #row: SagaRow
  /** Whether this process may write no more: the saga has ended, sleeps, or has another owner. */
  #isOver = false

  /** `onInboxChange` is called when the inbox has changed. */
  constructor(row: SagaRow, engine: RowContext, onInboxChange: (before: SagaRow) => void) {
    this.#row = row
    this.#engine = engine
    this.#onInboxChange = onInboxChange
  }

  /** The last state that the database is known to hold. */
  get row(): SagaRow {
    return this.#row
  }

  /**
   * Writes what `update` returns, if anything. It is called again whenever the inbox has changed, so no
   * saga ends or is suspended without having seen a signal or a cancellation. Returns whether something was
   * written.
   *
   * @throws the reason of `stopping`.
   */
  save(update: () => RowUpdate | undefined): Promise<boolean> {
    return this.#mutex.run(async () => {
      for (;;) {
        if (this.#isOver) throw this.stopping.reason
        const wanted = update()
        if (wanted === undefined) return false
        const owner = wanted.state === 'waiting' ? '' : this.#row.owner
        if (await this.#write({ ...this.#row, ...wanted, owner, version: this.#row.version + 1 }))
          return true
      }
    })
  }

  /** Checks for a changed inbox or owner. */
  refresh(): Promise<void> {
    return this.#mutex.run(async () => this.#reconcile(await this.#engine.table.read(this.#row.id)))
  }

  async #write(next: SagaRow): Promise<boolean> {
    const { table, clock, stalled } = this.#engine
    for (let failures = 0; ; failures++) {
      try {
        const found = (await table.save(next)) ? next : await table.read(next.id)
        // An earlier attempt, whose response was lost, may have written it.
        const isWritten =
          found?.run === next.run && found.version === next.version && found.owner === next.owner
        if (isWritten) this.#row = next
        if (isWritten && (hasEnded(next) || next.state === 'waiting'))
          this.#leave(`the saga '${next.id}' is ${next.state}`)
        else this.#reconcile(found)
        return isWritten
      } catch (error) {
        stalled(error)
        await clock
          .sleep(backoffMs(backoff, failures, jitterOf(clock)), { signal: this.stopping })
          .catch(() => {
            // It is unknown whether this version was written, so no other one may follow.
            this.#isOver = true
            throw this.stopping.reason
          })
      }
    }
  }

  #leave(reason: unknown): void {
    this.#isOver = true
    this.stopping.cancel(reason)
  }

  #reconcile(found: SagaRow | undefined): void {
    const before = this.#row
    if (
      found?.run !== before.run ||
      found.owner !== before.owner ||
      found.version !== before.version
    ) {
      // A failover to a replica that lagged can also lose a version. The saga is then claimed again.
      this.#leave(
        new TxError('taken-over', `another process has taken over the saga '${before.id}'`),
      )
    } else if (found.pokes !== before.pokes) {
      this.#row = found
      this.#onInboxChange(before)
    }
  }
}
