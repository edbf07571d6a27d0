/** The built-in models by their definitions, for a few operations. Nothing here comes from the checker. */

export interface Call {
  readonly client: number
  readonly from: number
  readonly to: number
  readonly ending: 'ok' | 'fail' | 'info'
  readonly f: string
  readonly value: unknown
  readonly answer: unknown
  readonly isFinal: boolean
}

/** The calls of a client are in the order of the list. */
function before(all: readonly Call[], a: Call, b: Call): boolean {
  if (a.ending !== 'ok') return false
  return a.to < b.from || (a.client === b.client && all.indexOf(a) < all.indexOf(b))
}

/** Tries every order. `step` returns `undefined` if a call cannot happen in a state. */
function linearizable<State>(init: State, step: (state: State, call: Call) => State | undefined) {
  return (all: readonly Call[]): boolean => {
    const search = (state: State, rest: readonly Call[]): boolean =>
      rest.every(({ ending }) => ending !== 'ok') ||
      rest.some((call) => {
        const after = rest.some((other) => before(all, other, call)) ? undefined : step(state, call)
        return (
          after !== undefined &&
          search(
            after,
            rest.filter((other) => other !== call),
          )
        )
      })
    return search(
      init,
      all.filter(({ ending }) => ending !== 'fail'),
    )
  }
}

const okReads = (all: readonly Call[]): Call[] =>
  all.filter(({ f, ending }) => f === 'read' && ending === 'ok')
const adds = (all: readonly Call[]): Call[] =>
  all.filter(({ f, ending }) => f === 'add' && ending !== 'fail')

function isCounter(all: readonly Call[]): boolean {
  const hasFinal = all.some(({ isFinal }) => isFinal)
  return okReads(all).every((read) => {
    let sums = [0]
    for (const add of adds(all).filter((one) => !before(all, read, one))) {
      const isDue = before(all, add, read) && (read.isFinal || !hasFinal)
      sums = [...(isDue ? [] : sums), ...sums.map((sum) => sum + Number(add.value))]
    }
    return sums.includes(Number(read.answer))
  })
}

/** `undefined` if it depends on which of several overlapping reads is meant to be the last. */
function isSet(all: readonly Call[]): boolean | undefined {
  const reads = okReads(all)
  const elementsOf = (call: Call): unknown[] =>
    call.f === 'add' ? [call.value] : (call.answer as unknown[])
  const finals = all.some(({ isFinal }) => isFinal)
    ? reads.filter(({ isFinal }) => isFinal)
    : reads.filter((read) => reads.every(({ from }) => from <= read.from))
  const isComplete = (final: Call): boolean =>
    all.every(
      (call) =>
        !before(all, call, final) ||
        elementsOf(call).every((one) => elementsOf(final).includes(one)),
    )
  const isAdded = (read: Call, element: unknown): boolean =>
    elementsOf(read).filter((one) => one === element).length === 1 &&
    adds(all).some((add) => add.value === element && !before(all, read, add))
  const isRight =
    finals.every(isComplete) &&
    reads.every((read) => elementsOf(read).every((one) => isAdded(read, one)))
  if (!isRight || all.some(({ isFinal }) => isFinal)) return isRight
  const last = reads.filter((read) => !reads.some((other) => before(all, read, other)))
  return last.every(isComplete) || undefined
}

/** `undefined` if money may have moved, and there is no second total to compare. */
function isBank(all: readonly Call[]): boolean | undefined {
  const balances = okReads(all).map(({ answer }) => Object.values(answer as Record<string, number>))
  const totals = balances.map((one) => one.reduce((sum, balance) => sum + balance))
  if (new Set(totals).size > 1 || balances.flat().some((balance) => balance < 0)) return false
  const mayHaveMoved = all.some(({ f, ending }) => f === 'transfer' && ending !== 'fail')
  return totals.length > 1 || !mayHaveMoved || undefined
}

export const holdsByBruteForce = {
  'cas-register': linearizable<unknown>(null, (state, { f, value, answer, ending }) => {
    if (f === 'read') return ending !== 'ok' || answer === state ? state : undefined
    const [from, to] = f === 'cas' ? (value as unknown[]) : [state, value]
    return from === state ? to : undefined
  }),
  'multi-register': linearizable<Record<string, unknown>>({}, (state, { answer, ending }) => {
    const after = { ...state }
    for (const [f, key, value] of answer as [string, string, unknown][]) {
      if (f === 'write') after[key] = value
      else if (ending === 'ok' && (after[key] ?? null) !== value) return undefined
    }
    return after
  }),
  mutex: linearizable('release', (last, { f }) => (f === last ? undefined : f)),
  counter: isCounter,
  set: isSet,
  bank: isBank,
  'unique-ids': (all: readonly Call[]): boolean =>
    all.every((a) =>
      all.every((b) => a === b || a.ending !== 'ok' || b.ending !== 'ok' || a.answer !== b.answer),
    ),
}
