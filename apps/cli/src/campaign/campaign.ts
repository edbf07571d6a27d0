import { type Command, InvalidArgumentError, Option } from 'commander'
import { withSwarmFlags, workersOption } from '../swarm-options.ts'
import { integerBetween } from '../terminal/arguments.ts'
import { printLine } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'
import { namePattern, rangeRunsMax } from './records.ts'
import { resultsOption, withResults } from './open-results.ts'
import type { Results } from './results.ts'
import { start, type StartOptions } from './start.ts'
import { printStatus } from './status.ts'
import type { WorkOptions } from './work.ts'

type Options = Pick<StartOptions, 'name' | 'results' | 'redis' | 'json'>

export function addCampaign(program: Command): void {
  const campaign = program
    .command('campaign')
    .description('Searches a lab on many machines, and reports each failure once.')
    .addHelpText('after', '\nExample:\n  lockstep campaign start raft --runs 1000000')
  const subcommand = (name: string, text: string): Command =>
    campaign
      .command(name)
      .description(text)
      .option('--name <name>', 'the name of the campaign', campaignName, 'default')
  withSwarmFlags(
    subcommand('start', 'Starts or resumes a campaign, and runs until it ends.'),
    100_000,
  )
    .option(
      '--range <runs>',
      'the runs of one job; 1000 in a large campaign',
      integerBetween(1, rangeRunsMax),
    )
    .option('--plain', 'let each seed alone decide its run, as in a swarm')
    .option('--replace', 'drop an earlier campaign of this name')
    .addOption(resultsOption())
    .addOption(redisOption())
    .action(start)
  subcommand('work', 'Runs the jobs of a campaign until it ends.')
    .argument('[lab]', 'the file of your own lab, if the campaign runs it')
    .addOption(redisOption().makeOptionMandatory())
    .addOption(workersOption())
    .option(
      '--lease <ms>',
      'how long a silent worker keeps its jobs',
      integerBetween(1000, 3_600_000),
      30_000,
    )
    .option('--next', 'if the last campaign of this name has ended, wait for a new one')
    .action(async (file: string | undefined, options: WorkOptions) =>
      (await import('./work.ts')).work(file, options),
    )
  subcommand('status', 'Prints the failures, coverage marks and throughput of a campaign.')
    .addOption(resultsOption())
    .option('--json', 'print one JSON document')
    .action((options: Options) =>
      withResults(options.results, (results) => status(results, options)),
    )
  subcommand('stop', 'Ends a campaign and its workers. The results stay.')
    .addOption(resultsOption())
    .addOption(redisOption())
    .action((options: Options) => withResults(options.results, (results) => stop(results, options)))
}

function redisOption(): Option {
  return new Option('--redis <url>', 'where workers get their jobs').env('LOCKSTEP_REDIS')
}

function campaignName(text: string): string {
  if (namePattern.test(text)) return text
  throw new InvalidArgumentError('Use 1 to 64 letters, digits and hyphens.')
}

async function status(results: Results, options: Options): Promise<void> {
  const campaign = await results.load(options.name)
  if (campaign === undefined) throw await notFound(results, options.name)
  printStatus(campaign, options)
}

async function stop(results: Results, { name, redis }: Options): Promise<void> {
  const isStored = (await results.names()).includes(name)
  if (isStored) await results.setStop(name, true)
  const isPosted = redis !== undefined && (await endWorkers(redis, name))
  if (!isStored && !isPosted) throw await notFound(results, name)
  printLine(`The campaign '${name}' was told to stop.`)
}

/** Needs no coordinator. Returns whether Redis knows the campaign. */
async function endWorkers(url: string, name: string): Promise<boolean> {
  const { NoticeBoard } = await import('./board.ts')
  return NoticeBoard.use(url, name, async (board) => {
    const notice = await board.read()
    if (notice !== undefined) await board.end(notice)
    return notice !== undefined
  })
}

async function notFound(results: Results, name: string): Promise<UsageError> {
  const names = await results.names()
  const remedy =
    names.length === 0 ? 'Say where it is with --results.' : `Choose a --name: ${names.join(', ')}.`
  return new UsageError(`There is no campaign called '${name}'. ${remedy}`)
}
