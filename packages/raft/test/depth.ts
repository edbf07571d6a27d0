/** Whether the searches try far more seeds. */
export const isLong: boolean = process.env['LOCKSTEP_LONG'] === '1'

/** How many runs a property gets: these few, or twenty times as many in a long test. */
export function runsOf(quick: number): number {
  return isLong ? 20 * quick : quick
}
