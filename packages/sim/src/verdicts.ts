import { type History, type NodeId, type Verdict, worded, type WordedFact } from '@lockstep/process'
import { microseconds } from './clock.ts'
import type { Judge, Lab } from './lab/lab.ts'
import { belongsTo, finalReaderId, personId } from './lab/participant.ts'
import { Speaker } from './lab/speaker.ts'
import type { ResolvedScenario } from './scenario.ts'
import type { RecordedViolation } from './world.ts'

const english = new Speaker()

/** The results of a run other than its history. */
export interface Evidence {
  readonly scenario: Pick<ResolvedScenario, 'healMs' | 'work'>
  readonly messages: number
  readonly violations: readonly RecordedViolation[]
  readonly steps: number
  /** Whether the lab has invariants, and the run checked them. */
  readonly hasInvariants: boolean
  /** A client that awaits something outside the simulation. */
  readonly escaped: NodeId | undefined
  /** The limit that cut the run short. */
  readonly limit: WordedFact | undefined
  /** The number of the schedule's event that could not happen, counted from 1. */
  readonly impossible?: number | undefined
  /** Clients whose operations did not end in time. */
  readonly unfinished: readonly NodeId[]
  /** Clients that were waiting for the time of their next operation. */
  readonly notDue?: readonly NodeId[]
  /** When the run ended, in microseconds. */
  readonly end?: number
  /** Whether drawn faults left the cluster without a quorum, so that no progress is promised. */
  readonly hasLostQuorum?: boolean
  /** Whether a lasting fault kept the final reads from beginning. */
  readonly hasLastingFaults?: boolean
  /** The time that the settings need to recover, if the final reads had less than that after the last fault. */
  readonly lackedMs?: number | undefined
  /** The replicas that never caught up. */
  readonly lagging?: readonly NodeId[]
}

/** A run's verdicts: the checkers that had something to examine, the demands, liveness, then invariants. */
export function judge<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  history: History<Op, Value>,
  evidence: Evidence,
): Verdict[] {
  const { scenario, messages } = evidence
  // The history may lack what an invariant saw, such as a write whose client had given up.
  const broken = evidence.violations[0]?.invariant
  const seen = evidence.hasLastingFaults === true ? withoutFinality(history) : history
  const judged = lab.judges.flatMap((one) => {
    const verdict = one.judge(seen)
    return verdict === undefined || (verdict.is === 'holds' && one.name === broken) ? [] : [verdict]
  })
  const isUnchecked = judged.length === 0 && !evidence.hasInvariants
  const invariants = invariantsVerdict(
    evidence,
    isUnchecked ? 'nothing-judged' : evidence.hasInvariants ? 'invariants-held' : 'nothing-threw',
  )
  if (evidence.hasLastingFaults === true)
    return [...judged, invariants, cutShortVerdict(evidence) ?? lastingVerdict(lab.judges, history)]
  const others = [
    ...(lab.demands ?? []).map((demand) => demand.judge(history, scenario, messages)),
    cutShortVerdict(evidence) ?? progressVerdict(history, evidence),
  ]
  // The first verdict summarizes a passing run, so it must not hide that safety was not checked.
  return isUnchecked ? [invariants, ...others] : [...judged, ...others, invariants]
}

/** The verdicts of the lab's checkers that had something to examine. */
export function judgeHistory<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  history: History<Op, Value>,
): Verdict[] {
  return lab.judges.flatMap((one) => one.judge(history) ?? [])
}

/**
 * Returns the worst verdict: a violation, else an unknown, else the first. A violation that names its step
 * comes before the others, because clients see the damage later.
 */
export function worstOf(verdicts: readonly Verdict[]): Verdict {
  return (
    verdicts.find((verdict) => verdict.is === 'violated' && verdict.step !== undefined) ??
    verdicts.find(({ is }) => is === 'violated') ??
    verdicts.find(({ is }) => is === 'unknown') ??
    verdicts[0] ?? {
      is: 'unknown',
      by: 'nobody',
      ...english.stated(worded('sim.nothing-yet', 'There is nothing to judge yet.')),
    }
  )
}

function invariantsVerdict({ violations, steps }: Evidence, say: string): Verdict {
  const first = violations[0]
  if (first === undefined) {
    return { is: 'holds', ...english.stated({ say, steps }) }
  }
  const { invariant: by, text, fact, step } = first
  return { is: 'violated', by, text, ...(fact && { fact }), step }
}

/** While a fault lasts, the system may still be recovering. So the final reads count as those of any client. */
function withoutFinality<Op, Value>(history: History<Op, Value>): History<Op, Value> {
  return history.map((event) =>
    belongsTo(event.client, finalReaderId) ? { ...event, client: personId } : event,
  )
}

