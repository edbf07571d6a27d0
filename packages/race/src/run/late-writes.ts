/** A write that comes after its run is over would change the next run's data, and its own run would be judged without it. */
import type { Settings } from '../file/settings.ts'
import type { Statement } from '../statement.ts'
import { isPeriodic, isRenewal } from './periodic.ts'
import type { RunContext } from './run-state.ts'

export function isInInvariant(table: string, { invariant = '' }: Settings): boolean {
  return invariant
    .toLowerCase()
    .split(/[^\p{L}\d_$]+/u)
    .includes(table)
}

/** Whether it writes data that the requests use, or that the invariant names. */
export function writesSharedData(
  { writes }: Statement,
  { profile, settings }: RunContext,
): boolean {
  if (profile.regular.size === 0) return false
  return writes
    .filter((name) => !settings.ignore(name) && !settings.keep(name))
    .some((name) => profile.isUsed(name) || isInInvariant(name, settings))
}

/** Whether it writes data that is compared, and has been an actor's step. As a poller's, it would pass unordered in every later run. */
export function isActorsWrite(statement: Statement, { profile, settings }: RunContext): boolean {
  const { kind, shape, writes } = statement
  if (kind !== 'write' || !profile.wasStep(shape) || profile.background.has(shape)) return false
  const isLeftOut = (name: string): boolean => settings.ignore(name) || settings.keep(name)
  if (writes.length > 0 && writes.every(isLeftOut)) return false
  return !isRenewal(statement) && !isPeriodic(statement, profile)
}

/** Takes a statement that came while no request was in progress. */
export function isLateWrite(statement: Statement, context: RunContext): boolean {
  const { profile } = context
  if (statement.kind !== 'write' || profile.background.has(statement.shape)) return false
  return !isPeriodic(statement, profile) && writesSharedData(statement, context)
}
