/** The thread in which `lockstep judge` reads and checks a history. */
import { basename } from 'node:path'
import { parentPort, workerData } from 'node:worker_threads'
import {
  evidencePage,
  HistoryFileError,
  judgeHistory,
  type ModelOptions,
  modelNames,
  readHistory,
} from '@lockstep/check/files'
import { InvalidOptionError, messageOf } from '@lockstep/process/async'
import { textPieces } from '../terminal/text-file.ts'
import { flagOf, UsageError } from '../terminal/usage.ts'
import { reportOf } from './report.ts'

export interface Job {
  readonly path: string
  /** The history's name in messages. */
  readonly title: string
  /** The name of a built-in model, or the path of a custom one. */
  readonly model: string
  readonly options: ModelOptions
  readonly json: boolean
  readonly wantsPage: boolean
}

export type Outcome =
  | { readonly is: 'holds' | 'violated' | 'unknown'; readonly text: string; readonly page: string }
  | { readonly is: 'refused'; readonly text: string; readonly stack: string | undefined }

async function judge(job: Job): Promise<Outcome> {
  const model =
    modelNames.find((name) => name === job.model) ??
    (await (await import('./own-model.ts')).ownModelOf(job.model))
  const file = await readHistory(textPieces(job.path))
  const judgement = judgeHistory(file, model, job.options)
  const page = job.wantsPage ? evidencePage(basename(job.title), file, judgement) : ''
  return { is: judgement.verdict.is, text: reportOf(file, judgement, job), page }
}

function refusalOf(error: unknown, { title, model }: Job): string {
  if (error instanceof UsageError) return error.message
  if (error instanceof HistoryFileError) return `${title}, ${error.message}.`
  if (error instanceof InvalidOptionError) return `${error.message.replace(/^\w+/, flagOf)}.`
  return `The model ${model} failed: ${messageOf(error)}`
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
