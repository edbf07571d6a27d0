import type { OperationCard } from '../../session/protocol.ts'
import { countUpTo } from './changes.ts'

/** One client's operations in the order in which they began, indexed by time so that a frame visits few of them. */
export class ClientOperations {
  readonly all: OperationCard[] = []
  readonly #invokedAt: number[] = []
  /** The latest end among each operation and those before it. */
  readonly #endedAtMax: number[] = []

  add(operation: OperationCard): void {
    const { invokedAt, endedAt = Number.POSITIVE_INFINITY } = operation
    this.all.push(operation)
    this.#invokedAt.push(invokedAt)
    this.#endedAtMax.push(Math.max(endedAt, this.#endedAtMax.at(-1) ?? 0))
  }

  /** The last `count` operations that began up to a time. */
  newest(count: number, until: number): readonly OperationCard[] {
    const end = countUpTo(this.#invokedAt, until)
    return this.all.slice(Math.max(0, end - count), end)
  }

  /** The operations that began up to `until`, and had not ended at `from` or at `until`. */
  between(from: number, until: number): readonly OperationCard[] {
    const since = Math.min(from, until)
    return this.all
      .slice(countUpTo(this.#endedAtMax, since), countUpTo(this.#invokedAt, until))
      .filter(({ endedAt }) => endedAt === undefined || endedAt > since)
  }
}
