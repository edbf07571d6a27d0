import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Lab, Scenario } from '@lockstep/sim'
import { type Format, has, type Version } from '../format.ts'

type Sim = typeof import('@lockstep/sim')

const entryPoints = ['idgen/lab', 'lock/lab', 'raft/lab', 'tx/lab', 'zab/lab', 'zab/tree-lab']

/** The labs of a version, each with the experiments that break a rule. */
async function labsOf(version: Version): Promise<{ lab: Lab; flawed: Scenario | undefined }[]> {
  const present = entryPoints.filter((one) => has(version, `packages/${one.split('/')[0]}`))
  const labs = present.map(async (one) => {
    const module = await version.load<Partial<Pick<Lab, 'experiments'>>>(`@lockstep/${one}`)
    const [, lab] = Object.entries(module).find(([name]) => name.endsWith('Lab')) as unknown as [
      string,
      Lab,
    ]
    const experiments = module.experiments ?? lab.experiments
    return { lab, flawed: experiments.find(({ scenario }) => scenario.flaws?.length)?.scenario }
  })
  return Promise.all(labs)
}

/** Of each lab a drawn scenario, a written-out one and an experiment, as files and as links. */
export const scenarios: Format = {
  name: 'scenarios',
  needs: 'packages/sim',
  async write(version, directory) {
    const { encodeLink, writeOut } = await version.load<Sim>('@lockstep/sim')
    const all = (await labsOf(version)).flatMap(({ lab, flawed }) => {
      const drawn = { ...lab.scenario, seed: 5, work: { ...lab.scenario.work, operations: 6 } }
      return [drawn, writeOut(lab, drawn), ...(flawed === undefined ? [] : [flawed])]
    })
    const stored = all.map((file) => ({ file, link: encodeLink(file) }))
    await writeFile(join(directory, 'scenarios.json'), JSON.stringify(stored))
  },
  async read(version, directory) {
    const { decodeLink, parseScenario, run } = await version.load<Sim>('@lockstep/sim')
    const labs = (await labsOf(version)).map(({ lab }) => lab)
    const text = await readFile(join(directory, 'scenarios.json'), 'utf8')
    const found: unknown[] = []
    for (const { file, link } of JSON.parse(text) as { file: unknown; link: string }[]) {
      const scenario = parseScenario(file, labs)
      const lab = labs.find(({ name }) => name === scenario.lab) as Lab
      // Whether a seed still finds a flaw depends on the version. Sound rules hold in each one.
      const is = scenario.flaws?.length ? undefined : (await run(lab, scenario)).verdict.is
      found.push({ file: scenario, link: parseScenario(decodeLink(link), labs), is })
    }
    return found
  },
}
