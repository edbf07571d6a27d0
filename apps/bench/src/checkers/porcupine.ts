/** The linearizability checker beside Porcupine, on the same histories. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { assert } from '@lockstep/process'
import { findProgram, inDirectory } from '@lockstep/servers'
import { runTool } from '../fidelity/real/tool.ts'
import { median, medianRatio } from '../rounds.ts'
import { type HistorySet, historySets, type ModelName } from './history-sets.ts'
import type { SetMeasurement } from './ours-process.ts'

const folder = join(import.meta.dirname, '../../originals/porcupine')

/** What each of our models tells the checker, and Porcupine's model cannot. */
const knowledge: Readonly<Record<ModelName, string>> = {
  keyValue: 'what each operation reads and writes',
  keyValueWithAppend: 'which operations only read, and which strings no read begins with',
  plain: 'nothing',
}

/** The times are medians. A ratio is Porcupine's time divided by ours, and is left out if either side gave up. */
interface SetRow {
  readonly name: string
  readonly model: ModelName
  readonly knowsMore: string
  readonly histories: number
  readonly violated: number
  /** The histories on which each side gave up. */
  readonly undecided: number
  readonly undecidedByPorcupine: number
  readonly oursMs: number
  readonly porcupineMs: number
  readonly ratio?: number
  readonly cpuRatio?: number
}

/** Each side checks each set in a cold process, in alternating rounds. Reading the file is not timed. */
export async function benchPorcupine(rounds: number): Promise<readonly object[]> {
  if (findProgram('go') === undefined)
    return [
      { name: 'Porcupine', missing: 'Install Go 1.27 or later, which downloads and builds it.' },
    ]
  await runTool('go', ['build', '-o', 'target/', '.'], { cwd: folder })
  const list = ['list', '-m', '-f', '{{.Dir}}', 'github.com/anishathalye/porcupine']
  const module = (await runTool('go', list, { cwd: folder })).trim()
  const rows: SetRow[] = []
  await inDirectory(async (directory) => {
    for (const set of await historySets(join(module, 'test_data')))
      rows.push(...(await compare(set, join(directory, 'histories.json'), rounds)))
  })
  return rows
}

async function compare(set: HistorySet, path: string, rounds: number): Promise<SetRow[]> {
  await writeFile(path, JSON.stringify(set))
  const script = join(import.meta.dirname, 'ours-process.ts')
  const ours = set.models.map((model) => ({
    model,
    all: [] as SetMeasurement[],
    program: process.execPath,
    args: ['--conditions=@lockstep/source', script, path, model],
  }))
  const theirs: SetMeasurement[] = []
  const sides = [...ours, { all: theirs, program: join(folder, 'target/porcupine'), args: [path] }]
  for (let round = 0; round < rounds; round++) {
    for (const { all, program, args } of round % 2 === 0 ? sides : sides.toReversed()) {
      // To give up takes seconds and much memory, and its time is only that of a limit.
      if (countOf(all, 'unknown') === 0) all.push(JSON.parse(await runTool(program, args)))
    }
  }
  return ours.map(({ model, all }) => rowOf(set.name, model, all, theirs))
}

function rowOf(
  name: string,
  model: ModelName,
  ours: readonly SetMeasurement[],
  theirs: readonly SetMeasurement[],
): SetRow {
  const [own = [], other = []] = [ours[0]?.verdicts, theirs[0]?.verdicts]
  const differing = own.findIndex(
    (one, at) => one !== other[at] && one !== 'unknown' && other[at] !== 'unknown',
  )
  assert(differing === -1, `both agree on history ${differing + 1} of ${name}`)
  const times = (all: readonly SetMeasurement[], kind: 'wallMs' | 'cpuMs'): number[] =>
    all.map((one) => one[kind])
  const ratioOf = (kind: 'wallMs' | 'cpuMs'): number =>
    Number(medianRatio(times(theirs, kind), times(ours, kind)).toFixed(2))
  const [undecided, undecidedByPorcupine] = [countOf(ours, 'unknown'), countOf(theirs, 'unknown')]
  return {
    name,
    model,
    knowsMore: knowledge[model],
    histories: own.length,
    violated: countOf(ours, 'violated'),
    undecided,
    undecidedByPorcupine,
    oursMs: Math.round(median(times(ours, 'wallMs'))),
    porcupineMs: Math.round(median(times(theirs, 'wallMs'))),
    ...(undecided + undecidedByPorcupine === 0 && {
      ratio: ratioOf('wallMs'),
      cpuRatio: ratioOf('cpuMs'),
    }),
  }
}

/** How many histories have this verdict in the first round. */
function countOf([first]: readonly SetMeasurement[], verdict: string): number {
  return first?.verdicts.filter((one) => one === verdict).length ?? 0
}
