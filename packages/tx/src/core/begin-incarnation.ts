import { systemClock } from '@lockstep/process'
import { endsWithin, LockstepError } from '@lockstep/process/async'
import type { CoordinatorOptions } from './coordinator-options.ts'
import type { Remembered } from './decision-log.ts'
import type { Resource, Resources } from './resource.ts'
import { TxError } from './tx-error.ts'
import { endRetriesOn } from './unsaved-decisions.ts'

/**
 * Begins a new incarnation of the log, unless the resources could not complete its transactions. Then this
 * closes the log, so that its directory or lease is free again.
 *
 * @throws {TxError} `invalid-option` or `log-unreadable`.
 */
export async function beginIncarnation(
  { log, clock = systemClock, patienceMs = 5_000 }: CoordinatorOptions<Resources>,
  resources: ReadonlyMap<string, Resource>,
): Promise<Remembered> {
  const refuse = async (error: unknown): Promise<never> => {
    await log.close()
    throw error
  }
  // The checks come first, because `begin` takes the name away from a coordinator that may be healthy.
  const checks = [...resources.values()].flatMap(
    (one) => one.check?.().catch(rethrowIfInvalid) ?? [],
  )
  if (checks.length > 0)
    await endsWithin(Promise.all(checks), { clock, timeoutMs: patienceMs }).catch(refuse)
  endRetriesOn(log)
  const recovered = await log.begin()
  const needed = recovered.decisions.flatMap(({ branches, last }) => branches.concat(last ?? []))
  const missing = needed.find(
    ({ resource, kind = 'xa' }) =>
      !resources.has(resource) || (resources.get(resource)?.kind ?? 'xa') !== kind,
  )
  if (missing === undefined) return recovered
  const text = `a committed transaction waits for the resource '${missing.resource}' of the kind ${missing.kind ?? 'xa'}: add it to the resources`
  return await refuse(new TxError('invalid-option', text))
}

function rethrowIfInvalid(error: unknown): void {
  if (error instanceof LockstepError && error.kind === 'invalid') throw error
}
