import type { Model, Outcome } from '../model.ts'
import { describing } from './description.ts'
import { effectOf, endingOf, keyValue, type KvOp, type KvValue, requestOf } from './key-value.ts'

/** A request to a key-value store with `append`, which adds text to a key's value and responds with `done`. */
export type AppendOp =
  KvOp | { readonly type: 'append'; readonly key: string; readonly value: string }

/** `keyValue` with `append`. An append to a missing key is a put. */
export const keyValueWithAppend: Model<AppendOp, KvValue, string | null> = {
  init: null,
  step(state, op, outcome) {
    if (op.type !== 'append') return keyValue.step(state, op, outcome)
    return isDone(outcome) ? (state ?? '') + op.value : undefined
  },
  equal: (a, b) => a === b,
  hash: (state) => keyValue.hash(state),
  partition: { noun: 'key', of: ({ key }) => key },
  effect: (op, outcome) => (op.type === 'append' ? `append ${op.value}` : effectOf(op, outcome)),
  narrowedTo(operations) {
    // This may be a copy with other rules, such as `{ ...keyValueWithAppend, step }`.
    if (this.step !== keyValueWithAppend.step) return this
    const observed = new Set<string>()
    for (const { op, outcome } of operations) {
      if (op.type === 'cas' && op.from !== null) observed.add(op.from)
      if (outcome.known && outcome.value.type === 'value' && outcome.value.value !== null)
        observed.add(outcome.value.value)
    }
    return overPrefixes(new Prefixes([...observed].sort()), this.init)
  },
  ...describing(
    (op: AppendOp) => (op.type === 'append' ? `append ${op.value}` : requestOf(op)),
    endingOf,
  ),
}

function isDone(outcome: Outcome<KvValue>): boolean {
  return !outcome.known || outcome.value.type === 'done'
}

/**
 * Each order of n appends gives another string, so the plain model has n! states. But strings with which no
 * observed value begins behave alike until they are overwritten. This model has one state for all of them.
 */
function overPrefixes(
  prefixes: Prefixes,
  init: string | null,
): Model<AppendOp, KvValue, Prefix | null> {
  const { empty, unobserved } = prefixes
  return {
    init: init === null ? null : prefixes.extend(empty, init),
    step(state, op, outcome) {
      if (op.type === 'append')
        return isDone(outcome) ? prefixes.extend(state ?? empty, op.value) : undefined
      const before = state === null ? null : (state.value ?? unobserved)
      const after = keyValue.step(before, op, outcome)
      if (after === before && op.type !== 'put') return state
      return typeof after === 'string' ? prefixes.extend(empty, after) : after
    },
    equal: (a, b) => a === b,
    hash: (state) => state?.id ?? 0,
    effect: (op, outcome) => keyValueWithAppend.effect?.(op, outcome),
    describe: (op, outcome, client) => keyValueWithAppend.describe(op, outcome, client),
  }
}

/** A string, known by its length and by the range of the sorted observed values that begin with it. */
interface Prefix {
  readonly id: number
  readonly length: number
  readonly from: number
  readonly to: number
  /** The string, if it is itself an observed value. */
  readonly value: string | undefined
  /** The results of the appends that were tried. */
  readonly extensions: Map<string, Prefix>
}

/** A trie of the observed values, built as far as the search walks it. Equal strings are the same object. */
class Prefixes {
  readonly empty: Prefix
  /** A string that differs from all observed values. */
  readonly unobserved: string
  readonly #values: readonly string[]
  readonly #interned = new Map<string, Prefix>()

  /** `values` must be sorted. */
  constructor(values: readonly string[]) {
    this.#values = values
    this.unobserved = `${values.at(-1) ?? ''}.`
    this.empty = this.#intern(0, 0, values.length)
  }

  extend(prefix: Prefix, text: string): Prefix {
    if (prefix.from === prefix.to) return prefix
    let extended = prefix.extensions.get(text)
    if (extended === undefined) {
      const length = prefix.length + text.length
      const from = this.#firstWhere(prefix, length, (next) => next >= text)
      const to = this.#firstWhere(prefix, length, (next) => next > text)
      extended = this.#intern(length, from, to)
      prefix.extensions.set(text, extended)
    }
    return extended
  }

  /** Binary search among a prefix's values, by the text with which each goes on up to `end`. */
  #firstWhere({ from, to, length }: Prefix, end: number, test: (next: string) => boolean): number {
    let low = from
    for (let high = to; low < high;) {
      const middle = (low + high) >>> 1
      if (test(this.#values[middle]!.slice(length, end))) high = middle
      else low = middle + 1
    }
    return low
  }

  #intern(length: number, from: number, to: number): Prefix {
    const key = from === to ? '' : `${from} ${length}`
    let prefix = this.#interned.get(key)
    if (prefix === undefined) {
      const value =
        from < to && this.#values[from]!.length === length ? this.#values[from] : undefined
      prefix = { id: this.#interned.size + 1, length, from, to, value, extensions: new Map() }
      this.#interned.set(key, prefix)
    }
    return prefix
  }
}
