import { randomInt } from 'node:crypto'
import { testProgram } from '@lockstep/maelstrom'
import { commandOf } from '@lockstep/maelstrom/internal'
import type { Command } from 'commander'
import { withForeignProgram } from '../terminal/foreign-program.ts'
import { printJson, printLine } from '../terminal/output.ts'
import { saveRunFile } from '../terminal/saved-run.ts'
import { exitByVerdict } from '../terminal/usage.ts'
import { addTestFlags, type TestFlags, testOptionsOf } from './flags.ts'
import { NodeLogs } from './node-logs.ts'
import { reportLines } from './report.ts'

export function addMaelstrom(program: Command): void {
  const example =
    '\nExample:\n  lockstep maelstrom test -w broadcast --bin "java Main.java" --time-limit 20 --nemesis partition'
  const test = program
    .command('maelstrom')
    .description("Tests a node in any language that speaks Maelstrom's protocol.")
    .addHelpText('after', example)
    .command('test')
    .description('Runs your program as every node of a cluster, and checks what the clients saw.')
    .argument('[args...]', 'arguments of your program; put -- before the first that has a hyphen')
    .addHelpText('after', example)
  addTestFlags(test).action((args: readonly string[], flags: TestFlags) =>
    withForeignProgram(() => runTest(args, flags)),
  )
}

async function runTest(args: readonly string[], flags: TestFlags): Promise<void> {
  const { bin, store, initTimeout, logStderr = false, json = false } = flags
  const seed = flags.seed ?? randomInt(2 ** 32)
  const logs = new NodeLogs(store, logStderr)
  // The logs matter most when somebody interrupts a test that hangs.
  process.on('exit', () => logs.close())
  const result = await testProgram(
    [...commandOf(bin), ...args],
    { ...testOptionsOf(flags), seed },
    {
      initTimeoutMs: initTimeout && initTimeout * 1_000,
      onLog: (node, line) => logs.add(node, line),
    },
  )
  const { simulation, ...found } = result
  const saved =
    simulation !== undefined && result.verdict.is !== 'holds'
      ? (await import('@lockstep/playground/challenges')).savedTest(simulation)
      : undefined
  const artifacts = {
    seed,
    run: await saveRunFile(store, saved),
    logs: logs.isEmpty ? undefined : store,
  }
  process.exitCode = exitByVerdict[result.verdict.is]
  if (json) printJson({ workload: flags.workload, ...found, ...artifacts })
  else for (const line of reportLines(result, artifacts)) printLine(line)
}
