/**
 * Returns whether something that a test needs is on this machine.
 *
 * If it is missing, this prints the reason and the remedy, and the caller should skip its tests. If
 * `LOCKSTEP_REQUIRE` lists it, this throws instead. That variable is comma-separated.
 */
export function isAvailable(
  requirement: string,
  isPresent: boolean,
  remedy: string,
  required: string = process.env['LOCKSTEP_REQUIRE'] ?? '',
): boolean {
  if (isPresent) return true
  if (required.split(',').includes(requirement)) {
    throw new Error(`${requirement} is missing, but LOCKSTEP_REQUIRE names it. ${remedy}`)
  }
  console.warn(`Skipped, because ${requirement} is missing. ${remedy}`)
  return false
}
