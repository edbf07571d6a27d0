import { type NodeId, unreachable, type Verdict } from '@lockstep/process'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import type { Lab } from '../lab/lab.ts'
import { execute } from '../execution.ts'
import type { Scenario, ScheduledEvent } from '../scenario.ts'
import { scheduleEndMs } from '../schedule.ts'
import type { Counterexample } from './exploration.ts'
import { ExploreError } from './explore-error.ts'
import type { Input } from './inputs.ts'
import type { Move } from './rounds.ts'

type Path = readonly (readonly Move[])[]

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
  return { counterexample: { scenario, rounds: path.slice(1).map(lineOf) }, verdict }
}

function scheduleOf(path: Path): readonly ScheduledEvent[] {
  const counts = new Map<string, number>()
  return path.flatMap((moves) => {
    const inFlight: { readonly input: Input; readonly number: number }[] = []
    return moves.flatMap(({ input, to }): readonly ScheduledEvent[] => {
      const { event, message } = input
      const { node } = event
      const events: ScheduledEvent[] = []
      if (event.do === 'deliver') {
        const [sent] = inFlight.splice(
          inFlight.findIndex((one) => one.input === input),
          1,
        )
        events.push({ ...event, number: sent?.number ?? 0, type: message?.type ?? '' })
      } else if (event.do !== 'start') events.push(event)
      for (const sent of to.sends) {
        const link = `${node}>${sent.event.node}`
        const number = (counts.get(link) ?? 0) + 1
        counts.set(link, number)
        inFlight.push({ input: sent, number })
      }
      return [...events, ...Array.from({ length: to.syncs }, () => ({ do: 'sync', node }) as const)]
    })
  })
}

/** 'n1: the timer election fires; n2 gets RequestVote; n1 gets Vote'. */
function lineOf(moves: readonly Move[]): string {
  const received = new Map<NodeId, string[]>()
  for (const { input } of moves.slice(1)) {
    received.set(input.event.node, [
      ...(received.get(input.event.node) ?? []),
      input.message?.type ?? '',
    ])
  }
  const messages = [...received].map(
    ([node, types]) => `${node} gets ${[...new Set(types)].join(', ')}`,
  )
  return [...moves.slice(0, 1).map(({ input }) => stimulusText(input)), ...messages].join('; ')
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
    case 'start':
    case 'deliver':
      return event.node
    default:
      return unreachable(event)
  }
}
