import type { Stream } from '../../draws.ts'
import { ignoreEndless } from '../endless-round.ts'
import type { FailingRun, FaultChooser } from '../round.ts'
import { oneOf } from './run-profile.ts'
import type { RunState, RunTree } from './run-tree.ts'

const roundsMax = 10
const requestCounts = [0, 1, 2, 3, 4]
const noFaults: FaultChooser = { ofMessage: () => undefined, ofDisk: () => undefined }

/** Most batches begin with a few requests and no faults, since a cluster that never worked has nothing to lose. */
export async function warmUp(
  tree: RunTree,
  root: RunState,
  stream: Stream,
  depthMax: number,
): Promise<RunState | FailingRun> {
  let state = root
  let requestsLeft = oneOf(stream, requestCounts)
  for (let left = Math.min(roundsMax, depthMax / 2); left >= 1 && requestsLeft > 0; left--) {
    const stimuli = tree.choicesAfter(state).filter((one) => 'input' in one)
    const timers = stimuli.filter(({ input }) => input.event.do === 'timeout')
    const requests = stimuli.filter(({ input }) => input.event.do === 'request')
    const freeTimers = timers.filter(({ counts }) => counts === undefined)
    const choices = [requests, freeTimers, timers].find(({ length }) => length > 0)
    if (choices === undefined) break
    if (choices === requests) requestsLeft--
    const next = await tree.play(state, oneOf(stream, choices), () => noFaults).catch(ignoreEndless)
    if (next !== undefined && 'violation' in next) return next
    state = next ?? state
  }
  return state
}