/** Names what was not checked because a fault lasts. Progress is not promised then, but a checker's verdict may be missing. */
function lastingVerdict(
  judges: readonly Pick<Judge<never, never>, 'needsFinalReads'>[],
  history: History,
): Verdict {
  const hasRead = history.some(
    ({ type, client }) => type === 'ok' && belongsTo(client, finalReaderId),
  )
  return !hasRead && judges.some(({ needsFinalReads }) => needsFinalReads === true)
    ? { is: 'unknown', by: 'liveness', ...english.stated({ say: 'lasting-undecided' }) }
    : { is: 'holds', ...english.stated({ say: 'lasting-safety-only' }) }
}

/** Why the run did not go as its scenario says; `undefined` if it did. */
function cutShortVerdict({ escaped, limit, impossible }: Evidence): Verdict | undefined {
  const by = 'liveness'
  if (limit !== undefined) return { is: 'unknown', by, ...english.stated(limit) }
  if (impossible !== undefined) {
    const fact = worded(
      'sim.impossible',
      'Event {n} of the schedule cannot happen, so the run went on without the rest',
      { n: impossible },
    )
    return { is: 'unknown', by: 'schedule', ...english.stated(fact) }
  }
  if (escaped !== undefined) {
    const fact = worded(
      'sim.escaped',
      'Client {client} waits for something outside of the simulated world',
      { client: escaped },
    )
    return { is: 'unknown', by, ...english.stated(fact) }
  }
  return undefined
}

/** A run that ended before its settings allow a recovery has shown no lack of progress. */
function progressVerdict(history: History, evidence: Evidence): Verdict {
  if (evidence.hasLostQuorum === true)
    return { is: 'holds', ...english.stated({ say: 'no-quorum-safety-only' }) }
  if (hasEndedAtWork(history, evidence)) {
    const text = 'The run ended before its work did, so progress is undecided'
    return { is: 'unknown', by: 'liveness', ...english.stated(worded('sim.work-left', text)) }
  }
  const verdict = livenessVerdict(history, evidence)
  const { lackedMs: ms } = evidence
  if (ms === undefined || verdict.is !== 'violated' || !hasFailedReads(history)) return verdict
  const text =
    'The run ended before the {ms} ms that these settings may need to recover, so progress is undecided'
  return { is: 'unknown', by: 'liveness', ...english.stated(worded('sim.too-early', text, { ms })) }
}

/**
 * Whether the unfinished clients only lacked time. Each of them waits for a later operation's time. Or, within the last
 * timeout, it had a success and lost no operation, and it has not waited for longer. The final reads have all the time that they need.
 */
function hasEndedAtWork(history: History, evidence: Evidence): boolean {
  const { unfinished, notDue = [], scenario, end } = evidence
  if (end === undefined || unfinished.length === 0) return false
  if (unfinished.includes(finalReaderId) || hasFailedReads(history)) return false
  const since = end - microseconds(scenario.work.timeoutMs)
  const latest = [...new Map(history.map((event) => [event.id, event])).values()]
  return unfinished.every((id) => {
    if (notDue.includes(id)) return true
    const own = latest.filter(({ client }) => belongsTo(client, id))
    const isStuck = own.some(({ type, at }) => (at > since ? type === 'info' : type === 'invoke'))
    return !isStuck && own.some(({ type, at }) => type === 'ok' && at > since)
  })
}

/** After the heal every client must finish, every final read must succeed, and every replica must catch up. */
export function livenessVerdict(
  history: History,
  evidence: Pick<Evidence, 'unfinished' | 'lagging' | 'steps'>,
): Verdict {
  const { unfinished, lagging = [], steps } = evidence
  const by = 'liveness'
  const ends = new Map(history.map(({ id, type }) => [id, type]))
  const invoked = history.filter(({ type }) => type === 'invoke')
  if (unfinished.length > 0) {
    const description = english.stated({ say: 'unanswered', clients: unfinished })
    const waiting = invoked.filter(
      ({ id, client }) =>
        ends.get(id) === 'invoke' && unfinished.some((one) => belongsTo(client, one)),
    )
    // A client can also hang between two operations.
    if (waiting.length === 0) return { is: 'violated', by, ...description, step: steps - 1 }
    return { is: 'violated', by, ...description, operations: waiting.map(({ id }) => id) }
  }
  const reads = invoked.filter(({ client }) => belongsTo(client, finalReaderId))
  const failed = reads.filter(({ id }) => ends.get(id) !== 'ok')
  if (failed.length > 0) {
    const description = english.stated({
      say: 'reads-failed',
      reads: failed.length,
      all: reads.length,
    })
    return { is: 'violated', by, ...description, operations: failed.map(({ id }) => id) }
  }
  if (lagging.length > 0) {
    const description = english.stated({ say: 'lagging', nodes: lagging })
    return { is: 'violated', by, ...description, step: steps - 1 }
  }
  if (reads.length === 0) return { is: 'holds', ...english.stated({ say: 'clients-finished' }) }
  return { is: 'holds', ...english.stated({ say: 'live', reads: reads.length, all: reads.length }) }
}

/** Whether a final read has ended without a result. */
export function hasFailedReads(history: History): boolean {
  return history.some(
    ({ type, client }) => (type === 'fail' || type === 'info') && belongsTo(client, finalReaderId),
  )
}
