import { readFileSync } from 'node:fs'
import { run, shrink, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labs } from '../../apps/playground/src/areas.ts'
import { firstViolatingSeed, seedsFile } from './search.ts'

const seeds = JSON.parse(readFileSync(seedsFile, 'utf8'))

/** `flaws.test.ts` replays every flaw. Shrinking does the same for all, so a quarter of each lab's will do. */
const stride = process.env['LOCKSTEP_LONG'] === '1' ? 1 : 4
const flaws = labs.flatMap((lab) =>
  lab.flaws.filter((_, i) => i % stride === 0).map(({ name }) => [lab.name, name, lab] as const),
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
