import { Worker } from 'node:worker_threads'
import { programAt } from '../../node/program.ts'
import type { RelayEnd } from '../stepped/relay.ts'
import { type Report, silentReport } from './report.ts'
import { Watchdog } from './watchdog.ts'

/** An answer to grade. */
export interface GradingRequest {
  /** The id of the challenge. */
  readonly id: string
  readonly code: string
  readonly firstSeed: number
  /** The file of a teacher's challenges. */
  readonly from?: string | undefined
}

/** What the thread gets. The answer is code, or the way to a program. */
export interface ThreadData extends Omit<GradingRequest, 'code'> {
  readonly answer: string | RelayEnd
}

const heapMegabytesMax = 512

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/**
 * Grades an answer in a thread, which is ended if the code hangs or fills the memory. The thread is no sandbox:
 * the code can do whatever this process can.
 */
export async function gradeInThread({ code, ...rest }: GradingRequest): Promise<Report> {
  return inThread({ ...rest, answer: code })
}

/** If `failed` rejects, so does this, and the thread is ended. */
export async function inThread(request: ThreadData, failed?: Promise<never>): Promise<Report> {
  const { file, nodeArgs } = programAt(new URL('./thread.ts', import.meta.url))
  const worker = new Worker(file, {
    workerData: request,
    transferList: typeof request.answer === 'string' ? [] : [request.answer.port],
    execArgv: nodeArgs,
    resourceLimits: { maxOldGenerationSizeMb: heapMegabytesMax },
  })
  let watchdog: Watchdog | undefined
  try {
    return await new Promise<Report>((resolve, reject) => {
      failed?.catch(reject)
      const giveUp = (why: 'silent' | 'too-slow'): void =>
        resolve(silentReport(why, request.firstSeed))
      // The first message says that the labs are loaded. Until then no code of the answer has run.
      worker.on('message', (report: Report | undefined) => {
        if (report !== undefined) resolve(report)
        watchdog ??= new Watchdog(giveUp, cpuSeconds)
        watchdog.feed()
      })
      worker.on('error', (error) => (watchdog === undefined ? reject(error) : giveUp('silent')))
      worker.on('exit', () => giveUp('silent'))
    })
  } finally {
    watchdog?.stop()
    await worker.terminate()
  }
}
