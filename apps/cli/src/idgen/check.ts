import { type Command, Option } from 'commander'
import { type CheckReport, checkIds } from './checking/check.ts'
import { integerBetween } from '../terminal/arguments.ts'
import { expectationOf } from '../terminal/expectation.ts'
import { printJson, printLine } from '../terminal/output.ts'
import { progressBar } from '../terminal/progress-bar.ts'
import { exit } from '../terminal/usage.ts'

interface CheckCommandOptions {
  readonly number: number
  readonly processes: number
  readonly flaw?: string
  readonly json?: boolean
}

/** Adds `id check`, which generates real ids and checks all of them. */
export function addCheck(id: Command): void {
  id.command('check')
    .description('Generates many Snowflake ids with the real clock, and checks all of them.')
    .option(
      '-n, --number <number>',
      'how many in all',
      integerBetween(1, 1_000_000_000),
      10_000_000,
    )
    .option(
      '--processes <number>',
      'OS processes, each with a worker id',
      integerBetween(1, 256),
      1,
    )
    .addOption(
      new Option(
        '--flaw <name>',
        'break a rule on purpose: all processes share one worker id',
      ).choices(['worker-shared']),
    )
    .option('--json', 'print one JSON document')
    .addHelpText('after', '\nExample:\n  lockstep id check -n 100000000')
    .action(check)
}

async function check(options: CheckCommandOptions): Promise<void> {
  const { number: count, processes, flaw, json = false } = options
  const began = performance.now()
  const bar = progressBar('ids', count)
  const report = await checkIds({
    count,
    processes,
    isWorkerShared: flaw !== undefined,
    onProgress: (checked) => bar.update(checked),
  }).finally(() => bar.stop())
  const seconds = (performance.now() - began) / 1000
  const expected = expectationOf(flaw === undefined ? [] : [flaw])
  const verdicts = [report.unique, report.ordered, report.true]
  const is = verdicts.some((verdict) => verdict.is !== 'holds') ? 'violated' : 'holds'
  const asExpected = is === expected.is && report.ids === count
  if (json) printJson({ ...report, processes, seconds, expected, asExpected })
  else for (const line of lines(report, seconds)) printLine(line)
  process.exitCode = asExpected ? exit.expected : exit.unexpected
}

function lines({ ids, unique, ordered, true: truth }: CheckReport, seconds: number): string[] {
  return [
    ...[unique, ordered, truth].map(({ is, text }) => `${is}: ${text}`),
    `${seconds.toFixed(1)} s, ${Math.round(ids / seconds).toLocaleString('en')} ids per second generated and checked`,
  ]
}
