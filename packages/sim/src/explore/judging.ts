import type { Message, NodeId, Process } from '@lockstep/process'
import { decodedCopy } from '../encoding.ts'
import { deepFreeze } from '../freeze.ts'
import type { Bounds, Exploring, Observation } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import { ExploreError } from './explore-error.ts'
import type { PlainData } from './plain-data.ts'

/** What the lab saw of a process. Equal looks are the same object. */
export interface Look {
  readonly number: number
  readonly value: unknown
  readonly levels: Bounds
  readonly isWithin: boolean
}

/** An observation, and the judge's answers to it by the number of the past. */
export interface Sighting {
  readonly observation: Observation
  readonly answers: Map<number, number | InvariantViolation>
}

/** The lab's judge, which is asked once for each past and observation. A past is a number; 0 is the empty one. */
export class Judging {
  readonly #exploring: Exploring
  readonly #bounds: Bounds
  readonly #data: PlainData
  readonly #looks = new Map<number, Look>()
  readonly #sightings = new Map<string, Sighting>()
  readonly #pasts: (readonly (readonly [string, unknown])[])[] = [[]]
  readonly #pastNumbers = new Map<number, number>()

  constructor(exploring: Exploring, bounds: Bounds, data: PlainData) {
    this.#exploring = exploring
    this.#bounds = bounds
    this.#data = data
    this.#pastNumbers.set(data.numberOf([]), 0)
  }

  lookAt(process: Process): Look {
    const seen = this.#exploring.look(process)
    const number = this.#data.numberOf(seen)
    let look = this.#looks.get(number)
    if (look === undefined) {
      const value = decodedCopy(seen)
      deepFreeze(value)
      const levels = this.#exploring.levels?.(value) ?? {}
      const isWithin = Object.entries(levels).every(
        ([name, level]) => level <= boundOf(this.#bounds, name),
      )
      look = { number, value, levels, isWithin }
      this.#looks.set(number, look)
    }
    return look
  }

  /** Every look so far, also those beyond the bounds. */
  get looks(): Iterable<Look> {
    return this.#looks.values()
  }

  sighting(
    node: NodeId,
    looks: readonly [before: Look | undefined, now: Look],
    request: Message | undefined,
    replies: readonly Message[],
  ): Sighting {
    const [before, look] = looks
    const talk = [request, ...replies].map((message) => this.#data.freeze(message))
    const key = `${node} ${before?.number} ${look.number} ${talk.join()}`
    let sighting = this.#sightings.get(key)
    if (sighting === undefined) {
      const observation = { node, look: look.value, before: before?.value, request, replies }
      sighting = { observation, answers: new Map() }
      this.#sightings.set(key, sighting)
    }
    return sighting
  }

  /** The past after a step, or what the step violates. */
  judge(past: number, { observation, answers }: Sighting): number | InvariantViolation {
    let answer = answers.get(past)
    if (answer === undefined) {
      const memory = new Map(this.#pasts[past])
      answer = this.#exploring.judge(observation, memory) ?? this.#numberOf(memory)
      answers.set(past, answer)
    }
    return answer
  }

  #numberOf(memory: ReadonlyMap<string, unknown>): number {
    const entries = [...memory].sort(([a], [b]) => (a < b ? -1 : 1))
    for (const [, value] of entries) this.#data.freeze(value)
    const content = this.#data.numberOf(entries)
    let number = this.#pastNumbers.get(content)
    if (number === undefined) {
      number = this.#pasts.push(entries) - 1
      this.#pastNumbers.set(content, number)
    }
    return number
  }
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
