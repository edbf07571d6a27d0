/**
 * A branch whose commit is durable in the decision log can never be rolled back. So a statement of AT need not wait
 * until phase two has removed its undo records. A user variable lists such branches for the statement's queries.
 */
const variable = '@lockstep_decided'

/** The IDs that need no escaping in the list, as those of a coordinator. Any other branch keeps its locks. */
const listable = /^[\w./-]+$/

/** The assignment with which each statement of AT begins. */
export function assignDecided(branches: readonly string[]): string {
  return `${variable} = '${branches.filter((id) => listable.test(id)).join()}'`
}

/** A condition that the branch in a column is not listed. Under `EMPTY_STRING_IS_NULL`, an empty list may be null. */
export function isUndecided(column: string): string {
  return `coalesce(find_in_set(${column}, convert(${variable} using ascii) collate ascii_bin), 0) = 0`
}
