/** The default budget of a search. It grows with the history, so that length alone never ends in `unknown`. */
export function stepsMaxFor(operations: number): number {
  return 10_000_000 + 1_000 * operations
}
