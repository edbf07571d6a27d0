import { Cancellation, type InterruptibleClock } from '@lockstep/process'
import { backoffMs, type BackoffOptions, Semaphore } from '@lockstep/process/async'
import { jitterOf } from '../core/jitter.ts'
import { TxError } from '../core/tx-error.ts'
import { hasEnded, type SagaRow, type Standing } from './row.ts'
import type { SagaTable } from './saga-table.ts'

/** What the row of a running saga needs of its engine. */
export interface RowHome {
  readonly table: SagaTable
  readonly clock: InterruptibleClock
  readonly stalled: (error: unknown) => void
}

const backoff: BackoffOptions = { firstMs: 50, longestMs: 5_000 }

/** The row of a saga that this process owns. Its writes take turns, and outlast an outage of the database. */
export class OwnedRow {
  /** Is aborted when this process must leave the saga where it is. */
  readonly stopping: Cancellation = new Cancellation()
  readonly #home: RowHome
  readonly #poked: (before: SagaRow) => void
  readonly #turns = new Semaphore()
  #row: SagaRow
  /** Whether this process may write no more: the saga has ended, sleeps, or has another owner. */
  #isOver = false

  /** `poked` hears that the inbox has changed. */
  constructor(row: SagaRow, home: RowHome, poked: (before: SagaRow) => void) {
    this.#row = row
    this.#home = home
    this.#poked = poked
  }

  /** What the database is known to hold. */
  get row(): SagaRow {
    return this.#row
  }

  /**
   * Writes what `standing` returns, if anything. It is asked again whenever the inbox has changed, so no saga ends
   * or falls asleep without having seen a signal or a cancellation. Returns whether something was written.
   *
   * @throws the reason of `stopping`.
   */
  save(standing: () => Standing | undefined): Promise<boolean> {
    return this.#turns.run(async () => {
      for (;;) {
        if (this.#isOver) throw this.stopping.reason
        const wanted = standing()
        if (wanted === undefined) return false
        const owner = wanted.state === 'waiting' ? '' : this.#row.owner
        if (await this.#write({ ...this.#row, ...wanted, owner, version: this.#row.version + 1 }))
          return true
      }
    })
  }

  /** Looks for a new inbox, or a new owner. */
  refresh(): Promise<void> {
    return this.#turns.run(async () => this.#take(await this.#home.table.read(this.#row.id)))
  }

  async #write(next: SagaRow): Promise<boolean> {
    const { table, clock, stalled } = this.#home
    for (let failures = 0; ; failures++) {
      try {
        const found = (await table.save(next)) ? next : await table.read(next.id)
        // An earlier attempt, whose answer was lost, may have written it.
        const isWritten =
          found?.run === next.run && found.version === next.version && found.owner === next.owner
        if (isWritten) this.#row = next
        if (isWritten && (hasEnded(next) || next.state === 'waiting'))
          this.#leave(`the saga '${next.id}' is ${next.state}`)
        else this.#take(found)
        return isWritten
      } catch (error) {
        stalled(error)
        await clock
          .sleep(backoffMs(backoff, failures, jitterOf(clock)), { signal: this.stopping })
          .catch(() => {
            // Nobody knows whether this version was written, so no other one may follow.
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

  #take(found: SagaRow | undefined): void {
    const before = this.#row
    if (
      found?.run !== before.run ||
      found.owner !== before.owner ||
      found.version !== before.version
    ) {
      // A failover to a replica that lagged can also take back a version. The saga is then taken up anew.
      this.#leave(
        new TxError('taken-over', `another process has taken over the saga '${before.id}'`),
      )
    } else if (found.pokes !== before.pokes) {
      this.#row = found
      this.#poked(before)
    }
  }
}
