import type { KeyValue } from '../key-value.ts'
import type { StoreOp, StoreValue, TxnStep, TxnStepResult } from '../operation.ts'
import { type KeyRange, noEnd, prefixOf } from '../range.ts'
import type { WatchEvent } from '../watch-event.ts'

/** Adds a prefix to the keys in requests, and strips it from those in responses. */
export class Namespace {
  readonly prefix: string
  readonly #end: string

  constructor(prefix: string) {
    this.prefix = prefix
    this.#end = prefixOf(prefix).end ?? noEnd
  }

  /** A range without a last key ends with the namespace. An empty key stays empty, and is refused. */
  range<Range extends KeyRange>(range: Range): Range {
    const { end } = range
    const key = range.key === '' ? '' : this.prefix + range.key
    if (end === undefined) return { ...range, key }
    return { ...range, key, end: end === noEnd ? this.#end : this.prefix + end }
  }

  /** The operation must be well-formed. */
  operation<Op extends StoreOp | TxnStep>(op: Op): Op {
    if (op.type !== 'txn') return 'key' in op ? { ...op, ...this.range(op) } : op
    return {
      ...op,
      compare: op.compare.map((compare) => this.range(compare)),
      success: op.success.map((step) => this.operation(step)),
      failure: op.failure.map((step) => this.operation(step)),
    }
  }

  /** Strips the prefix from a response. */
  response<Value extends StoreValue | TxnStepResult>(value: Value): Value {
    if (value.type === 'txn')
      return { ...value, results: value.results.map((one) => this.response(one)) }
    if (value.type === 'range') {
      const next = value.next === undefined ? {} : { next: this.#key(value.next) }
      return { ...value, ...next, kvs: value.kvs.map((kv) => this.#kv(kv)) }
    }
    if (value.type === 'put' && value.prevKv !== undefined)
      return { ...value, prevKv: this.#kv(value.prevKv) }
    if (value.type === 'delete-range' && value.prevKvs !== undefined)
      return { ...value, prevKvs: value.prevKvs.map((kv) => this.#kv(kv)) }
    if (value.type !== 'time-to-live' || value.keys === undefined) return value
    const own = value.keys.filter((key) => key.startsWith(this.prefix))
    return { ...value, keys: own.map((key) => this.#key(key)) }
  }

  event(event: WatchEvent): WatchEvent {
    const before = event.prevKv === undefined ? {} : { prevKv: this.#kv(event.prevKv) }
    return event.type === 'put'
      ? { ...event, ...before, kv: this.#kv(event.kv) }
      : { ...event, ...before, key: this.#key(event.key) }
  }

  #kv(kv: KeyValue): KeyValue {
    return { ...kv, key: this.#key(kv.key) }
  }

  #key(key: string): string {
    return key.slice(this.prefix.length)
  }
}
