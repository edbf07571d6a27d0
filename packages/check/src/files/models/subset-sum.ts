/** The limit on distinct amounts, because each one adds a level of recursion. */
const amountsMax = 2_000

/** Counts the steps of all searches in a history. */
export interface Budget {
  stepsLeft: number
}

/** One amount, how often it may be taken, and what it and all smaller amounts can add up to. */
interface Level {
  readonly amount: bigint
  readonly count: bigint
  readonly min: bigint
  readonly max: bigint
  readonly divisor: bigint
}

const baseLevel: Level = { amount: 0n, count: 0n, min: 0n, max: 0n, divisor: 0n }

/**
 * Whether some of the amounts add up to a sum; `undefined` if the budget ends first. `counts` says how often each
 * amount may be taken, and has no 0. The search takes large amounts first, and keeps within reach of the rest.
 */
export function hasSubsetSum(
  counts: ReadonlyMap<bigint, number>,
  sum: bigint,
  budget: Budget,
): boolean | undefined {
  if (sum === 0n || counts.has(sum)) return true
  if (counts.size > amountsMax || (budget.stepsLeft -= stepsPerTry * counts.size) <= 0)
    return undefined
  const levels = [baseLevel]
  for (const amount of [...counts.keys()].sort((a, b) => (abs(a) < abs(b) ? -1 : 1))) {
    const [below, count] = [levels.at(-1)!, BigInt(counts.get(amount)!)]
    const [min, max] = amount < 0n ? [amount * count, 0n] : [0n, amount * count]
    const divisor = gcdOf(abs(amount), below.divisor)
    levels.push({ amount, count, min: below.min + min, max: below.max + max, divisor })
  }
  const failed = new Set<bigint>()
  const reaches = (depth: number, rest: bigint): boolean => {
    const [{ amount, count, min, max, divisor }, below] = [levels[depth]!, levels[depth - 1]]
    budget.stepsLeft -= stepsPerTry
    if (rest === 0n) return true
    if (below === undefined || rest < min || rest > max || rest % divisor !== 0n) return false
    const state = rest * BigInt(levels.length) + BigInt(depth)
    if (failed.has(state)) return false
    const [low, high] = amount > 0n ? [below.max, below.min] : [below.min, below.max]
    const [timesMin, timesMax] = [(rest - low) / amount, (rest - high) / amount]
    for (
      let times = timesMax < count ? timesMax : count;
      times >= 0n && times >= timesMin;
      times--
    ) {
      if (reaches(depth - 1, rest - times * amount)) return true
      if (budget.stepsLeft <= 0) return false
    }
    if (failed.size < failedMax) failed.add(state)
    return false
  }
  return reaches(levels.length - 1, sum) || (budget.stepsLeft > 0 ? false : undefined)
}

/** Arithmetic on a `bigint` costs about as much as this many steps of other searches. */
const stepsPerTry = 4
const failedMax = 1_000_000

function abs(amount: bigint): bigint {
  return amount < 0n ? -amount : amount
}

function gcdOf(a: bigint, b: bigint): bigint {
  return b === 0n ? a : gcdOf(b, a % b)
}
