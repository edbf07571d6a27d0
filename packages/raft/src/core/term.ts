declare const unit: unique symbol

/**
 * A term, Raft's logical clock (§5.1). It has at most one leader. It is 0 before the first
 * election.
 */
export type Term = number & { readonly [unit]: 'term' }

/** A position in the replicated log. The first entry has index 1; 0 means 'none'. */
export type LogIndex = number & { readonly [unit]: 'index' }

/** The term before the first election, and of index 0. */
export const noTerm: Term = asTerm(0)

/** The index before the first entry. */
export const noIndex: LogIndex = asIndex(0)

/** Brands an integer as a term. */
export function asTerm(value: number): Term {
  return value as Term
}

/** Brands an integer as a log index. */
export function asIndex(value: number): LogIndex {
  return value as LogIndex
}
