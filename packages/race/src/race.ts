import { warnOfMisspelling } from '@lockstep/process/internal'
import type { RaceFile } from './file/race-file.ts'
import { settingsOf } from './file/read-settings.ts'
import type { Settings } from './file/settings.ts'
import type { RaceOptions } from './options.ts'
import { realClock } from './processes/real-clock.ts'
import type { RaceCoverage, RaceResult } from './result.ts'
import type { StartedService } from './run/harness.ts'
import { type SearchedService, searchService } from './search/search-service.ts'
import { runBuild } from './service/build.ts'
import { deploy } from './service/deploy.ts'
import type { Deployment } from './service/deployment.ts'
import { resultOfBypass, withObservations } from './search/observed-result.ts'
import { Observations } from './service/observations.ts'

/**
 * Searches for a race in an unchanged service, by ordering its statements to real MySQL and Redis. `file` is the path
 * of a race file, or its contents. It rejects with a `RaceError` if the file is wrong, or the service does not build or start.
 */
export async function race(
  file: string | RaceFile,
  options: RaceOptions = {},
): Promise<RaceResult> {
  warnOfMisspelling(options, ['signal', 'onProgress', 'replays', 'replay', 'breakpoint'])
  const { signal = new AbortController().signal, replays = 5, breakpoint } = options
  if (!Number.isInteger(replays) || replays < 1)
    throw new RangeError('replays must be a whole number from 1')
  if (breakpoint !== undefined && options.replay === undefined)
    throw new RangeError('A breakpoint needs a replay')
  const settings = await settingsOf(file)
  const starting = { phase: 'starting', schedules: 0, queued: 0 } as const
  if (settings.build !== undefined) {
    options.onProgress?.({ ...starting, isBuilding: true })
    await runBuild(settings.build, settings, signal)
  }
  options.onProgress?.(starting)
  const [beganAt, limitFrom] = [realClock.wall(), realClock.elapsed()]
  const observations = new Observations(settings)
  let deployment: Deployment | undefined
  try {
    deployment = await deploy(settings, signal, { observations })
    return await searchDeployment(
      settings,
      { deployment, observations, beganAt, limitFrom },
      options,
    )
  } catch (error) {
    signal.throwIfAborted()
    if (!observations.guard.signal.aborted) throw error
    return resultOfBypass(observations, options.replay !== undefined, undefined)
  } finally {
    await deployment?.close()
  }
}

/** Searches a service that has started, and leaves it running. */
export async function searchDeployment(
  settings: Settings,
  { observations, ...started }: Omit<StartedService, 'signal'> & { observations: Observations },
  options: RaceOptions,
): Promise<RaceResult> {
  const { signal = new AbortController().signal } = options
  const bypass = observations.guard.signal
  let coverage: RaceCoverage | undefined
  try {
    const service: SearchedService = {
      ...started,
      signal: AbortSignal.any([signal, bypass]),
      isolation: observations.isolation?.level,
      onAbort: (reached) => (coverage = reached),
    }
    return withObservations(await searchService(settings, service, options), observations)
  } catch (error) {
    signal.throwIfAborted()
    if (!bypass.aborted) throw error
    return resultOfBypass(observations, options.replay !== undefined, coverage)
  }
}
