import { loadLab } from '@lockstep/playground/load-lab'
import { counted } from '@lockstep/process/internal'
import {
  type Bounds,
  type Exploration,
  explore,
  ExploreError,
  type ExploreOptions,
  ScenarioError,
  type SearchSummary,
} from '@lockstep/sim'
import { type Command, InvalidArgumentError } from 'commander'
import { checkFlaws } from './flaws.ts'
import { replayRows, type Replay, writeReplay } from './replay.ts'
import { repeated, integerBetween } from './terminal/arguments.ts'
import { expectationOf, expectationText, verdictText } from './terminal/expectation.ts'
import { labelled, printDiagnostic, printJson, printTable } from './terminal/output.ts'
import { setOption } from './terminal/set-option.ts'
import { exit, flagOf, UsageError } from './terminal/usage.ts'

/** The bounds that have flags of their own. */
const boundFlags = {
  nodes: 'how many nodes',
  terms: 'the highest term of Raft',
  changes: 'the most membership changes of a run',
  crashes: 'the most crashes of a run',
  lostDisks: 'the most lost disks of a run',
} as const

interface ExploreFlags extends Partial<Record<keyof typeof boundFlags, number>> {
  readonly bound?: Bounds
  readonly flaw?: readonly string[]
  readonly search?: readonly string[]
  readonly set?: Readonly<Record<string, unknown>>
  readonly depth?: number
  readonly seconds?: number
  readonly memory: number
  readonly out?: string
  readonly json?: boolean
}

const progressEveryMs = 5000
const count = integerBetween(0, 255)

export function addExplore(program: Command): void {
  const command = program
    .command('explore')
    .description('Runs small searches of a lab, each of which tries all runs within its bounds.')
    .argument('<lab>', "a lab that 'lockstep list' shows, or a file such as ./my-lab.ts")
    .option('--flaw <name>', 'break a rule on purpose; may be given more than once', repeated)
    .option(
      '--search <name>',
      "only this one of the lab's searches; may be given more than once",
      repeated,
    )
  for (const [name, text] of Object.entries(boundFlags)) {
    command.option(`${flagOf(name)} <number>`, `${text}; by default the lab says`, count)
  }
  command
    .option('--bound <name=number>', 'any other bound; may be given more than once', bound)
    .addOption(setOption())
    .option('--depth <number>', 'the most rounds of a run', integerBetween(1, 10_000))
    .option(
      '--seconds <number>',
      "the limit of time; 60, or 180 for a lab's own searches",
      integerBetween(1, 1_000_000),
    )
    .option('--memory <MiB>', 'the limit of memory', integerBetween(64, 1_000_000), 2048)
    .option('--out <file>', 'where to write a counterexample')
    .option('--json', 'print one JSON document')
    .addHelpText('after', '\nExample:\n  lockstep explore raft --flaw vote-twice')
    .action(exploreCommand)
}

function bound(text: string, before: Bounds = {}): Bounds {
  const [, name, number] = /^(\w+)=(.*)$/.exec(text) ?? []
  if (name === undefined || number === undefined) {
    throw new InvalidArgumentError('Write it as name=number.')
  }
  return { ...before, [name]: count(number) }
}

