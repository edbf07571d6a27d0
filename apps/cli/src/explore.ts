import { loadLab } from '@lockstep/playground/load-lab'
import { counted } from '@lockstep/process/internal'
import {
  type Bounds,
  explore,
  ExploreError,
  type ExploreOptions,
  ScenarioError,
} from '@lockstep/sim'
import { type Command, InvalidArgumentError } from 'commander'
import { explorationRows } from './explore-report.ts'
import { checkFlaws } from './flaws.ts'
import { replayRows, writeReplay } from './replay.ts'
import { repeated, integerBetween } from './terminal/arguments.ts'
import { expectationOf, expectationText, verdictText } from './terminal/expectation.ts'
import { printDiagnostic, printJson, printTable } from './terminal/output.ts'
import { setOption } from './terminal/set-option.ts'
import { exit, flagOf, UsageError } from './terminal/usage.ts'

/** The bounds that have flags of their own. */
const boundFlags = {
  nodes: 'how many nodes',
  terms: 'the highest term of Raft',
  changes: 'the maximum number of membership changes in a run',
  crashes: 'the maximum number of crashes in a run',
  lostDisks: 'the maximum number of lost disks in a run',
} as const

interface ExploreFlags extends Partial<Record<keyof typeof boundFlags, number>> {
  readonly bound?: Bounds
  readonly flaw?: readonly string[]
  readonly search?: readonly string[]
  readonly set?: Readonly<Record<string, unknown>>
  readonly depth?: number
  readonly seed?: number
  readonly steps?: number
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
    .description(
      'Searches a lab for a violation: all runs within small bounds, and its swarm beyond them.',
    )
    .argument('<lab>', "a lab that 'lockstep list' shows, or a file such as ./my-lab.ts")
    .option(
      '--flaw <name>',
      "break a rule on purpose (see 'lockstep list --flaws'); may be given more than once",
      repeated,
    )
    .option(
      '--search <name>',
      "only this one of the lab's searches; may be given more than once",
      repeated,
    )
  for (const [name, text] of Object.entries(boundFlags)) {
    command.option(`${flagOf(name)} <number>`, `${text}; the default depends on the lab`, count)
  }
  command
    .option('--bound <name=number>', 'any other bound; may be given more than once', bound)
    .addOption(setOption())
    .option('--depth <number>', 'the maximum number of rounds in a run', integerBetween(1, 10_000))
    .option(
      '--seconds <number>',
      'the time limit; by default the swarm takes 60, and the exhaustive searches up to 180 more',
      integerBetween(1, 1_000_000),
    )
    .option(
      '--steps <number>',
      'end the swarm after this many steps, on any machine; 0 leaves it out',
      integerBetween(0, Number.MAX_SAFE_INTEGER),
    )
    .option(
      '--seed <number>',
      "the swarm's first seed; 1 by default",
      integerBetween(0, 2 ** 32 - 1),
    )
    .option('--memory <MiB>', 'the memory limit', integerBetween(64, 1_000_000), 2048)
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
    const found = verdict.is === 'holds' ? 'no violation found' : verdictText(verdict)
    const met = verdict.is === 'unknown' ? 'no violation found' : 'as expected'
    printTable([
      ['Verdict', `${found}, ${asExpected ? met : `but ${expectationText(expected.is)}`}`],
      ['', verdict.text],
      ...explorationRows(result, seconds),
      ...(replay === undefined ? [] : replayRows(replay)),
    ])
  }
  process.exitCode = asExpected ? exit.expected : exit.unexpected
}

function optionsOf(flags: ExploreFlags, began: number): ExploreOptions {
  const named = Object.entries(flags).filter(([name]) => name in boundFlags)
  const isChosen =
    named.length > 0 || (flags.bound ?? flags.set ?? flags.search ?? flags.depth) !== undefined
  let noteAt = began + progressEveryMs
  return {
    flaws: flags.flaw ?? [],
    searches: flags.search ?? [],
    bounds: { ...flags.bound, ...(Object.fromEntries(named) as Bounds) },
    config: flags.set ?? {},
    ...(flags.depth !== undefined && { depthMax: flags.depth }),
    ...(flags.seconds !== undefined && { timeoutMs: flags.seconds * 1000 }),
    withSwarm: !isChosen || (flags.seed ?? flags.steps) !== undefined,
    ...(flags.seed !== undefined && { seed: flags.seed }),
    ...(flags.steps !== undefined && { stepsMax: flags.steps }),
    memoryBytesMax: flags.memory * 2 ** 20,
    onShrink: ({ text }) =>
      printDiagnostic(`Found a violation in the swarm: ${text}. Shrinking its run.`),
    onProgress: ({ depth, states, runs }) => {
      const now = performance.now()
      if (now < noteAt) return
      noteAt = now + progressEveryMs
      const sampled = runs === undefined ? '' : `, ${counted(runs, 'run')} of the swarm`
      printDiagnostic(
        `${Math.round((now - began) / 1000)} s: complete up to depth ${depth}, ${states} states${sampled}`,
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
