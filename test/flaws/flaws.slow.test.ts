import { readFileSync } from 'node:fs'
import { type Lab, run, type Run, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labNamed, labs } from '../../apps/playground/src/areas.ts'
import { firstViolatingSeed, seedsFile } from './search.ts'

const seeds = JSON.parse(readFileSync(seedsFile, 'utf8'))

/** A seed gives another run after a change to the protocol or the lab. Then the search starts again. */
async function violatedRun(lab: Lab, flaw: string, seed = 0, warn = console.warn): Promise<Run> {
  const scenario = swarmScenario(lab, [flaw])
  const stored = await run(lab, { ...scenario, seed })
  if (stored.verdict.is === 'violated') return stored
  const found = await firstViolatingSeed(lab, flaw)
  warn(`The stored seed no longer finds ${flaw}. 'npm run flaws' saves this search.`)
  return run(lab, { ...scenario, seed: found })
}

test.each(labs.flatMap((lab) => lab.flaws.map(({ name }) => [lab.name, name, lab] as const)))(
  'the swarm of %s finds the flaw %s, and names a step or operations',
  async (name, flaw, lab) => {
    const { verdict, verdicts, history } = await violatedRun(lab, flaw, seeds[name]?.[flaw])
    expect(verdict.is).toBe('violated')
    const known = new Set(history.map(({ id }) => id))
    const unproven = verdicts.filter(
      ({ is, step, operations = [] }) =>
        is === 'violated' &&
        step === undefined &&
        !(operations.length > 0 && operations.every((id) => known.has(id))),
    )
    expect(unproven).toEqual([])
  },
)

test('an outdated seed is replaced by a search, with a warning', async () => {
  const [[flaw]] = Object.entries(seeds.zab).filter(([, seed]) => seed > 0)
  const warnings: string[] = []
  const { verdict } = await violatedRun(labNamed('zab'), flaw, 0, (text) => warnings.push(text))
  expect([verdict.is, warnings.length]).toEqual(['violated', 1])
})

test('a flaw without an effect fails', async () => {
  const lab = labNamed('zab')
  const idle = {
    ...lab,
    flaws: [{ name: 'idle', text: 'Nothing.', where: { nodes: 1, faults: [] } }],
  }
  const sound = { ...idle, processes: (scenario) => lab.processes({ ...scenario, flaws: [] }) }
  await expect(violatedRun(sound, 'idle')).rejects.toThrow('did not find idle')
})
