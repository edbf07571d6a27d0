import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { finished } from 'node:stream/promises'
import { ExpressionError } from '@lockstep/patterns/behavioral/interpreter/errors'
import type { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import {
  encodeLink,
  type Experiment,
  type Figures,
  figuresOf,
  type Lab,
  type Run,
  run,
  type Scenario,
  ScenarioError,
  settingsOf,
  unknownTargets,
  writeOut,
} from '@lockstep/sim'
import { metricsOf } from '@lockstep/sim/internal'
import type { Command } from 'commander'
import { type FirstHold, runUntil } from '@lockstep/playground/conditions'
import { figureLines, presetLines, type SkippedFault, skippedFaults } from './figure-lines.ts'
import { givenContext } from './csv-context.ts'
import { condition } from './terminal/arguments.ts'
import { writeCsv } from './terminal/csv-file.ts'
import { type Expectation, expectationOf, mismatchOf, verdictText } from './terminal/expectation.ts'
import {
  labelled,
  printDiagnostic,
  printJson,
  printLine,
  printTable,
  table,
} from './terminal/output.ts'
import { pageUrl } from './page-url.ts'
import { runTraced, tracedTarget } from './run-traced.ts'
import {
  cannotRun,
  orUsageError,
  resolveScenario,
  type ScenarioFlags,
  withScenarioFlags,
} from './scenario-options.ts'
import { settingRows } from './setting-rows.ts'
import { exit, UsageError } from './terminal/usage.ts'

interface RunOptions extends ScenarioFlags {
  readonly settings?: boolean
  readonly csv?: string
  readonly trace?: string
  readonly until?: Expression
  readonly json?: boolean
}

/** A scenario does not name the version that made it. */
const otherVersion =
  'Another version of Lockstep may have made this scenario. A seed gives the same run only in the same version, so the verdict can differ.'

export function addRun(program: Command): void {
  withScenarioFlags(program.command('run'))
    .description('Runs an experiment or a scenario once, checks it, and prints its figures.')
    .option('--settings', 'list the settings with their values and limits, and run nothing')
    .option('--csv <file>', 'write the figures to a file')
    .option('--trace <file>', 'write every event of the run to a file, one JSON object per line')
    .option(
      '--until <condition>',
      "say when a condition first holds, such as nodes.n1.role == 'leader'",
      condition,
    )
    .option('--json', 'print one JSON document')
    .addHelpText(
      'after',
      '\nExamples:\n  lockstep run raft-leader-crash --seed 7\n  lockstep run raft --new --set nodes=5\n  lockstep run shop --new --set lock=redis --failure pause',
    )
    .action(runCommand)
}

async function runCommand(name: string, options: RunOptions): Promise<void> {
  const traced = tracedTarget(name)
  if (traced !== undefined) return runTraced(traced, { ...options })
  const { target, scenario } = await resolveScenario(name, options)
  const { lab } = target
  if (options.settings === true) return printSettings(lab, scenario, options)
  // What an experiment expects is true only of its own settings.
  const experiment = (options.set ?? options.failure) === undefined ? target.experiment : undefined
  warnOfUnknownTargets(lab, scenario)
  const rows = options.trace === undefined ? 'columns' : 'all'
  const { result, first } = await runOnce(lab, scenario, rows, options.until).catch(asUsage)
  const figures = figuresOf(lab, result)
  if (options.trace !== undefined) await writeTrace(options.trace, result)
  if (options.csv !== undefined) {
    const row = { lab: lab.name, seed: scenario.seed, verdict: result.verdict.is }
    const context = givenContext(lab, scenario, options)
    await writeCsv(options.csv, [{ ...row, ...metricsOf(figures), ...context }])
  }
  const expected = expectationFor(options, scenario, experiment)
  const missed = options.until !== undefined && first === undefined
  const unexpected = mismatchOf(result.verdict, expected, result.marks, experiment)
  const mismatch = unexpected ?? (missed ? 'the condition never held' : undefined)
  const isReplay =
    target.isStored &&
    (options.seed ?? options.flaw ?? options.set ?? options.failure) === undefined
  // A violation has its evidence in this run, and an undecided run gives its own reason.
  const hasLostFailure = isReplay && result.verdict.is === 'holds' && unexpected !== undefined
  const caveat = hasLostFailure ? otherVersion : undefined
  const until = options.until && { condition: options.until.text, first }
  const findings = { mismatch, until, figures, skipped: skippedFaults(lab, scenario, figures) }
  if (options.json === true) {
    printJson({ ...report(name, scenario, result, expected, findings), note: caveat })
  } else {
    for (const line of lines(lab, name, scenario, result, findings)) printLine(line)
    if (caveat !== undefined) printLine(`\n${caveat}`)
  }
  process.exitCode = mismatch === undefined ? exit.expected : exit.unexpected
}

function printSettings(lab: Lab, scenario: Scenario, { json }: RunOptions): void {
  const settings = orUsageError(cannotRun, () => settingsOf(lab, scenario))
  const failures = lab.form?.failures?.map(({ name }) => name)
  if (json === true) return printJson({ lab: lab.name, settings, failures })
  printTable(settingRows(settings, scenario))
  const hidden = settings.flatMap(({ name, isHidden }) => (isHidden === true ? [name] : []))
  if (hidden.length > 0) printLine(`\n--set also takes: ${hidden.join(', ')}`)
  const preset = presetLines(lab, scenario)
  if (preset.length > 0) printLine(`\nBehaves like ${preset.join('\n  ')}`)
  if (failures !== undefined) printLine(`\n--failure takes: ${failures.join(', ')}`)
}

/** What a report says beside the run's own result. */
interface Findings {
  /** Why the result is not the expected one. */
  readonly mismatch: string | undefined
  readonly until: UntilResult | undefined
  readonly figures: Figures
  readonly skipped: readonly SkippedFault[]
}

/** A condition, and the first moment at which it holds. */
interface UntilResult {
  readonly condition: string
  readonly first: FirstHold | undefined
}

async function runOnce(
  lab: Lab,
  scenario: Scenario,
  rows: 'columns' | 'all',
  until: Expression | undefined,
): Promise<{ readonly result: Run; readonly first: FirstHold | undefined }> {
  const options = { keeping: { rows } }
  if (until !== undefined) return runUntil(lab, scenario, options, until)
  return { result: await run(lab, scenario, options), first: undefined }
}

function asUsage(error: unknown): never {
  if (error instanceof ScenarioError) throw new UsageError(`${cannotRun} ${error.message}`)
  if (error instanceof ExpressionError)
    throw new UsageError(`The condition cannot be evaluated. ${error.message}`)
  throw error
}

function warnOfUnknownTargets(lab: Lab, scenario: Scenario): void {
  if (scenario.guide === undefined) return
  const participants = lab.processes(writeOut(lab, scenario)).map(({ id }) => id)
  for (const target of unknownTargets(scenario.guide, participants)) {
    printDiagnostic(
      `The guide points at '${target}'. Use logs, verdict, or one of: ${participants.join(', ')}.`,
    )
  }
}

function expectationFor(
  options: RunOptions,
  scenario: Scenario,
  experiment: Experiment | undefined,
): Expectation {
  if (experiment !== undefined && options.flaw === undefined) return experiment.expect
  return expectationOf(scenario.flaws ?? [])
}

function report(
  target: string,
  scenario: Scenario,
  result: Run,
  expected: Expectation,
  { mismatch, until, figures, skipped }: Findings,
): object {
  const { verdict, verdicts, marks, steps, operations, messages, end, traceHash } = result
  return {
    target,
    lab: scenario.lab,
    seed: scenario.seed,
    flaws: scenario.flaws ?? [],
    verdict,
    verdicts,
    expected,
    asExpected: mismatch === undefined,
    ...(mismatch === undefined ? {} : { because: mismatch }),
    ...(until === undefined
      ? {}
      : { until: { condition: until.condition, first: until.first ?? null } }),
    marks: Object.fromEntries(marks),
    steps,
    events: result.trace.length,
    operations,
    messages,
    endMs: end / 1000,
    traceHash,
    link: encodeLink(scenario),
    figures,
    skippedFaults: skipped,
  }
}

function lines(
  lab: Lab,
  target: string,
  scenario: Scenario,
  result: Run,
  { mismatch, until, figures, skipped }: Findings,
): string[] {
  const { verdict, verdicts, marks, steps, operations, messages, end, traceHash } = result
  const flaws = scenario.flaws ?? []
  const isVacuous = figures.total.count > 0 && figures.total.answered === 0
  const assessment = mismatch === undefined ? 'as expected' : `but ${mismatch}`
  return [
    `${titleOf(lab, target)}, seed ${scenario.seed}${flaws.length === 0 ? '' : `, flaw ${flaws.join(', ')}`}`,
    '',
    ...table([
      [
        'Verdict',
        `${verdictText(verdict)}, ${assessment}${isVacuous ? '. No operation succeeded' : ''}`,
      ],
      ...verdicts.map(({ text }) => ['', text]),
      ...(until === undefined ? [] : [['Until', untilText(until)]]),
      ...labelled(
        'Marks',
        Array.from(marks, ([mark, count]) => `${mark}: ${count}`),
      ),
      ...labelled(
        'Faults',
        skipped.map(({ atMs, text }) => `at ${atMs} ms: ${text}`),
      ),
      ...labelled('Figures', figureLines(lab, figures)),
      ...labelled('Like', presetLines(lab, scenario)),
      [
        'Run',
        `${steps} steps, ${operations} operations, ${messages} messages, ${(end / 1e6).toFixed(1)} virtual seconds`,
      ],
      ['Trace', traceHash],
      ['Link', pageUrl(encodeLink(scenario))],
    ]),
  ]
}

/** The target with its title, if it is an experiment. */
function titleOf({ words }: Lab, target: string): string {
  const title = words.en.experiments[target]?.title
  return title === undefined ? target : `${title} (${target})`
}

function untilText({ condition: text, first }: UntilResult): string {
  if (first === undefined) return `${text} never held`
  return `${text} held first at step ${first.step}, ${first.atMs.toFixed(3)} ms`
}

async function writeTrace(file: string, { trace }: Run): Promise<void> {
  const out = createWriteStream(file)
  const done = finished(out).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(
      `Cannot write ${file} (${error.code ?? error.message}). Name another file with --trace.`,
    )
  })
  for (const event of trace.events()) {
    if (!out.write(`${JSON.stringify(event)}\n`)) await Promise.race([once(out, 'drain'), done])
  }
  out.end()
  await done
}
