import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { TxError } from '../core/tx-error.ts'
import type { GlobalLockOptions } from '../local/lock-wait.ts'
import { type Database, type SessionIn, transactionsOf } from '../local/transactions-of.ts'
import { Markers } from '../local/markers.ts'
import type { SqlDatabase, Statement } from '../local/port.ts'

/**
 * A database that cannot prepare, such as SQLite. A transaction can have one such resource.
 *
 * 1. All other participants prepare, and the log records them.
 * 2. This database commits its changes together with a marker row. This commit is the decision.
 * 3. The other participants commit.
 *
 * After a crash, recovery looks for the marker. While this database is down, the others keep their locks.
 *
 * Source: the 'last agent' of Samaras, Britton, Citron and Mohan, 'Two-phase commit optimizations and
 * tradeoffs in the commercial environment', 1993.
 */
export class LastResource<Session extends SessionIn<Client>, Client extends Database = never>
  implements Resource<Session>
{
  readonly kind = 'last'
  readonly #database: SqlDatabase<Session>
  readonly #markers: Markers

  constructor(database: SqlDatabase<Session> | Client, options?: GlobalLockOptions) {
    this.#database = transactionsOf<Session>(database, options)
    this.#markers = new Markers(this.#database, 'lockstep_marker')
  }

  /** Creates the table `lockstep_marker` if it does not exist. Call this before the first transaction. */
  create(): Promise<void> {
    return this.#markers.create()
  }

  begin(options: BranchOptions): Promise<Branch<Session>> {
    const { id, timeoutMs } = options
    return new Promise((resolve, reject) => {
      // The local transaction stays open until the coordinator has decided.
      const untilDecided = async (session: Session, run: Statement): Promise<void> => {
        const mayCommit = await new Promise<boolean>((decide) => {
          const end = (decision: boolean): Promise<void> => {
            decide(decision)
            return ended
          }
          resolve(branchOf(session, end))
        })
        if (!mayCommit) throw new TxError('rolled-back', `${id} was rolled back`)
        await this.#markers.open(run, id)
      }
      const ended: Promise<void> = this.#database.transaction(timeoutMs, untilDecided, {
        branch: options,
      })
      ended.catch(reject)
    })
  }

  /** The branches whose marker may still be needed. Recovery finishes them once the log has forgotten them. */
  prepared(prefix: string): Promise<readonly string[]> {
    return this.#markers.search(prefix)
  }

  /** Lets the marker expire. The branch's outcome cannot change any more. */
  finish({ id }: BranchKey): Promise<BranchEnd> {
    return this.#markers.transaction(async (run) => {
      const marker = await this.#markers.fence(run, id)
      if (marker !== 'open') return marker
      await this.#markers.end(run, id, 'committed')
      return 'committed'
    })
  }

  /** A branch that has not committed by now can never commit. */
  async endOf({ id }: BranchKey): Promise<BranchEnd> {
    const marker = await this.#markers.transaction((run) => this.#markers.fence(run, id))
    return marker === 'open' ? 'committed' : marker
  }
}

function branchOf<Session>(
  session: Session,
  end: (mayCommit: boolean) => Promise<void>,
): Branch<Session> {
  return {
    session,
    changes: () => Promise.resolve(''),
    prepare: () => Promise.reject(new TxError('invalid-option', 'a last resource cannot prepare')),
    commit: () => end(true),
    rollback: () => end(false).catch(() => undefined),
  }
}
