import { lineOf } from '../file/request-line.ts'
import { tablesOf } from '../proxy/sql/tables.ts'
import { tokenize } from '../proxy/sql/tokens.ts'
import type { RaceDoubt } from '../result.ts'
import type { RunContext } from '../run/run-state.ts'

/** The doubts of a complete search that may never have run the code in question. */
export async function unreachedOf(
  { settings, deployment, profile }: RunContext,
  schedules: number,
): Promise<readonly RaceDoubt[]> {
  const { footprint } = deployment.stores
  const { requests, invariant = '' } = settings
  await footprint.refresh()
  const doubts: RaceDoubt[] = []
  const tables = footprint.definitions.behind(tablesOf(tokenize(invariant, true), 'read').reads)
  const isReached =
    /:after/.test(invariant) || tables.some((name) => footprint.isWritten('mysql', name))
  if (tables.length > 0 && !isReached)
    doubts.push({ code: 'invariant-unreached', detail: tables.join(', ') })
  if (requests.length === 1 && schedules === 1 && !profile.hasWorkers)
    doubts.push({ code: 'nothing-to-order', detail: requests.map(lineOf).join() })
  return doubts
}
