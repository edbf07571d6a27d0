import type { Verdict } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import { type Lab, type Scenario, type Size, type SwarmReport, swarmVerdict } from '@lockstep/sim'
import type { Command } from 'commander'
import { faultRows } from './fault-rows.ts'
import { expectationOf, expectationText, verdictText } from './terminal/expectation.ts'
import { labelled, printDiagnostic, printJson, printLine, table } from './terminal/output.ts'
import { type Replay, replayRows, writeReplay } from './replay.ts'
import { progressBar } from './terminal/progress-bar.ts'
import { isAbort } from './swarm-abort.ts'
import { SwarmPool, swarmInPool } from './swarm-pool.ts'
import { resolveSwarm, type SwarmFlags, withSwarmFlags } from './swarm-options.ts'
import { exit } from './terminal/usage.ts'

interface SwarmCommandOptions extends SwarmFlags {
  readonly out?: string
}

/** A violation that the swarm found and wrote to a file. It has no sizes if an aborted run prevented shrinking. */
interface FoundViolation extends Replay {
  readonly seed: number
  readonly verdict: Verdict
  readonly before?: Size
  readonly after?: Size
  readonly shrinkingRuns?: number
}

type FailedRun = Omit<FoundViolation, keyof Replay> & { readonly scenario: Scenario }

export function addSwarm(program: Command): void {
  withSwarmFlags(program.command('swarm'), 300)
    .description('Runs a lab under many seeds with random faults, and checks every run.')
    .option('--out <file>', 'where to write a violating scenario')
    .addHelpText('after', '\nExample:\n  lockstep swarm raft --runs 1000 --flaw vote-twice')
    .action(swarmCommand)
}

async function swarmCommand(source: string, options: SwarmCommandOptions): Promise<void> {
  const { workers, flaw: flaws = [] } = options
  const { lab, scenario } = await resolveSwarm(source, options)
  const target = { source, scenario, runTimeoutMs: 1000 * options.runTimeout }
  const { report, seconds, failure } = await SwarmPool.use(target, workers, (pool) =>
    search(pool, scenario, options),
  )
  const found =
    failure &&
    written(failure, source, options.out ?? `lockstep-${lab.name}-seed-${failure.seed}.json`)
  const verdict = found?.verdict ?? swarmVerdict(report)
  const expected = expectationOf(flaws)
  const asExpected = verdict.is === expected.is && !isAborted(verdict)
  const speed = { seconds, workers, stepsPerSecond: Math.round(report.steps / seconds) }
  if (options.json === true) {
    const events = { ...speed, eventsPerSecond: Math.round(report.rows / seconds) }
    printJson({
      ...summary(lab, options, report),
      verdict,
      expected,
      asExpected,
      speed: events,
      found,
    })
  } else {
    for (const line of lines(lab, report, verdict, expected.is, seconds, found)) printLine(line)
  }
  process.exitCode = asExpected ? exit.expected : exit.unexpected
}

function summary(lab: Lab, options: SwarmCommandOptions, report: SwarmReport): object {
  const { runs, steps, rows, operations, messages, marks } = report
  return {
    lab: lab.name,
    flaws: options.flaw ?? [],
    firstSeed: options.seed,
    runs,
    steps,
    events: rows,
    operations,
    messages,
    marks,
    marksNotReached: lab.marks.filter((mark) => marks[mark] === undefined),
    faults: report.faults,
    runsWithoutSuccess: report.runsWithoutSuccess ?? 0,
    unknown: report.unknown,
  }
}

function isAborted(verdict: Verdict): boolean {
  return verdict.is === 'violated' && isAbort(verdict)
}

/** Runs the seeds up to the first failure, and shrinks that. */
async function search(
  pool: SwarmPool,
  scenario: Scenario,
  { seed: firstSeed, runs, workers }: SwarmFlags,
): Promise<{ report: SwarmReport; seconds: number; failure: FailedRun | undefined }> {
  const began = performance.now()
  const bar = progressBar('runs', runs)
  const onProgress = (done: number): void => bar.update(done)
  const report = await swarmInPool(pool, { firstSeed, runs, workers, onProgress }).finally(() =>
    bar.stop(),
  )
  const seconds = (performance.now() - began) / 1000
  if (report.violation === undefined) return { report, seconds, failure: undefined }
  const found = { ...report.violation, scenario: { ...scenario, seed: report.violation.seed } }
  return { report, seconds, failure: isAborted(found.verdict) ? found : await shrunk(pool, found) }
}

async function shrunk(pool: SwarmPool, found: FailedRun): Promise<FailedRun> {
  const { seed } = found
  printDiagnostic(`Found a violation with seed ${seed}: ${found.verdict.text}. Shrinking its run.`)
  const bar = progressBar('shrinking', undefined)
  const small = await pool.minimize(seed, (runs) => bar.update(runs)).finally(() => bar.stop())
  if (small === 'aborted') return found
  if (small === undefined) {
    throw new Error(
      `seed ${seed} is violated in the swarm but not alone, so the lab is not deterministic`,
    )
  }
  const { verdict, before, after, runs, scenario } = small
  return { seed, verdict, before, after, shrinkingRuns: runs, scenario }
}

function written({ scenario, ...found }: FailedRun, source: string, file: string): FoundViolation {
  return { ...found, ...writeReplay(source, file, scenario) }
}

function lines(
  lab: Lab,
  report: SwarmReport,
  verdict: Verdict,
  expected: Verdict['is'],
  seconds: number,
  found: FoundViolation | undefined,
): string[] {
  const judged = verdict.is === expected ? 'as expected' : `but ${expectationText(expected)}`
  const assessment = isAborted(verdict) ? 'before any checker could decide' : judged
  const { runsWithoutSuccess = 0 } = report
  const reached = lab.marks.map((mark) => `${mark}: ${report.marks[mark] || 'never'}`)
  return table([
    ['Verdict', `${verdictText(verdict)}, ${assessment}`],
    ['', verdict.text],
    ['Runs', `${report.runs}, ${report.steps} steps, ${report.operations} operations`],
    ...(runsWithoutSuccess === 0
      ? []
      : [['', `no operation succeeded in ${counted(runsWithoutSuccess, 'run')}`]]),
    ['Speed', `${Math.round(report.steps / seconds)} steps per second`],
    ...faultRows(report),
    ...labelled('Marks', reached),
    ...(found === undefined ? [] : foundRows(found)),
  ])
}

function foundRows(found: FoundViolation): string[][] {
  const { seed: from, before, after } = found
  if (before === undefined || after === undefined) {
    return [['Found', `by seed ${from}, not shrunk`], ...replayRows(found)]
  }
  const sizeOf = ({ faults, operations, nodes }: Size): string =>
    [counted(faults, 'fault'), counted(operations, 'operation'), counted(nodes, 'node')].join(', ')
  return [
    ['Found', `by seed ${from}: ${sizeOf(before)}`],
    ['Shrunk', `to ${sizeOf(after)}`],
    ...replayRows(found),
  ]
}
