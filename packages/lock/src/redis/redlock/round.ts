import { assert, type InterruptibleClock, type Milliseconds, setAlarm } from '@lockstep/process'
import { majority } from '@lockstep/process/replication'
import type { Master } from './master.ts'

export interface MasterRequest<Result> {
  readonly master: Master
  readonly pending: Promise<Result>
  /** `undefined` if the master failed, or timed out. */
  readonly response: Result | undefined
  /** Why the master failed. */
  readonly failure?: unknown
}

/** How long a round waits for a master. */
export interface RoundTimeout {
  readonly clock: InterruptibleClock
  readonly timeoutMs: Milliseconds
}

interface PendingRequest<Result> extends MasterRequest<Result> {
  response: Result | undefined
  failure?: unknown
  isOpen: boolean
  /** The round does not wait for a master that timed out before, if the others are a majority. */
  readonly isAwaited: boolean
}

/**
 * Sends a request to all masters in parallel. Waits at most `timeoutMs` for each, unless its response is
 * needed for a majority: on new connections all masters are slow.
 *
 * The round ends early when `isEnough` says that further responses could change nothing.
 */
export function broadcast<Result>(
  masters: readonly Master[],
  send: (master: Master) => Promise<Result>,
  { clock, timeoutMs }: RoundTimeout,
  isEnough: (round: readonly MasterRequest<Result>[]) => boolean = () => false,
): Promise<readonly MasterRequest<Result>[]> {
  const quorum = majority(masters.length)
  const needsAll = masters.filter(({ isUnresponsive }) => !isUnresponsive).length < quorum
  const requests = masters.map(
    (master): PendingRequest<Result> => ({
      master,
      pending: send(master),
      response: undefined,
      isOpen: true,
      isAwaited: needsAll || !master.isUnresponsive,
    }),
  )
  return new Promise((resolve) => {
    let state: 'early' | 'late' | 'over' = 'early'
    const check = (): void => {
      assert(state !== 'over', 'the votes of a round are final once it is over')
      const isComplete = !requests.some(({ isOpen, isAwaited }) => isOpen && isAwaited)
      const isOverdue = state === 'late' && isDecided(requests, quorum)
      if (!isComplete && !isOverdue && !isEnough(requests)) return
      state = 'over'
      clearAlarm()
      resolve(requests)
    }
    const clearAlarm = setAlarm(clock, timeoutMs, () => {
      state = 'late'
      for (const { master, isOpen } of requests) if (isOpen) master.isUnresponsive = true
      check()
    })
    for (const request of requests) {
      const settle = (response?: Result, failure?: unknown): void => {
        // The caller counts the responses more than once, so they must not change any more.
        if (state === 'over') return
        request.response = response
        request.failure = failure
        request.isOpen = false
        check()
      }
      request.pending.then(settle, (failure: unknown) => settle(undefined, failure))
    }
  })
}

/** Whether a majority has responded, or never will. */
function isDecided(requests: readonly PendingRequest<unknown>[], quorum: number): boolean {
  const responses = responseCount(requests)
  const open = requests.filter(({ isOpen }) => isOpen).length
  return responses >= quorum || responses + open < quorum
}

/** How many masters have responded in a round. */
export function responseCount(round: readonly MasterRequest<unknown>[]): number {
  return round.filter(({ response }) => response !== undefined).length
}
