/** Isolation levels by what a database may do, without any graph. This tries every order of the commits. */
import type { IsolationLevel, Step } from '../../src/isolation/index.ts'

export interface Txn {
  readonly client: string
  readonly from: number
  readonly to: number
  readonly ending: 'ok' | 'fail' | 'info'
  readonly steps: readonly Step[]
}

type State = ReadonlyMap<unknown, unknown>

function written(state: State, [f, key, value]: Step): State {
  if (f === 'r') return state
  return new Map(state).set(key, f === 'w' ? value : [...((state.get(key) as []) ?? []), value])
}

const textOf = (value: unknown): string => JSON.stringify([value ?? []].flat())

/** Whether a transaction can commit after `before`, which left `states`, the empty one first. */
function fits(
  txn: Txn,
  before: readonly Txn[],
  states: readonly State[],
  level: IsolationLevel,
): boolean {
  const precedes = (other: Txn): boolean =>
    other.ending === 'ok' &&
    other.to < txn.from &&
    (level.includes('session') ? other.client === txn.client : level.startsWith('str'))
  const writesKey = ({ steps }: Txn, key: unknown): boolean =>
    steps.some((step) => step[0] !== 'r' && step[1] === key)
  const sees = (state: State, at: number): boolean => {
    const step = txn.steps[at] as Step
    const own = txn.steps.slice(0, at).reduce(written, state)
    return txn.ending !== 'ok' || step[0] !== 'r' || textOf(own.get(step[1])) === textOf(step[2])
  }
  if (level === 'read-committed') {
    return txn.steps.every(([, key], at) => {
      const isLocked = writesKey({ ...txn, steps: txn.steps.slice(0, at) }, key)
      return states.slice(isLocked ? -1 : 0).some((state) => sees(state, at))
    })
  }
  return states.some((snapshot, count) => {
    const missed = before.slice(count)
    if (missed.length > 0 && !level.includes('snapshot')) return false
    const conflicts = (other: Txn): boolean =>
      txn.steps.some(([f, key]) => f !== 'r' && writesKey(other, key))
    return (
      !missed.some((one) => precedes(one) || conflicts(one)) &&
      txn.steps.every((_, at) => sees(snapshot, at))
    )
  })
}

function* ordersOf<Item>(items: readonly Item[]): Generator<readonly Item[]> {
  if (items.length === 0) yield []
  for (const first of items)
    for (const rest of ordersOf(items.filter((item) => item !== first))) yield [first, ...rest]
}

/**
 * Reads may be dirty, so only the committed writes need an order. Each list must keep it. Where all reads of a
 * key agree, what they lack comes after what they show.
 */
function isReadUncommitted(all: readonly Txn[]): boolean {
  const committed = all.filter(({ ending }) => ending === 'ok')
  const writes = all.flatMap((txn) =>
    txn.steps.flatMap(([f, key, value]) => (f === 'r' ? [] : [{ txn, key, value }])),
  )
  const reads = committed.flatMap(({ steps }) =>
    steps.flatMap(([f, key, seen]) => (f === 'r' ? [{ key, list: [seen ?? []].flat() }] : [])),
  )
  const isWritten = ({ key, list }: (typeof reads)[number]): boolean =>
    new Set(list).size === list.length &&
    list.every((value) => writes.some((one) => one.key === key && one.value === value))
  const keeps = (order: readonly Txn[], { key, list }: (typeof reads)[number]): boolean => {
    const own = writes.filter((one) => one.key === key && one.txn.ending === 'ok')
    const rankOf = (value: unknown): number[] =>
      own.filter((one) => one.value === value).map(({ txn }) => order.indexOf(txn))
    const isLongest = reads.every(
      (other) => other.key !== key || other.list.every((value, i) => value === list[i]),
    )
    const lacked = own.filter(({ value }) => isLongest && !list.includes(value as number))
    const ranks = [
      ...list.flatMap(rankOf),
      ...lacked.flatMap(({ value }) => rankOf(value)).sort((a, b) => a - b),
    ]
    return ranks.every((rank, i) => rank >= (ranks[i - 1] ?? 0))
  }
  const hasLists = all.some(({ steps }) => steps.some(([f]) => f === 'append'))
  if (!reads.every(isWritten)) return false
  return (
    !hasLists || [...ordersOf(committed)].some((order) => reads.every((read) => keeps(order, read)))
  )
}

export function holdsByBruteForce(all: readonly Txn[], level: IsolationLevel): boolean {
  if (level === 'read-uncommitted') return isReadUncommitted(all)
  const mustPrecede = (a: Txn, b: Txn): boolean =>
    a.ending === 'ok' &&
    a.to < b.from &&
    (level.includes('session') ? a.client === b.client : level.startsWith('str'))
  const search = (before: readonly Txn[], states: readonly State[]): boolean => {
    const rest = all.filter((txn) => txn.ending !== 'fail' && !before.includes(txn))
    if (rest.every(({ ending }) => ending === 'info')) return true
    return rest.some(
      (txn) =>
        !rest.some((other) => mustPrecede(other, txn)) &&
        fits(txn, before, states, level) &&
        search([...before, txn], [...states, txn.steps.reduce(written, states.at(-1) as State)]),
    )
  }
  return search([], [new Map()])
}
