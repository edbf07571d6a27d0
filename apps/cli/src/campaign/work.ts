import { setTimeout as sleep } from 'node:timers/promises'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { loadLab } from '@lockstep/playground/load-lab'
import { counted } from '@lockstep/process/internal'
import { decodeLink, parseScenario } from '@lockstep/sim'
import { Worker } from 'bullmq'
import { type SwarmTarget, SwarmPool } from '../swarm-pool.ts'
import { perform } from '../swarm-task.ts'
import { printDiagnostic, printLine } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'
import { NoticeBoard, waitWithTimeout } from './board.ts'
import { fingerprintOf, type Notice, type Plan, read, taskSchema } from './records.ts'
import { permanentErrorOf, throttledNotes } from './redis-errors.ts'

export interface WorkOptions {
  readonly name: string
  readonly redis: string
  readonly workers: number
  readonly lease: number
  readonly next?: boolean
}

const pollMs = 500
/** A job fails after this many workers have died while running it, because it probably kills them. */
const stallsMax = 100

/** Waits for a campaign, and works for it until it ends. */
export async function work(file: string | undefined, options: WorkOptions): Promise<void> {
  const { name } = options
  // Jobs survive a worker's crash, so no graceful shutdown is needed.
  void endingSignal().then((signal) => process.exit(exitCodeOfSignal(signal)))
  await NoticeBoard.use(options.redis, name, async (board) => {
    printLine(`Looking for the campaign '${name}'.`)
    const first = await until(board, ({ hasEnded }) => !hasEnded || options.next !== true)
    if (first.hasEnded)
      printDiagnostic('It had ended before this worker began. --next waits for a new one.')
    const last = first.hasEnded
      ? first
      : await takeJobs(board, first, await targetOf(first.plan, file), options)
    if (last.id === first.id && last.hasFailed === true) {
      throw new UsageError(`The campaign '${name}' has failed. Its coordinator has said why.`)
    }
    printLine(`The campaign '${name}' has ended.`)
  })
}

async function until(
  board: NoticeBoard,
  holds: (notice: Notice) => boolean,
  signal?: AbortSignal,
): Promise<Notice> {
  for (;;) {
    const notice = await board.read()
    if (notice !== undefined && holds(notice)) return notice
    await sleep(pollMs, undefined, { signal })
  }
}

/** Only the command line names code to load. Redis never does. */
async function targetOf(plan: Plan, file: string | undefined): Promise<SwarmTarget> {
  const lab =
    file === undefined
      ? (await import('@lockstep/playground/areas')).labs.find(({ name }) => name === plan.lab)
      : await loadLab(file)
  if (lab?.name !== plan.lab) {
    throw new UsageError(
      `The campaign runs the lab '${plan.lab}'. Name its file: lockstep campaign work ./my-lab.ts`,
    )
  }
  const scenario = parseScenario(decodeLink(plan.link), [lab])
  if ((await fingerprintOf(lab, scenario)) !== plan.fingerprint) {
    throw new UsageError(
      `The lab '${lab.name}' runs differently here than in the campaign. Use the same code everywhere, without real clocks and Math.random.`,
    )
  }
  return { source: file ?? lab.name, scenario }
}

/**
 * Returns the notice that ended the work. The runs are in other threads, so this one is always free to renew
 * the locks of its jobs.
 */
async function takeJobs(
  board: NoticeBoard,
  notice: Notice,
  target: SwarmTarget,
  { workers, lease }: WorkOptions,
): Promise<Notice> {
  const pool = new SwarmPool(target, workers)
  const worker = new Worker<unknown>(
    notice.id,
    async ({ data }) => perform(pool, read(taskSchema, data, 'The job')),
    {
      ...board.queueOptions,
      concurrency: workers,
      lockDuration: lease,
      stalledInterval: lease,
      maxStalledCount: stallsMax,
    },
  )
  const refused = new AbortController()
  const noteThrottled = throttledNotes()
  worker.on('error', (error) => {
    const refusal = permanentErrorOf(error)
    if (refusal === undefined) noteThrottled(error.message)
    else refused.abort(refusal)
  })
  worker.on('failed', (job, error) =>
    printDiagnostic(`The job ${job?.id} failed: ${error.message}`),
  )
  worker.on('stalled', (id) => printLine(`The job ${id} lost its worker, and runs again.`))
  printLine(`Working on ${notice.plan.lab} with ${counted(workers, 'thread')}.`)
  try {
    return await until(board, ({ id, hasEnded }) => hasEnded || id !== notice.id, refused.signal)
  } catch (error) {
    refused.signal.throwIfAborted()
    throw error
  } finally {
    await pool.close()
    await waitWithTimeout(worker.close(true))
  }
}
