import type { Clock, Milliseconds } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { kindOf } from './failure-kind.ts'
import type { UnpreparedBranch } from './global-transaction.ts'
import type { BranchEnd, BranchKey, Resource } from './resource.ts'
import { traced, type Tracer } from './tracing.ts'
import { transactionOf } from './transaction-id.ts'
import { TxError } from './tx-error.ts'

interface OnePhaseContext {
  readonly resource: Resource
  readonly clock: Clock
  readonly tracer: Tracer | undefined
  /** How long the outcome is polled. */
  readonly patienceMs: Milliseconds
}

/** The polling interval for a participant whose outcome is still open. */
const pollMs: Milliseconds = 50

/**
 * Commits a branch without preparing it. If the response is lost, queries the outcome.
 *
 * @throws {TxError} `rolled-back` or `outcome-unknown`.
 */
export async function commitInOnePhase(
  { branch, key: { resource, ...key } }: UnpreparedBranch,
  context: OnePhaseContext,
): Promise<void> {
  try {
    await traced(context.tracer, 'commit', { resource }, () => branch.commit())
  } catch (cause) {
    const end = await endOf(key, context)
    if (end === 'committed') return
    const details = { cause, transaction: transactionOf(key.id) }
    const why = messageOf(cause)
    throw end === 'rolled-back'
      ? new TxError('rolled-back', `'${resource}' did not commit: ${why}`, {
          ...details,
          kind: kindOf(cause),
        })
      : new TxError(
          'outcome-unknown',
          `'${resource}' does not say whether ${key.id} committed: ${why}`,
          details,
        )
  }
}

/** Polls a branch's outcome. TCC and saga branches retry their confirm, which may only have hit a lock. */
async function endOf(
  key: BranchKey,
  { resource, clock, patienceMs }: OnePhaseContext,
): Promise<BranchEnd> {
  const retriesConfirm = resource.kind === 'tcc' || resource.kind === 'saga'
  const until = clock.elapsed() + patienceMs
  for (;;) {
    const request = retriesConfirm ? resource.finish(key, 'commit') : resource.endOf(key)
    const end = await request.catch((): BranchEnd => 'open')
    if (end !== 'open' || clock.elapsed() >= until) return end
    await clock.sleep(pollMs)
  }
}
