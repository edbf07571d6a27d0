import { type NodeId, unreachable, type Verdict } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import type { Lab } from '../lab/lab.ts'
import { execute } from '../execution.ts'
import type { Scenario, ScheduledEvent } from '../scenario.ts'
import { scheduleEndMs } from '../schedule.ts'
import type { Counterexample } from './exploration.ts'
import { ExploreError } from './explore-error.ts'
import type { Input } from './inputs.ts'
import type { Deviation, Round } from './rounds.ts'

type Path = readonly Round[]

/**
 * Writes rounds as a scenario, and replays it in the simulator. Returns the verdict of that run.
 *
 * @throws {ExploreError} when the simulator does not find the violation that the search found.
 */
export async function confirmByReplay<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  base: Scenario<Config, Op>,
  path: Path,
  { invariant, text }: InvariantViolation,
): Promise<{ readonly counterexample: Counterexample<Config, Op>; readonly verdict: Verdict }> {
  const schedule = scheduleOf(path)
  const endMs = scheduleEndMs(schedule)
  const scenario = { ...base, schedule, healMs: endMs + 10 }
  const execution = execute(lab, scenario, { keeping: { rows: 'none' } })
  await execution.advance({ untilMs: endMs })
  const { steps } = execution
  await execution.advance()
  const { verdict, verdicts } = execution.finish()
  const isFollowed = !verdicts.some((one) => one.is === 'unknown' && one.by === 'schedule')
  if (!isFollowed || verdict.is !== 'violated' || (verdict.step ?? Infinity) > steps) {
    const reasons = verdicts.filter(({ is }) => is !== 'holds').map((one) => one.text)
    throw new ExploreError(
      'replay-mismatch',
      `The search found a violation of '${invariant}' (${text}), but the simulator does not: ${reasons.join('; ') || verdict.text}. A process or the lab's exploring may depend on more than its inputs. The scenario: ${JSON.stringify(scenario)}`,
    )
  }
  // The start of the servers is worth a line only if more went wrong than lost messages.
  const rounds = path.filter(
    ({ deviations }, index) =>
      index > 0 || deviations.some(({ is }) => is !== 'partitions' && is !== 'cuts'),
  )
  return { counterexample: { scenario, rounds: rounds.map(lineOf) }, verdict }
}

/** A message, and its number on its link. */
interface Numbered {
  readonly input: Input
  readonly number: number
  readonly round: number
  isDelivered: boolean
}

function scheduleOf(path: Path): readonly ScheduledEvent[] {
  const counts = new Map<string, number>()
  const sent: Numbered[] = []
  return path.flatMap(({ moves }, round) =>
    moves.flatMap(({ input, to }): readonly ScheduledEvent[] => {
      const { event, message } = input
      const { node } = event
      const events: ScheduledEvent[] = []
      if (event.do === 'deliver') {
        events.push({ ...event, number: deliver(sent, input, round), type: message?.type ?? '' })
      } else if (event.do !== 'start') events.push(event)
      for (const one of to.sends) {
        const link = `${node}>${one.event.node}`
        const number = (counts.get(link) ?? 0) + 1
        counts.set(link, number)
        sent.push({ input: one, number, round, isDelivered: false })
      }
      return [...events, ...Array.from({ length: to.syncs }, () => ({ do: 'sync', node }) as const)]
    }),
  )
}

/** Picks one of the equal messages: the first of this round, else a late one, else a duplicate. */
function deliver(sent: readonly Numbered[], input: Input, round: number): number {
  const equal = sent.filter((one) => one.input === input)
  const waiting = equal.filter(({ isDelivered }) => !isDelivered)
  const chosen = waiting.find((one) => one.round === round) ?? waiting.at(-1) ?? equal.at(-1)
  if (chosen === undefined) return 0
  chosen.isDelivered = true
  return chosen.number
}

/** 'n1: the timer election fires; n2 gets RequestVote; n1 gets Vote'. */
function lineOf({ moves, deviations }: Round): string {
  const [first] = moves
  const parts = first === undefined ? [] : [stimulusText(first.input)]
  let received = new Map<NodeId, Set<string>>()
  const flush = (): void => {
    for (const [node, types] of received) parts.push(`${node} gets ${[...types].join(', ')}`)
    received = new Map()
  }
  for (const [index, { input }] of moves.entries()) {
    const { event, message } = input
    if (event.do === 'deliver') {
      received.set(event.node, (received.get(event.node) ?? new Set()).add(message?.type ?? ''))
    } else if (event.do === 'restart' && index > 0) {
      flush()
      const writes = counted(moves[index - 1]?.to.unsynced ?? 0, 'unsynced write')
      parts.push(`${event.node} crashes, keeps ${event.kept ?? 0} of ${writes}, and restarts`)
    }
  }
  flush()
  return [...parts, ...deviations.flatMap((one) => deviationText(one) ?? [])].join('; ')
}

/** A partition shows in who gets messages, and a crash is one of the moves. */
function deviationText({ is, input: { event, message } }: Deviation): string | undefined {
  const sent = `${message?.type ?? ''} to ${event.node}`
  switch (is) {
    case 'stalls':
      return `${event.node}'s disk stalls`
    case 'cuts':
      return `${sent} and all later messages are lost`
    case 'overlaps':
      return `${sent} and all later messages are held back`
    case 'delays':
      return `${sent} is late or lost`
    case 'duplicates':
      return `a copy of ${sent} is held back`
    case 'partitions':
    case 'partialWrites':
      return undefined
    default:
      return unreachable(is)
  }
}

function stimulusText({ event }: Input): string {
  switch (event.do) {
    case 'timeout':
      return `${event.node}'s timer '${event.timer}' fires`
    case 'request':
      return `${event.node} gets the request '${event.name}'`
    case 'hang-up':
      return `${event.node} loses its connection from ${event.from}`
    case 'sync':
      return `${event.node}'s stalled disk syncs`
    case 'restart':
      return `${event.node} crashes and restarts`
    case 'lose-disk':
      return `${event.node} loses its disk`
    case 'deliver':
      return 'messages of an earlier round arrive'
    case 'start':
      return 'the nodes start'
    default:
      return unreachable(event)
  }
}
