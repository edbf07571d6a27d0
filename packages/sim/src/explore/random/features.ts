/** Abstractions of steps and states that know no protocol. They only steer random runs, so a collision does no harm. */
import { streamSeed } from '@lockstep/process/internal'
import type { NodeState } from '../node-states.ts'
import { copySharing } from '../plain-data.ts'
import type { Move } from '../round.ts'

/** For each field of the looks, each server's rank among the others. */
export type Ranks = readonly (readonly number[])[]

const fieldsMax = 16

/** What a server did with an input. */
export function stepFeature({ input: { event, message }, to }: Move): string {
  const sent = new Set(to.sends.map((one) => one.message?.type))
  for (const { observation } of to.observations)
    for (const { type } of observation.replies) sent.add(type)
  return `${message?.type ?? event.do} ${to.syncs > 0} ${[...sent].join()} ${to.marks.join()}`
}

export function ranksOf(states: readonly NodeState[]): Ranks {
  const looks = states.map(({ look }) => fieldsOf(look?.value))
  const length = Math.min(fieldsMax, Math.max(...looks.map((fields) => fields.length)))
  return Array.from({ length }, (_, at) => {
    const values = looks.map((fields) => fields[at])
    return values.map((own) => rankOf(own, values))
  })
}

/** A kind of stimulus at a server with these ranks, such as 'a read at a leader whose term is not the highest'. */
export function stimulusFeature(kind: string, ranks: Ranks, nodeIndex: number): number {
  return ranks.reduce((hash, field) => mix(hash, field[nodeIndex] ?? 0), streamSeed(0, kind)) >> 2
}

/** For each pair of fields, how the servers rank in both, such as 'the longest log is in the oldest term'. */
export function lookFeatures(ranks: Ranks): readonly number[] {
  const features: number[] = []
  for (const [a, first] of ranks.entries()) {
    for (let b = a; b < ranks.length; b++) {
      let sum = 0
      for (const [at, rank] of first.entries())
        sum += mix(mix(a * fieldsMax + b, rank), ranks[b]?.[at] ?? 0)
      features.push(sum >> 2)
    }
  }
  return features
}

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
