import { join } from 'node:path'
import { type Lab, swarm, swarmScenario } from '@lockstep/sim'

/** By lab and flaw, the first seed with which the flaw's scenario is violated. */
export const seedsFile: string = join(import.meta.dirname, 'seeds.json')

const runs = 300

/** Throws if the swarm does not find the flaw. */
export async function firstViolatingSeed(lab: Lab, flaw: string): Promise<number> {
  const { violation } = await swarm(lab, swarmScenario(lab, [flaw]), { firstSeed: 0, runs })
  if (violation === undefined) throw new Error(`${runs} runs of ${lab.name} did not find ${flaw}`)
  return violation.seed
}
