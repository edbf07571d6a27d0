/**
 * Linearizability: could one copy of the object, used by one client at a time, have produced these responses?
 *
 * A history is linearizable (Herlihy and Wing 1990) if its operations have an order that the model allows.
 * Each operation must take effect at one moment between its call and its return.
 *
 * An example: c1 puts 1 into a key that was missing, and c2 gets that key. The lines of c2 show three
 * different histories:
 *
 * ```text
 * time  ─────────────────────────────────▶
 * c1    ├──── put 1 ────┤
 * c2          ├── get: 1 ──┤               linearizable: put, get
 * c2          ├─ get: nothing ─┤           linearizable: get, put
 * c2                      ├ get: nothing ┤ not linearizable: the put had returned before
 * ```
 *
 * The problem is NP-complete. In practice the time grows with the length of the history. It grows
 * exponentially only with the number of operations that overlap. Three things keep the search short:
 *
 * - a memo of the configurations that were already tried;
 * - partitions that are checked separately;
 * - operations with an unknown outcome are tried only if nothing else helps (see `PartitionSearch`).
 *
 * Long histories also get shortcuts: a `Sweep` where few operations overlap, and two for registers with many
 * clients (see `PartitionCheck`). A shortcut only proves. What it cannot decide goes to the search.
 *
 * Operations that touch in time count as overlapping, unless they belong to one client. An operation with an
 * unknown outcome may take effect at any time after its call, or never.
 */
import { type History, type Verdict, worded } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { Model } from './model.ts'
import type { LinearizabilityResult } from './result.ts'
import { defaultStepsMax, HistorySearch, type SearchLimits, sliceSteps } from './search.ts'
import { Sweep } from './shortcuts/sweep.ts'
import { defaultThresholds, type Thresholds } from './shortcuts/thresholds.ts'

/** The limits of a check. */
export interface LinearizabilityOptions extends SearchLimits {
  /** Polled about every 20,000 steps. Returning false stops the search, and leaves the rest `unknown`. */
  readonly keepGoing?: () => boolean
}

/**
 * Checks a history for linearizability, until it is decided or a limit is reached.
 *
 * @throws `MalformedHistory` if no clients can have recorded this history.
 */
export function judgeLinearizable<Op, Value, State>(
  model: Model<Op, Value, State>,
  history: History<Op, Value>,
  options: LinearizabilityOptions = {},
): Verdict {
  return checkLinearizable(model, history, options).verdict
}

/**
 * Checks a history like `judgeLinearizable`, and also returns the details of the search.
 *
 * @throws `MalformedHistory` if no clients can have recorded this history.
 */
export function checkLinearizable<Op, Value, State>(
  model: Model<Op, Value, State>,
  history: History<Op, Value>,
  options: LinearizabilityOptions = {},
): LinearizabilityResult<Op, Value> {
  warnOfMisspelling(options, ['keepGoing'])
  return checkWithThresholds(model, history, options, defaultThresholds)
}

/** `checkLinearizable`, with a choice of when the shortcuts run. */
export function checkWithThresholds<Op, Value, State>(
  model: Model<Op, Value, State>,
  history: History<Op, Value>,
  options: LinearizabilityOptions,
  thresholds: Thresholds,
): LinearizabilityResult<Op, Value> {
  let isStopped = false
  const goesOn = (): boolean => !(isStopped ||= options.keepGoing?.() === false)
  const sweep = new Sweep(model, history)
  // The sweep's orders count a step for each operation, so they must fit within the limit.
  let isSweeping =
    history.length >= thresholds.sweepEventsMin &&
    history.length <= (options.stepsMax ?? defaultStepsMax)
  while (isSweeping) isSweeping = sweep.run(sliceSteps) && goesOn()
  const search = new HistorySearch(model, history, options, sweep.finish(), thresholds)
  let isSearching = !isStopped
  while (isSearching) isSearching = search.run(sliceSteps) === 'running' && goesOn()
  if (isStopped) search.stop(worded('check.stopped', 'the search was told to stop'))
  return search.result()
}
