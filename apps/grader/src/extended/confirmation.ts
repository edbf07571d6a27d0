/**
 * Decides whether a drawn run fails the answer. The task's deadlines are meant for a few operations, and among
 * thousands of runs a right answer has bad luck in some. So a missed deadline counts only if a much later one is missed too.
 */
import type { Run } from '@lockstep/sim'
import type { Trial } from '../challenge.ts'
import { workEndMs } from '../generation/steps.ts'
import { syncMs } from '../generation/workload.ts'
import { stallOf } from '../grading/examine.ts'
import { withoutNeedless } from '../grading/reduction.ts'
import { overheadOf } from '../grading/coverage.ts'
import type { Executor } from '../grading/executor.ts'

/** The further time to converge, for each operation. */
const catchUpMs = 500
/** The further time to reply. */
export const graceMs = 60_000
/** With more operations, a right answer that serves one at a time may never catch up with the retries. */
const stalledOperationsMax = 30
const reductionSteps = 150_000
/** Each retry may use up a finite resource, such as ids. */
const requestsMax = 1_000

/** The trial that shows the failure of the executor's last run, or `undefined` if that run does not count. */
export async function confirmed(executor: Executor, run: Run): Promise<Trial | undefined> {
  const result = executor.resultOf(run)
  if (result === undefined || requestsIn(run) > requestsMax) return undefined
  const failing = result === 'error' ? run : await despiteMoreTime(executor, run, result)
  if (failing === undefined || (await executor.failsSolution(failing))) return undefined
  const { scenario } = failing
  if (result === 'error') return { scenario }
  const runsMax = Math.min(400, reductionSteps / (failing.steps + overheadOf(failing)))
  let done = 0
  const small = await withoutNeedless(scenario, runsMax, async (smaller) => {
    executor.onProgress({ stage: 'shrinking', done: done++, of: Math.ceil(runsMax) })
    const other = await executor.run({ scenario: smaller })
    return executor.resultOf(other) === result && checkerOf(other) === checkerOf(failing)
  })
  executor.program.reset()
  return { scenario: (await executor.failsSolution({ scenario: small })) ? scenario : small }
}

async function despiteMoreTime(
  executor: Executor,
  run: Run,
  result: string,
): Promise<Run | undefined> {
  const { scenario, operations } = run
  const { work, healMs, quietMs, disk } = scenario
  if (result === 'unsafe') {
    const { judges } = executor.lab
    if (!judges.some(({ name, needsFinalReads }) => needsFinalReads && name === checkerOf(run)))
      return run
    const longerMs = Math.max(0, workEndMs(run) - healMs) + quietMs + catchUpMs * operations
    const again = await executor.run({ scenario: { ...scenario, quietMs: longerMs } })
    const hasSettled = workEndMs(again) + quietMs <= healMs + longerMs
    return hasSettled && executor.resultOf(again) === result ? again : undefined
  }
  if (operations > stalledOperationsMax || disk.syncMinMs > syncMs || !isDeadlock(run))
    return undefined
  // An exponential backoff has grown for as long as the faults lasted.
  const timeoutMs = work.timeoutMs + graceMs + 4 * healMs
  const again = await executor.run({ scenario: { ...scenario, work: { ...work, timeoutMs } } })
  return executor.resultOf(again) === result && isDeadlock(again) ? again : undefined
}

/** Whether an operation has waited for its whole timeout, and not because rivals keep outbidding each other. */
function isDeadlock(run: Run): boolean {
  return checkerOf(run) === 'progress' && stallOf(run) === undefined
}

function requestsIn({ trace, clients }: Run): number {
  return Array.from(trace.events()).filter(
    ({ kind, peer = '' }) => kind === 'deliver' && clients.includes(peer),
  ).length
}

function checkerOf({ verdict }: Run): string | undefined {
  return verdict.is === 'violated' ? verdict.by : undefined
}
