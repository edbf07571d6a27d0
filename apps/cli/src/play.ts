import type { Command } from 'commander'
import { isLabFile, loadLab } from '@lockstep/playground/load-lab'
import { builtPage, isLoopback, ServerError, startServer } from '@lockstep/playground/server'
import { resultsOption, withResults } from './campaign/open-results.ts'
import type { Results } from './campaign/results.ts'
import { campaignCards } from './campaign/status.ts'
import { address, port } from './terminal/arguments.ts'
import { printLine } from './terminal/output.ts'
import { experimentUrl, playPort } from './page-url.ts'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { readText } from './terminal/text-file.ts'
import { UsageError } from './terminal/usage.ts'

interface PlayOptions {
  readonly port: number
  readonly host: string
  readonly results: string
}

export function addPlay(program: Command): void {
  program
    .command('play')
    .description('Serves the playground and prints its URL.')
    .argument(
      '[lab]',
      'the lab to open: its name, or a file such as ./my-lab.ts; or a saved run.json',
    )
    .option('--port <number>', 'the port to listen on; 0 takes any free one', port, playPort)
    .option('--host <address>', 'the address to listen on', address, '127.0.0.1')
    .addOption(resultsOption())
    .addHelpText('after', '\nExample:\n  lockstep play --port 0')
    .action((source: string | undefined, options: PlayOptions) =>
      withResults(options.results, (results) => play(source, options, results)),
    )
}

async function play(
  source: string | undefined,
  options: PlayOptions,
  results: Results,
): Promise<void> {
  const runFile = source?.endsWith('.json') === true ? await checkedRun(source) : undefined
  const lab = runFile === undefined ? source : undefined
  const [first] = lab === undefined ? [] : (await loadLab(lab)).experiments
  const shutdownSignal = endingSignal()
  const server = await startServer({
    ...options,
    labFile: isLabFile(lab ?? '') ? lab : undefined,
    runFile,
    campaigns: () => campaignCards(results),
    page: builtPage,
    live: isLoopback(options.host),
  }).catch((error: unknown) => {
    throw error instanceof ServerError ? new UsageError(error.message) : error
  })
  const start = runFile === undefined ? server.url : `${server.url}?view=run`
  printLine(`Lockstep is at ${first === undefined ? start : experimentUrl(first.id, server.url)}`)
  process.exitCode = exitCodeOfSignal(await shutdownSignal)
  await server.close()
}

async function checkedRun(file: string): Promise<string> {
  const { readSavedRun } = await import('@lockstep/playground/challenges')
  if (readSavedRun(await readText(file)) !== undefined) return file
  throw new UsageError(`${file} is no run that 'maelstrom test' or 'challenge' has saved.`)
}