async function exploreCommand(source: string, flags: ExploreFlags): Promise<void> {
  const { flaw: flaws = [] } = flags
  const lab = await loadLab(source)
  checkFlaws(lab, flaws)
  const began = performance.now()
  const result = await explore(lab, optionsOf(flags, began)).catch(asUsage)
  const seconds = (performance.now() - began) / 1000
  const { counterexample, verdict, ...search } = result
  const file = flags.out ?? `lockstep-${lab.name}-explored.json`
  const replay = counterexample && writeReplay(source, file, counterexample.scenario)
  const expected = expectationOf(flaws)
  // Most searches end at a limit. That decides nothing, but is no failure if the search reached all bounds.
  const isClean = result.unreached?.length === 0
  const asExpected = expected.is === 'holds' ? isClean : verdict.is === expected.is
  if (flags.json === true) {
    const speed = { seconds, statesPerSecond: Math.round(result.states / seconds) }
    const found = replay && { verdict, rounds: counterexample.rounds, ...replay }
    printJson({ lab: lab.name, flaws, ...search, verdict, expected, asExpected, speed, found })
  } else {
    const met = verdict.is === 'unknown' ? 'no violation found' : 'as expected'
    const assessment = asExpected ? met : `but ${expectationText(expected.is)}`
    printTable(rowsOf(result, assessment, seconds, replay))
  }
  process.exitCode = asExpected ? exit.expected : exit.unexpected
}

function optionsOf(flags: ExploreFlags, began: number): ExploreOptions {
  const named = Object.entries(flags).filter(([name]) => name in boundFlags)
  let noteAt = began + progressEveryMs
  return {
    flaws: flags.flaw ?? [],
    searches: flags.search ?? [],
    bounds: { ...flags.bound, ...(Object.fromEntries(named) as Bounds) },
    config: flags.set ?? {},
    ...(flags.depth !== undefined && { depthMax: flags.depth }),
    ...(flags.seconds !== undefined && { timeoutMs: flags.seconds * 1000 }),
    memoryBytesMax: flags.memory * 2 ** 20,
    onProgress: ({ depth, states }) => {
      const now = performance.now()
      if (now < noteAt) return
      noteAt = now + progressEveryMs
      printDiagnostic(
        `${Math.round((now - began) / 1000)} s: complete up to depth ${depth}, ${states} states`,
      )
    },
  }
}

function asUsage(error: unknown): never {
  if (error instanceof ScenarioError) {
    throw new UsageError(`The lab cannot run with these options: ${error.message}`)
  }
  if (error instanceof ExploreError && error.code === 'bad-search') {
    throw new UsageError(error.message)
  }
  throw error
}

function rowsOf(
  { verdict, counterexample, bounds, config, ...search }: Exploration,
  assessment: string,
  seconds: number,
  replay: Replay | undefined,
): string[][] {
  const rounds = counterexample?.rounds ?? []
  const { states, steps, depth, leavesOut, hidden, searches = [] } = search
  const isOne = searches.length < 2
  const finder = searches.find(({ end }) => end === 'counterexample')
  const space = [
    ['Bounds', pairsText(bounds)],
    ...labelled('Settings', Object.keys(config).length > 0 ? [pairsText(config)] : []),
  ]
  return [
    ['Verdict', `${verdictText(verdict)}, ${assessment}`],
    ['', verdict.text],
    ...(isOne || finder === undefined ? [] : [['Found by', `the search '${finder.name}'`]]),
    ...(isOne || finder !== undefined ? space : labelled('Searches', searches.map(searchText))),
    [
      'Search',
      `${counted(states, 'state')}, depth ${depth}, ${steps} steps, ${seconds.toFixed(1)} s`,
    ],
    ...labelled('Left out', counterexample === undefined ? leavesOut : []),
    ...labelled(
      'Not seen',
      hidden.map((what) => `${what}; such states count as different`),
    ),
    ...labelled(
      'Rounds',
      rounds.map((round, index) => `${index + 1}. ${round}`),
    ),
    ...(replay === undefined ? [] : replayRows(replay)),
  ]
}

/** 'votes: exhausted, 1233 states; nodes=3 crashes=1'. */
function searchText({ name, end, depth, states, bounds }: SearchSummary): string {
  const allowed = Object.entries(bounds).filter(([, amount]) => amount > 0)
  const ending = end === 'exhausted' ? end : `complete up to depth ${depth}`
  return `${name}: ${ending}, ${counted(states, 'state')}; ${pairsText(Object.fromEntries(allowed))}`
}

function pairsText(values: object): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${String(value)}`)
    .join(' ')
}
