import { withOverflow } from '@lockstep/drivers/internal'
import type { SqlDatabase } from '../local/port.ts'

/** Runs work that takes a connection of its own, although its caller may hold the only one of a pool. */
export function besideCaller<Value>(
  { builtOn }: SqlDatabase<unknown>,
  work: () => Promise<Value>,
): Promise<Value> {
  return builtOn?.isPool === true ? withOverflow(builtOn, work) : work()
}
