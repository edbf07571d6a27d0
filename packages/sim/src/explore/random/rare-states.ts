/**
 * Keeps a state for each feature that random runs have shown, and hands out those whose feature is rare. Returning
 * to such a state saves the luck that it took to get there (Ecoffet et al., 'First return, then explore', 2021).
 *
 * Features know no protocol. They are what a server did with an input, the order of its marks and restarts, and how
 * the servers' looks compare with each other.
 */
import { streamSeed } from '@lockstep/process/internal'
import { copySharing } from '../plain-data.ts'
import type { Stream } from '../../draws.ts'
import type { Move } from '../round.ts'
import { oneOf } from './run-profile.ts'
import type { RunState } from './run-tree.ts'

interface Feature {
  /** How often a run has shown it, or has started from it. */
  visits: number
  /** Of those that show it, one with the fewest rounds. */
  state: RunState
}

/** A draw takes the rarest of this many features. */
const tournamentSize = 6

export class RareStates {
  readonly #byName = new Map<string | number, Feature>()
  /** The features of steps, of pairs of marks, and of looks. Each family gets an equal share of the draws. */
  readonly #families: readonly [Feature[], Feature[], Feature[]] = [[], [], []]
  /** How often each server has reached each mark on the way to a state. */
  readonly #marks = new WeakMap<RunState, ReadonlyMap<string, number>>()

  add(state: RunState): void {
    const [steps, repeats, looks] = this.#families
    const marks = new Map(state.parent && this.#marks.get(state.parent))
    for (const move of state.round.moves) {
      this.#visit(steps, stepFeature(move), state)
      for (const mark of move.to.marks) {
        const key = `${move.input.nodeIndex} ${mark}`
        marks.set(key, Math.min(3, (marks.get(key) ?? 0) + 1))
        const counts = state.states.map((_, index) => marks.get(`${index} ${mark}`) ?? 0)
        this.#visit(repeats, `${mark} ${counts.sort((a, b) => a - b).join()}`, state)
      }
    }
    this.#marks.set(state, marks)
    if (state.states.every(({ look }, at) => look === state.parent?.states[at]?.look)) return
    for (const name of lookFeatures(state)) this.#visit(looks, name, state)
  }

  draw(stream: Stream): RunState | undefined {
    const family = oneOf(stream, this.#families)
    if (family.length === 0) return undefined
    const rarest = Array.from({ length: tournamentSize }, () => oneOf(stream, family)).reduce(
      (a, b) => (b.visits < a.visits ? b : a),
    )
    rarest.visits++
    return rarest.state
  }

  #visit(family: Feature[], name: string | number, state: RunState): void {
    let feature = this.#byName.get(name)
    if (feature === undefined) {
      feature = { visits: 0, state }
      this.#byName.set(name, feature)
      family.push(feature)
    }
    feature.visits++
    if (state.depth <= feature.state.depth) feature.state = state
  }
}

function stepFeature({ input: { event, message }, to }: Move): string {
  const sent = new Set(to.sends.map((one) => one.message?.type))
  for (const { observation } of to.observations)
    for (const { type } of observation.replies) sent.add(type)
  return `${message?.type ?? event.do} ${to.syncs > 0} ${[...sent].join()} ${to.marks.join()}`
}

/** For each pair of fields, how the servers rank in both, such as 'the longest log is in the oldest term'. */
function lookFeatures({ states }: RunState): readonly number[] {
  const looks = states.map(({ look }) => fieldsOf(look?.value))
  const length = Math.min(fieldsMax, Math.max(...looks.map((fields) => fields.length)))
  const ranks = Array.from({ length }, (_, at) => {
    const values = looks.map((fields) => fields[at])
    return values.map((own) => rankOf(own, values))
  })
  const features: number[] = []
  for (const [a, first] of ranks.entries()) {
    for (let b = a; b < length; b++) {
      let sum = 0
      for (const [at, rank] of first.entries())
        sum += mix(mix(a * fieldsMax + b, rank), ranks[b]?.[at] ?? 0)
      features.push(sum >> 2)
    }
  }
  return features
}

const fieldsMax = 16

function mix(hash: number, word: number): number {
  const product = Math.imul(Math.imul(hash + 1, 0x85ebca6b) ^ word, 0x9e3779b1)
  return product ^ (product >>> 15)
}

function fieldsOf(look: unknown): readonly unknown[] {
  return typeof look === 'object' && look !== null && !Array.isArray(look)
    ? Object.values(look)
    : [look]
}

/** Ranks small numbers and lists, and keeps flags and single words. Anything else, such as a digest, would make every state rare. */
function rankOf(own: unknown, all: readonly unknown[]): number {
  if (typeof own === 'boolean') return Number(own)
  if (typeof own === 'string') return /^[\p{L}-]+$/u.test(own) ? streamSeed(0, own) : 0
  if (typeof own === 'number')
    return Math.abs(own) < 2 ** 16 ? all.filter((other) => Number(other) > own).length : 0
  if (!Array.isArray(own)) return 0
  const lists = all.filter((other) => Array.isArray(other))
  const diverging = lists.filter((other) => {
    const last = Math.min(own.length, other.length) - 1
    return copySharing(own[last], other[last]) !== other[last]
  })
  return diverging.length * all.length + lists.filter((other) => other.length > own.length).length
}
