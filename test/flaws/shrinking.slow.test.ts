import { readFileSync } from 'node:fs'
import { run, shrink, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labs } from '../../apps/playground/src/areas.ts'
import { firstViolatingSeed, seedsFile } from './search.ts'

const seeds = JSON.parse(readFileSync(seedsFile, 'utf8'))

/** `flaws.slow.test.ts` replays every flaw, and the long tests shrink every one. This is a quarter of each lab's. */
const flaws = labs.flatMap((lab) =>
  lab.flaws.filter((_, i) => i % 4 === 0).map(({ name }) => [lab.name, name, lab] as const),
)

test.each(flaws)(
  'the run of %s with the flaw %s still violates when it is written out and shrunk',
  async (name, flaw, lab) => {
    const shrunkFrom = (seed = 0) =>
      shrink(lab, { ...swarmScenario(lab, [flaw]), seed }, { runsMax: 8 })
    const { before, after, scenario } =
      (await shrunkFrom(seeds[name]?.[flaw])) ??
      (await shrunkFrom(await firstViolatingSeed(lab, flaw)))
    expect(after.operations).toBeLessThanOrEqual(before.operations)
    expect((await run(lab, scenario)).verdict.is).toBe('violated')
  },
  600_000,
)
