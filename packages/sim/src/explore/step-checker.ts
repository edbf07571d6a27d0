import type { Message, NodeId, Process } from '@lockstep/process'
import { decodedCopy } from '../encoding.ts'
import { deepFreeze } from '../freeze.ts'
import type { Bounds, Exploring, Observation } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import { ExploreError } from './explore-error.ts'
import type { PlainData } from './plain-data.ts'

/** An interned result of the lab's `look`: the part of a process's state that its checker needs. */
export interface Projection {
  readonly number: number
  readonly value: unknown
  readonly levels: Bounds
  /** Whether the widest of the searches that share this checker allows these levels. */
  readonly isWithin: boolean
}

/** An interned observation, with the checker's cached results by `checkerState`. */
export interface CachedObservation {
  readonly observation: Observation
  readonly results: Map<number, number | InvariantViolation>
}

/** Memoizes the lab's step checker. `checkerState` is the ID of the checker's state; 0 is the empty state. */
export class StepChecker {
  readonly #exploring: Exploring
  readonly #bounds: Bounds
  readonly #data: PlainData
  readonly #projections = new Map<number, Projection>()
  readonly #observations = new Map<string, CachedObservation>()
  readonly #states: (readonly (readonly [string, unknown])[])[] = [[]]
  readonly #stateIds = new Map<number, number>()

  constructor(exploring: Exploring, bounds: Bounds, data: PlainData) {
    this.#exploring = exploring
    this.#bounds = bounds
    this.#data = data
    this.#stateIds.set(data.numberOf([]), 0)
  }

  project(process: Process): Projection {
    const projected = this.#exploring.look(process)
    const number = this.#data.numberOf(projected)
    let look = this.#projections.get(number)
    if (look === undefined) {
      const value = decodedCopy(projected)
      deepFreeze(value)
      const levels = this.#exploring.levels?.(value) ?? {}
      look = { number, value, levels, isWithin: isWithin(levels, this.#bounds) }
      this.#projections.set(number, look)
    }
    return look
  }

  cachedObservation(
    node: NodeId,
    projections: readonly [before: Projection | undefined, now: Projection],
    request: Message | undefined,
    replies: readonly Message[],
  ): CachedObservation {
    const [before, look] = projections
    const messages = [request, ...replies].map((message) => this.#data.freeze(message))
    const key = `${node} ${before?.number} ${look.number} ${messages.join()}`
    let cachedObservation = this.#observations.get(key)
    if (cachedObservation === undefined) {
      const observation = { node, look: look.value, before: before?.value, request, replies }
      cachedObservation = { observation, results: new Map() }
      this.#observations.set(key, cachedObservation)
    }
    return cachedObservation
  }

  /** Returns the checker's state after a step, or the violation. */
  judge(
    checkerState: number,
    { observation, results }: CachedObservation,
  ): number | InvariantViolation {
    let result = results.get(checkerState)
    if (result === undefined) {
      const state = new Map(this.#states[checkerState])
      result = this.#exploring.judge(observation, state) ?? this.#numberOf(state)
      results.set(checkerState, result)
    }
    return result
  }

  #numberOf(state: ReadonlyMap<string, unknown>): number {
    const entries = [...state].sort(([a], [b]) => (a < b ? -1 : 1))
    for (const [, value] of entries) this.#data.freeze(value)
    const content = this.#data.numberOf(entries)
    let number = this.#stateIds.get(content)
    if (number === undefined) {
      number = this.#states.push(entries) - 1
      this.#stateIds.set(content, number)
    }
    return number
  }
}

export function isWithin(levels: Bounds, bounds: Bounds): boolean {
  return Object.entries(levels).every(([name, level]) => level <= boundOf(bounds, name))
}

/** The bound that a lab's level, request or timer names. */
export function boundOf(bounds: Bounds, name: string): number {
  const bound = bounds[name]
  if (bound !== undefined) return bound
  throw new ExploreError(
    'bad-search',
    `The lab counts '${name}', so its exploring.bounds must have it.`,
  )
}
