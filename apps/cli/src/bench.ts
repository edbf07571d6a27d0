import { availableParallelism, cpus } from 'node:os'
import { benches } from '@lockstep/bench'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { Argument, type Command } from 'commander'
import { printJson, printLine, table } from './terminal/output.ts'

type Row = Readonly<Record<string, unknown>>

export function addBench(program: Command): void {
  program
    .command('bench')
    .description('Runs a benchmark on this machine. Compare only figures from the same run.')
    .addArgument(new Argument('<what>', 'what to measure').choices(Object.keys(benches)))
    .option('--json', 'print one JSON document')
    .addHelpText('after', '\nExample:\n  lockstep bench sim')
    .action(benchCommand)
}

async function benchCommand(what: string, { json = false }: { json?: boolean }): Promise<void> {
  void endingSignal().then((signal) => process.exit(exitCodeOfSignal(signal)))
  const rows = ((await benches[what]?.()) ?? []).map((row): Row => ({ ...row }))
  const machine = {
    node: process.version,
    processor: cpus()[0]?.model ?? 'unknown',
    cores: availableParallelism(),
  }
  if (json) {
    printJson({ bench: what, machine, rows })
    return
  }
  for (const line of tableOf(rows)) printLine(line)
}

/** Formats rows as a table with a column for each of their fields. */
export function tableOf(rows: readonly Row[]): readonly string[] {
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const cells = rows.map((row) => names.map((name) => shown(row[name])))
  return table([names, ...cells])
}

function shown(value: unknown): string {
  if (typeof value === 'number') return value.toLocaleString('en')
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '')
}
