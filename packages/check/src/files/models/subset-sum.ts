/** A longer list of different amounts is not searched, because each one is a level of recursion. */
const amountsMax = 2_000

/** Counts the steps of all searches in a history. */
export interface Budget {
  stepsLeft: number
}

/** One amount, how often it may be taken, and what it and all smaller amounts can add up to. */
interface Level {
  readonly amount: bigint
  readonly count: bigint
  readonly least: bigint
  readonly most: bigint
  readonly divisor: bigint
}

const nothing: Level = { amount: 0n, count: 0n, least: 0n, most: 0n, divisor: 0n }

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
  const levels = [nothing]
  for (const amount of [...counts.keys()].sort((a, b) => (sizeOf(a) < sizeOf(b) ? -1 : 1))) {
    const [below, count] = [levels.at(-1)!, BigInt(counts.get(amount)!)]
    const [least, most] = amount < 0n ? [amount * count, 0n] : [0n, amount * count]
    const divisor = gcdOf(sizeOf(amount), below.divisor)
    levels.push({ amount, count, least: below.least + least, most: below.most + most, divisor })
  }
  const failed = new Set<bigint>()
  const reaches = (depth: number, rest: bigint): boolean => {
    const [{ amount, count, least, most, divisor }, below] = [levels[depth]!, levels[depth - 1]]
    budget.stepsLeft -= stepsPerTry
    if (rest === 0n) return true
    if (below === undefined || rest < least || rest > most || rest % divisor !== 0n) return false
    const state = rest * BigInt(levels.length) + BigInt(depth)
    if (failed.has(state)) return false
    const [low, high] = amount > 0n ? [below.most, below.least] : [below.least, below.most]
    const [fewest, mostTimes] = [(rest - low) / amount, (rest - high) / amount]
    for (
      let times = mostTimes < count ? mostTimes : count;
      times >= 0n && times >= fewest;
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

function sizeOf(amount: bigint): bigint {
  return amount < 0n ? -amount : amount
}

function gcdOf(a: bigint, b: bigint): bigint {
  return b === 0n ? a : gcdOf(b, a % b)
}
