import { warnOfMisspelling } from '@lockstep/process/internal'
import { withEvidence } from './evidence/gather.ts'
import type { RaceFile } from './file/race-file.ts'
import { settingsOf } from './file/read-settings.ts'
import type { Settings } from './file/settings.ts'
import type { RaceOptions } from './options.ts'
import { realClock } from './processes/real-clock.ts'
import type { RaceResult } from './result.ts'
import { Harness } from './run/harness.ts'
import { Search } from './search/search.ts'
import { runBuild } from './service/build.ts'
import { deploy } from './service/deploy.ts'
import type { Deployment } from './service/deployment.ts'
import { resultOfBypass, withObservations } from './search/observed-result.ts'
import { Observations } from './service/observations.ts'

/** How often a search may begin again, after it has learned of a timer, a worker or state in the process. */
const revisionsMax = 8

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
  const beganAt = realClock.wall()
  const observations = new Observations(settings)
  let deployment: Deployment | undefined
  try {
    deployment = await deploy(settings, signal, { observations })
    return await searchDeployment(settings, { deployment, observations, beganAt }, options)
  } catch (error) {
    signal.throwIfAborted()
    if (!observations.guard.signal.aborted) throw error
    return resultOfBypass(observations, options.replay !== undefined, undefined)
  } finally {
    await deployment?.close()
  }
}

interface StartedService {
  readonly deployment: Deployment
  readonly observations: Observations
  /** When its start began. */
  readonly beganAt: number
}

/** Searches a service that has started, and leaves it running. */
export async function searchDeployment(
  settings: Settings,
  { deployment, observations, beganAt }: StartedService,
  options: RaceOptions,
): Promise<RaceResult> {
  const { signal = new AbortController().signal } = options
  const bypass = observations.guard.signal
  let search: Search | undefined
  try {
    const harness = new Harness(settings, deployment, AbortSignal.any([signal, bypass]), beganAt)
    options.onProgress?.({ phase: 'calibrating', schedules: 0, queued: 0 })
    await harness.prepare()
    let remainingMs = settings.timeLimitMs
    for (let revisions = 0; ; revisions++) {
      search = new Search(harness, options)
      const result = await search.run(remainingMs)
      if (!search.isOutdated || revisions === revisionsMax)
        return withObservations(
          await withEvidence(
            result,
            harness,
            search.serialRuns,
            observations.isolation?.level,
            options,
          ),
          observations,
        )
      remainingMs -= result.coverage.searchMs
    }
  } catch (error) {
    signal.throwIfAborted()
    if (!bypass.aborted) throw error
    return resultOfBypass(observations, options.replay !== undefined, search?.coverage())
  }
}
