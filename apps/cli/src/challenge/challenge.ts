import { randomInt } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import {
  type Challenge,
  gradeInThread,
  loadChallenges,
  starterOf,
} from '@lockstep/playground/challenges'
import { messageOf } from '@lockstep/process/async'
import { type Command, Option } from 'commander'
import { seed } from '../terminal/arguments.ts'
import { document, say, table } from '../terminal/output.ts'
import { shellWord } from '../terminal/shell-word.ts'
import { readText } from '../terminal/text-file.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import { reportDocument, reportLines } from './report.ts'

interface Options {
  readonly json?: boolean
  readonly from?: string
  readonly seed?: number
  readonly lang: 'en' | 'zh'
  readonly hints?: boolean
  readonly solution?: boolean
}

export function addChallenge(program: Command): void {
  program
    .command('challenge')
    .description('Lists the challenges, writes the starter file of one, or grades your answer.')
    .argument('[id]', 'the challenge; alone, it writes ID.ts and prints the task')
    .argument(
      '[file]',
      'your answer, which runs with your rights; the exit code is 1 unless it passes',
    )
    .option('--from <file>', "take a teacher's challenges from a file")
    .option('--seed <number>', 'the first of the fresh seeds; random by default', seed)
    .addOption(
      new Option('--lang <language>', 'the language of tasks and explanations')
        .choices(['en', 'zh'])
        .default('en'),
    )
    .addOption(new Option('--hints', 'print the hints').conflicts(['solution', 'json', 'seed']))
    .addOption(
      new Option('--solution', 'print a solution with its explanation').conflicts(['json', 'seed']),
    )
    .option('--json', 'print one JSON document')
    .addHelpText(
      'after',
      '\nExamples:\n  lockstep challenge raft-commit\n  lockstep challenge raft-commit raft-commit.ts',
    )
    .action(act)
}

async function act(
  id: string | undefined,
  file: string | undefined,
  options: Options,
): Promise<void> {
  const { hints = false, solution = false, lang } = options
  if ((hints || solution) && (id === undefined || file !== undefined)) {
    throw new UsageError('--hints and --solution take the id of a challenge, and no file.')
  }
  if (options.seed !== undefined && file === undefined) {
    throw new UsageError('--seed is for grading. Name a challenge and the file of your answer.')
  }
  const all = await loadChallenges(options.from)
  if (id === undefined) return list(all, options)
  const challenge = all.find((one) => one.id === id)
  if (challenge === undefined) {
    throw new UsageError(
      `There is no challenge called '${id}'. Choose one of: ${all.map((one) => one.id).join(', ')}.`,
    )
  }
  const words = challenge.words[lang] ?? challenge.words.en
  if (hints) for (const hint of words.hints) say(`- ${hint}`)
  else if (solution) say(`// ${words.explanation}\n${challenge.solution.trim()}`)
  else if (file === undefined) await begin(challenge, options)
  else await grade(challenge, file, options)
}

function list(all: readonly Challenge[], { json = false, lang }: Options): void {
  const challenges = all.map(({ id, area, lessons = [], words }) => {
    const { title, summary, goals } = words[lang] ?? words.en
    return { id, area, title, summary, goals, lessons }
  })
  if (json) return document({ challenges })
  for (const line of table(challenges.map(({ id, title }) => [id, title]))) say(line)
  say('\nBegin one with: lockstep challenge ID')
}

async function begin(challenge: Challenge, { json = false, lang, from }: Options): Promise<void> {
  const { id } = challenge
  const file = `${id}.ts`
  const command = `lockstep challenge ${id} ${file}${from === undefined ? '' : ` --from ${shellWord(from)}`}`
  try {
    await writeFile(file, starterOf(challenge, lang), { flag: 'wx' })
  } catch (error) {
    const isTaken = error instanceof Error && 'code' in error && error.code === 'EEXIST'
    throw new UsageError(
      isTaken
        ? `${file} exists, and stays as it is. Grade it with: ${command}`
        : `Cannot write ${file}: ${messageOf(error)}`,
    )
  }
  const { title, task, goals } = challenge.words[lang] ?? challenge.words.en
  if (json) return document({ id, file, title, task, goals })
  say(
    [
      title,
      ...task,
      Object.values(goals)
        .map((goal) => `- ${goal}`)
        .join('\n'),
    ].join('\n\n'),
  )
  say(`\nWrote ${file}. Grade it with: ${command}`)
}

async function grade(challenge: Challenge, file: string, options: Options): Promise<void> {
  const { json = false, from, lang, seed: firstSeed = randomInt(2 ** 32) } = options
  const code = (await readText(file)).replaceAll(/\r\n?/g, '\n')
  const report = await gradeInThread({ id: challenge.id, code, firstSeed, from })
  if (report.result !== 'passed') process.exitCode = exit.unexpected
  if (json) document(reportDocument(challenge, report, lang))
  else
    for (const line of reportLines(challenge, report, {
      file,
      code,
      lang,
      isOnPage: from === undefined,
    }))
      say(line)
}
