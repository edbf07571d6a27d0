import { ownCpuUs } from './processes.ts'

/** One implementation of a workload. */
export interface Contender {
  readonly name: string
  /** Does the work a number of times, and returns the last result. */
  run(times: number): unknown
}

export interface RoundOptions {
  readonly rounds: number
  /** About how long one contender works in one round. */
  readonly roundMs: number
}

/** The timing of one contender in one round. */
export interface Timing {
  readonly times: number
  readonly cpuMs: number
  readonly wallMs: number
}

/** Times contenders. All of them work in every round, and each round has another order. */
export async function inRounds(
  contenders: readonly Contender[],
  options: RoundOptions,
): Promise<readonly (readonly Timing[])[]> {
  const times: number[] = []
  for (const contender of contenders) times.push(await calibrate(contender, options.roundMs))
  const timings: Timing[][] = contenders.map(() => [])
  for (let round = 0; round < options.rounds; round += 1) {
    for (let turn = 0; turn < contenders.length; turn += 1) {
      const at = (round + turn) % contenders.length
      timings[at]?.push(await timed(contenders[at] as Contender, times[at] ?? 1))
    }
  }
  return timings
}

/**
 * The median. For an even number of values it is the mean of the two in the middle; for none it is
 * `NaN`.
 */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const half = sorted.length >> 1
  const upper = sorted[half] ?? Number.NaN
  const lower = sorted.length % 2 === 1 ? upper : (sorted[half - 1] ?? Number.NaN)
  return (lower + upper) / 2
}

/**
 * Ours divided by theirs: the median of the ratios of all rounds. A machine changes its pace from
 * one round to the next, so only figures of the same round are compared.
 */
export function medianRatio(ours: readonly number[], theirs: readonly number[]): number {
  return median(theirs.map((their, round) => (ours[round] ?? Number.NaN) / their))
}

/** The length of the JIT warm-up, in rounds. */
const warmUpRounds = 8

/** Warms a contender up, and returns how many iterations it runs in `ms`. */
async function calibrate(contender: Contender, ms: number): Promise<number> {
  let times = 1
  for (;;) {
    const { cpuMs } = await timed(contender, times)
    if (cpuMs >= ms * warmUpRounds) return Math.max(1, Math.round((times * ms) / cpuMs))
    times *= 2
  }
}

async function timed(contender: Contender, times: number): Promise<Timing> {
  const start = performance.now()
  const before = ownCpuUs()
  await contender.run(times)
  const cpuUs = ownCpuUs() - before
  return { times, cpuMs: cpuUs / 1000, wallMs: performance.now() - start }
}
