import type { Verdict } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import {
  type Lab,
  type Scenario,
  type Size,
  shrink,
  type SwarmReport,
  swarmVerdict,
} from '@lockstep/sim'
import type { Command } from 'commander'
import { faultRows } from './fault-rows.ts'
import { expectationOf } from './terminal/expectation.ts'
import { labelled, printJson, printLine, table } from './terminal/output.ts'
import { type Replay, replayRows, writeReplay } from './replay.ts'
import { progressBar } from './terminal/progress-bar.ts'
import { swarmInPool } from './swarm-pool.ts'
import { resolveSwarm, type SwarmFlags, withSwarmFlags } from './swarm-options.ts'
import { exit } from './terminal/usage.ts'

interface SwarmCommandOptions extends SwarmFlags {
  readonly out?: string
}

/** A violation that the swarm found, shrunk and written to a file. */
interface ShrunkViolation extends Replay {
  readonly seed: number
  readonly verdict: Verdict
  readonly before: Size
  readonly after: Size
  readonly shrinkingRuns: number
}

export function addSwarm(program: Command): void {
  withSwarmFlags(program.command('swarm'), 300)
    .description('Runs a lab under many seeds with random faults, and checks every run.')
    .option('--out <file>', 'where to write a violating scenario')
    .addHelpText('after', '\nExample:\n  lockstep swarm raft --runs 1000 --flaw vote-twice')
    .action(swarmCommand)
}

async function swarmCommand(source: string, options: SwarmCommandOptions): Promise<void> {
  const { runs, workers, flaw: flaws = [] } = options
  const { lab, scenario } = await resolveSwarm(source, options)
  const began = performance.now()
  const bar = progressBar('runs', runs)
  const report = await swarmInPool({
    source,
    scenario,
    firstSeed: options.seed,
    runs,
    workers,
    onProgress: (done) => bar.update(done),
  }).finally(() => bar.stop())
  const seconds = (performance.now() - began) / 1000
  const found = await shrinkViolation(lab, source, scenario, report, options)
  const verdict = found?.verdict ?? swarmVerdict(report)
  const expected = expectationOf(flaws)
  const asExpected = verdict.is === expected.is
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
    unknown: report.unknown,
  }
}

/** Shrinks the first violation of a swarm and writes it to a file. */
async function shrinkViolation(
  lab: Lab,
  source: string,
  scenario: Scenario,
  { violation }: SwarmReport,
  options: SwarmCommandOptions,
): Promise<ShrunkViolation | undefined> {
  if (violation === undefined) return undefined
  const bar = progressBar('shrinking', undefined)
  const shrunk = await shrink(
    lab,
    { ...scenario, seed: violation.seed },
    { onRun: (runs) => bar.update(runs) },
  ).finally(() => bar.stop())
  if (shrunk === undefined) {
    throw new Error(
      `seed ${violation.seed} is violated in the swarm but not alone, so the lab is not deterministic`,
    )
  }
  const file = options.out ?? `lockstep-${lab.name}-seed-${violation.seed}.json`
  return {
    seed: violation.seed,
    verdict: shrunk.verdict,
    before: shrunk.before,
    after: shrunk.after,
    shrinkingRuns: shrunk.runs,
    ...writeReplay(source, file, shrunk.scenario),
  }
}

function lines(
  lab: Lab,
  report: SwarmReport,
  verdict: Verdict,
  expected: Verdict['is'],
  seconds: number,
  found: ShrunkViolation | undefined,
): string[] {
  const assessment = verdict.is === expected ? 'as expected' : `but it should be: ${expected}`
  const by = 'by' in verdict ? ` by ${verdict.by}` : ''
  const reached = lab.marks.map((mark) => `${mark}: ${report.marks[mark] || 'never'}`)
  return table([
    ['Verdict', `${verdict.is}${by}, ${assessment}`],
    ['', verdict.text],
    ['Runs', `${report.runs}, ${report.steps} steps, ${report.operations} operations`],
    ['Speed', `${Math.round(report.steps / seconds)} steps per second`],
    ...faultRows(report),
    ...labelled('Marks', reached),
    ...(found === undefined ? [] : foundRows(found)),
  ])
}

function foundRows(found: ShrunkViolation): string[][] {
  const { seed: from, before, after } = found
  const sizeOf = ({ faults, operations, nodes }: Size): string =>
    [counted(faults, 'fault'), counted(operations, 'operation'), counted(nodes, 'node')].join(', ')
  return [
    ['Found', `by seed ${from}: ${sizeOf(before)}`],
    ['Shrunk', `to ${sizeOf(after)}`],
    ...replayRows(found),
  ]
}
