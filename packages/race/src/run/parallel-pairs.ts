import { isDeepStrictEqual } from 'node:util'
import type { RaceStep } from '../result.ts'
import type { Statement } from '../statement.ts'
import type { Actor } from './actor.ts'
import { statementsIn } from './step-log.ts'

interface Pair {
  /** The shape of the actor's statement before them. It is empty at the actor's start. */
  readonly after: string
  /** In sorted order. */
  readonly shapes: readonly string[]
}

/**
 * Conflicting statements that two threads of one actor send in either order, such as a commit and the first read of an
 * `@Async` method. If the first to arrive went first, timing would decide even a serial run. So a run waits for both.
 */
export class ParallelPairs {
  readonly #pairs: Pair[] = []

  /** Compares two runs of one serial order, and returns whether they show a new pair. */
  learn(a: readonly RaceStep[], b: readonly RaceStep[]): boolean {
    const known = this.#pairs.length
    for (const actor of new Set(a.map((step) => step.actor))) {
      const pair = firstSwap(statementsOf(actor, a), statementsOf(actor, b))
      if (pair !== undefined && !this.#pairs.some((one) => isDeepStrictEqual(one, pair)))
        this.#pairs.push(pair)
    }
    return this.#pairs.length > known
  }

  /** The shapes that an actor is yet to send beside those that are held. */
  missingOf({ last, open }: Actor): readonly string[] {
    const isHeld = (shape: string): boolean =>
      open.some(({ state, statement }) => state === 'held' && statement.shape === shape)
    const isOpen = (shape: string): boolean => open.some((one) => one.statement.shape === shape)
    return this.#pairs
      .filter(({ after, shapes }) => after === (last?.statement.shape ?? '') && shapes.some(isHeld))
      .flatMap(({ shapes }) => shapes.filter((shape) => !isOpen(shape)))
  }
}

function statementsOf(actor: number, steps: readonly RaceStep[]): readonly Statement[] {
  return statementsIn(steps).flatMap((step) =>
    step.actor === actor && !step.isDelivery ? [step.statement] : [],
  )
}

/** The first difference, if it is one of order. State in the process shows as a statement that one run lacks. */
function firstSwap(ours: readonly Statement[], theirs: readonly Statement[]): Pair | undefined {
  const at = ours.findIndex(({ shape }, index) => shape !== theirs[index]?.shape)
  const [a, b] = [ours[at], theirs[at]]
  if (a === undefined || b === undefined || !(affects(a, b) || affects(b, a))) return undefined
  const isInBoth = ({ shape }: Statement): boolean =>
    countOf(shape, ours) === countOf(shape, theirs)
  if (!isInBoth(a) || !isInBoth(b)) return undefined
  return { after: ours[at - 1]?.shape ?? '', shapes: [a.shape, b.shape].sort() }
}

/** A thread does not wait for a broker, so two of its own statements may arrive in either order there. */
function affects({ kind, store, writes }: Statement, other: Statement): boolean {
  if (kind === 'read' || store === 'rabbitmq' || store !== other.store) return false
  const names = [...other.reads, ...other.writes]
  return writes.length === 0 || writes.some((name) => names.includes(name))
}

function countOf(shape: string, statements: readonly Statement[]): number {
  return statements.filter((statement) => statement.shape === shape).length
}
