import { withEvidence } from '../evidence/gather.ts'
import type { Settings } from '../file/settings.ts'
import type { RaceOptions } from '../options.ts'
import type { RaceCoverage, RaceResult } from '../result.ts'
import { Harness, type StartedService } from '../run/harness.ts'
import type { Isolation } from '../statement.ts'
import { Search } from './search.ts'

/** How often a search may begin again, after it has learned of a timer, a worker or state in the process. */
const revisionsMax = 8

/** A service to search, and what the caller wants to know if the search is aborted. */
export interface SearchedService extends StartedService {
  /** The server's default level. */
  readonly isolation?: Isolation | undefined
  readonly onAbort?: (coverage: RaceCoverage) => void
}

/** Searches a service that has started, and leaves it running. */
export async function searchService(
  settings: Settings,
  service: SearchedService,
  options: RaceOptions,
): Promise<RaceResult> {
  const harness = new Harness(settings, service)
  if (options.replay !== undefined) harness.hasTimeLimit = false
  options.onProgress?.({ phase: 'calibrating', schedules: 0, queued: 0 })
  await harness.prepare()
  for (let revisions = 0; ; revisions++) {
    const search = new Search(harness, options)
    const result = await search.run().catch((error: unknown) => {
      service.onAbort?.(search.coverage())
      throw error
    })
    if (search.isOutdated && revisions < revisionsMax && !harness.isOutOfTime) continue
    harness.hasTimeLimit = false
    return withEvidence(result, harness, search.serialRuns, service.isolation, options)
  }
}
