/** The thread in which `lockstep judge` reads and checks a history. */
import { basename } from 'node:path'
import { parentPort, workerData } from 'node:worker_threads'
import {
  evidencePage,
  type HistoryFile,
  HistoryFileError,
  type Judgement,
  judgeHistory,
  type ModelOptions,
  modelNames,
  readHistory,
} from '@lockstep/check/files'
import { Refusal } from '@lockstep/process'
import { InvalidOptionError, messageOf } from '@lockstep/process/async'
import { textPieces } from '../terminal/text-file.ts'
import { flagOf, UsageError } from '../terminal/usage.ts'
import { checkerName, reportOf } from './report.ts'

export interface Job {
  readonly path: string
  /** The history's name in messages. */
  readonly title: string
  /** The name of a built-in model, or the path of a custom one. Without it, the history's lab judges. */
  readonly model: string | undefined
  /** The file of that lab, if it is the user's own. */
  readonly lab: string | undefined
  readonly options: ModelOptions
  readonly json: boolean
  readonly wantsPage: boolean
}

export type Outcome =
  | { readonly is: 'holds' | 'violated' | 'unknown'; readonly text: string; readonly page: string }
  | { readonly is: 'refused'; readonly text: string; readonly stack: string | undefined }

/** A history with its verdict, and the name of the model or lab that gave it. */
interface Judged {
  readonly file: HistoryFile
  readonly judgement: Judgement
  readonly model: string
}

async function judge(job: Job): Promise<Outcome> {
  const { file, judgement, model } = await (job.model === undefined
    ? byLab(job)
    : byModel(job, job.model))
  const page = job.wantsPage ? evidencePage(basename(job.title), file, judgement) : ''
  return { is: judgement.verdict.is, text: reportOf(file, judgement, { ...job, model }), page }
}

async function byModel({ path, options }: Job, name: string): Promise<Judged> {
  const model =
    modelNames.find((one) => one === name) ??
    (await (await import('./own-model.ts')).ownModelOf(name))
  const file = await readHistory(textPieces(path))
  return { file, judgement: judgeHistory(file, model, options), model: name }
}

async function byLab({ path, title, lab, options }: Job): Promise<Judged> {
  const { judgeSaved } = await import('@lockstep/playground/internal')
  const saved = await judgeSaved(textPieces(path), lab)
  if (saved === undefined) {
    throw new UsageError(
      `${title} was not saved from a live run, so it needs --model: ${modelNames.join(', ')}, or the file of your own model.`,
    )
  }
  const [option] = Object.keys(options)
  if (option !== undefined)
    throw new UsageError(`${flagOf(option)} has no effect on the history of a live run.`)
  const { verdict, notes } = saved
  // The events come from JSON.
  const history = saved.history as HistoryFile['history']
  const lines = history.map((_, index) => index + 2)
  return { file: { history, lines }, judgement: { verdict, notes }, model: saved.lab }
}

function refusalOf(error: unknown, job: Job): string {
  const { title } = job
  if (error instanceof UsageError) return error.message
  if (error instanceof HistoryFileError) return `${title}, ${error.message}.`
  if (error instanceof Refusal)
    return error.code === 'bad-history' ? `${title}, ${error.message}.` : error.message
  if (error instanceof InvalidOptionError) return `${error.message.replace(/^\w+/, flagOf)}.`
  return `${checkerName(job)} failed: ${messageOf(error)}`
}

const given = workerData as Job
const outcome = await judge(given).catch((error: unknown): Outcome => {
  const stack = error instanceof Error ? error.stack : undefined
  return { is: 'refused', text: refusalOf(error, given), stack }
})
// Flush the model's log output before the thread is terminated.
for (const stream of [process.stdout, process.stderr])
  await new Promise((done) => stream.write('', done))
parentPort?.postMessage(outcome)
