/** Searches for every flaw of every lab, and stores the seeds: `npm run flaws`. */
import { writeFileSync } from 'node:fs'
import { labs } from '../../apps/playground/src/areas.ts'
import { firstViolatingSeed, seedsFile } from './search.ts'

const seeds: Record<string, Record<string, number>> = {}
for (const lab of labs) {
  for (const { name } of lab.flaws) {
    seeds[lab.name] = { ...seeds[lab.name], [name]: await firstViolatingSeed(lab, name) }
  }
}
writeFileSync(seedsFile, `${JSON.stringify(seeds, undefined, 2)}\n`)
