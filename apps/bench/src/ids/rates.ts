import { Uniqueness } from '@lockstep/check'
import { inRounds, median, type RoundOptions } from '../rounds.ts'
import { type IdContender, idContenders } from './contenders.ts'

/** How fast one generator is, and how many ids it repeats. */
export interface IdRateRow {
  readonly makes: string
  readonly generator: string
  /** Ids per CPU second. */
  readonly perCpuSecond: number
  /**
   * Ids per second of real time. There are fewer if the generator waits, or if others use the
   * machine.
   */
  readonly perSecond: number
  /** How many ids of one burst by the real clock were repeated. */
  readonly duplicates: number
  readonly burst: number
}

export interface IdRateOptions extends RoundOptions {
  /** How many ids of each generator are checked for duplicates. */
  readonly burst: number
}

/**
 * Times all generators in the same rounds, and counts their repeated ids. The figures are medians
 * of the rounds.
 */
export async function benchIds(options: IdRateOptions): Promise<readonly IdRateRow[]> {
  const contenders = idContenders()
  const timings = await inRounds(contenders, options)
  return contenders.map((contender, at) => {
    const rounds = timings[at] ?? []
    const ids = contender.idsPerIteration ?? 1
    return {
      makes: contender.makes,
      generator: contender.name,
      perCpuSecond: rate(rounds.map(({ times, cpuMs }) => (times * ids) / cpuMs)),
      perSecond: rate(rounds.map(({ times, wallMs }) => (times * ids) / wallMs)),
      duplicates: duplicatesOf(contender, options.burst),
      burst: options.burst,
    }
  })
}

function rate(perMs: readonly number[]): number {
  return Number((median(perMs) * 1000).toPrecision(3))
}

/** Counts repeated ids in one burst. */
export function duplicatesOf(contender: Pick<IdContender, 'name' | 'next'>, burst: number): number {
  const ids = Array.from({ length: burst }, () => contender.next())
  const unique = new Uniqueness()
  unique.add(contender.name, ids as readonly bigint[] | readonly string[])
  return unique.duplicates()
}
