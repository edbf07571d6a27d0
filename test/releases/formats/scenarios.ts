import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Lab, Scenario } from '@lockstep/sim'
import { type Format, has, type Version } from '../format.ts'

type Sim = typeof import('@lockstep/sim')

const entryPoints = [
  'idgen/lab',
  'lock/lab',
  'raft/lab',
  'shop/lab',
  'tx/lab',
  'zab/lab',
  'zab/tree-lab',
]

/** The labs of a version, each with the experiments that break a rule. */
export async function labsOf(
  version: Version,
): Promise<{ lab: Lab; flawed: Scenario | undefined }[]> {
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
    const { writeOut } = await version.load<Sim>('@lockstep/sim')
    const all = (await labsOf(version)).flatMap(({ lab, flawed }) => {
      const drawn = { ...lab.scenario, seed: 5, work: { ...lab.scenario.work, operations: 6 } }
      return [drawn, writeOut(lab, drawn), ...(flawed === undefined ? [] : [flawed])]
    })
    await store(version, directory, all)
  },
  async read(version, directory) {
    const { run } = await version.load<Sim>('@lockstep/sim')
    const found: unknown[] = []
    for (const { lab, file, link } of await stored(version, directory)) {
      // Whether a seed still finds a flaw depends on the version. Sound rules hold in each one.
      const is = file.flaws?.length ? undefined : (await run(lab, file)).verdict.is
      found.push({ file, link, is })
    }
    return found
  },
}

const acrossSites: Scenario = {
  v: 1,
  lab: 'raft',
  seed: 1,
  nodes: 3,
  sites: { east: ['n1', 'n2', 'c1'], west: ['n3'] },
  links: [{ between: ['east', 'west'], delayMs: 20, loss: 0 }],
  work: { script: [], timeoutMs: 1_000 },
  load: { clients: 2, fromMs: 500, thinkMs: 100, mix: { writeShare: 0.5 } },
  faults: [{ do: 'crash', node: 'site:west', at: 1_000 }],
  healMs: 2_000,
  quietMs: 2_000,
}

/** A scenario with sites and links, and each lab's new experiment, which has a load. */
export const experiments: Format = {
  name: 'experiments',
  needs: 'packages/sim/src/sites.ts',
  async write(version, directory) {
    const { blankScenario } = await version.load<Sim>('@lockstep/sim')
    const blank = (await labsOf(version)).map(({ lab }) => blankScenario(lab))
    await store(version, directory, [acrossSites, ...blank])
  },
  read: (version, directory) => scenarios.read(version, directory),
}

/** A short experiment under each choice of 'Behaves like'. */
export const presets: Format = {
  name: 'presets',
  needs: 'packages/sim/src/experiment/presets.ts',
  async write(version, directory) {
    const { blankScenario, withSettings } = await version.load<Sim>('@lockstep/sim')
    const all = (await labsOf(version)).flatMap(({ lab }) =>
      (lab.form?.presets ?? []).map(({ name }) =>
        withSettings(lab, blankScenario(lab), { like: name, healMs: 3_000 }),
      ),
    )
    await store(version, directory, all)
  },
  read: (version, directory) => scenarios.read(version, directory),
}

/** The scenario of each lesson. They have settings that no other example has, and are too many to run here. */
export const lessons: Format = {
  name: 'lessons',
  needs: 'packages/lock/lab/lessons',
  async write(version, directory) {
    const all = (await labsOf(version)).flatMap(({ lab }) => lab.experiments)
    await store(
      version,
      directory,
      all.map(({ scenario }) => scenario),
    )
  },
  read: async (version, directory) =>
    (await stored(version, directory)).map(({ file, link }) => ({ file, link })),
}

/** Each scenario that `store` has written, parsed from its file and from its link. */
async function stored(
  version: Version,
  directory: string,
): Promise<{ lab: Lab; file: Scenario; link: Scenario }[]> {
  const { decodeLink, parseScenario } = await version.load<Sim>('@lockstep/sim')
  const labs = (await labsOf(version)).map(({ lab }) => lab)
  const text = await readFile(join(directory, 'scenarios.json'), 'utf8')
  return (JSON.parse(text) as { file: unknown; link: string }[]).map((one) => {
    const file = parseScenario(one.file, labs)
    const lab = labs.find(({ name }) => name === file.lab) as Lab
    return { lab, file, link: parseScenario(decodeLink(one.link), labs) }
  })
}

async function store(version: Version, directory: string, all: readonly Scenario[]): Promise<void> {
  const { encodeLink } = await version.load<Sim>('@lockstep/sim')
  const forms = all.map((file) => ({ file, link: encodeLink(file) }))
  await writeFile(join(directory, 'scenarios.json'), JSON.stringify(forms))
}
