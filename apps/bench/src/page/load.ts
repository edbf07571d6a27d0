import { loadedKilobytes, Playground, shownStep } from '@lockstep/playground/browser'
import { builtPage, startServer } from '@lockstep/playground/server'
import { median } from '../rounds.ts'

/** The download size and load time of a lesson's first step, without a server. */
interface LessonLoad {
  /** Everything that was requested before the step appeared, compressed by gzip. */
  readonly kilobytes: number
  /** From the beginning of the navigation until the step is drawn with its picture. The median of some loads. */
  readonly readyMs: number
}

/** The loads of one lesson by this build of the page, and by another one. */
export interface LessonLoads {
  readonly own: LessonLoad
  readonly baseline: LessonLoad | undefined
}

const rounds = 7

/** Opens each lesson with an empty cache. With the folder of another built page, the two take turns. */
export async function measureLoads(
  experiments: readonly string[],
  baseline: string | undefined,
): Promise<readonly LessonLoads[]> {
  const sites: { readonly folder: string; readonly playground: Playground }[] = []
  try {
    for (const folder of baseline === undefined ? [builtPage] : [builtPage, baseline]) {
      const server = await startServer({ host: '127.0.0.1', port: 0, page: folder, live: false })
      sites.push({ folder, playground: await Playground.on(server) })
    }
    const results: LessonLoads[] = []
    for (const experiment of experiments) {
      const loads = sites.map((): LessonLoad[] => [])
      for (let round = 0; round < rounds; round++) {
        for (const [i, { folder, playground }] of sites.entries())
          loads[i]?.push(await measureLoad(playground, folder, experiment))
      }
      const [own = [], other] = loads
      results.push({ own: medianOf(own), baseline: other && medianOf(other) })
    }
    return results
  } finally {
    for (const { playground } of sites) await playground.end()
  }
}

async function measureLoad(
  playground: Playground,
  folder: string,
  experiment: string,
): Promise<LessonLoad> {
  const page = await playground.newPage()
  const step = await shownStep(
    page,
    `${playground.url}?session=worker&lang=en&experiment=${experiment}`,
  )
  await page.close()
  return { kilobytes: loadedKilobytes(folder, step.files), readyMs: step.drawnMs }
}

function medianOf(loads: readonly LessonLoad[]): LessonLoad {
  return {
    kilobytes: median(loads.map((load) => load.kilobytes)),
    readyMs: median(loads.map((load) => load.readyMs)),
  }
}
