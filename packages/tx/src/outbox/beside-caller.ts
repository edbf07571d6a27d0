import { withOverflow } from '@lockstep/drivers/internal'
import type { SqlDatabase } from '../local/port.ts'

/** Runs work that takes a connection of its own, and does not wait for one that its caller holds. */
export function besideCaller<Value>(
  { builtOn }: SqlDatabase<unknown>,
  work: () => Promise<Value>,
): Promise<Value> {
  return builtOn?.isPool === true ? withOverflow(builtOn, work) : work()
}
