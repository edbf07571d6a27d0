import { availableParallelism, cpus } from 'node:os'
import { benches } from '@lockstep/bench'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { Argument, type Command } from 'commander'
import { document, say, table } from './terminal/output.ts'

type Row = Readonly<Record<string, string | number>>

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
    document({ bench: what, machine, rows })
    return
  }
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const cells = rows.map((row) => names.map((name) => shown(row[name])))
  for (const line of table([names, ...cells])) say(line)
}

function shown(value: string | number | undefined): string {
  return typeof value === 'number' ? value.toLocaleString('en') : (value ?? '')
}
