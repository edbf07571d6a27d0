import { type CallTable, ok } from '../columns/call-table.ts'
import { enlarged } from '../columns/int-list.ts'
import { ednOf, shortened, type Value } from '../columns/value.ts'
import { badEvent } from './event-fields.ts'
import type { OtherTimes } from './recording.ts'

/**
 * Compares Jepsen's `:time` with the order of the file. Jepsen takes the time before it logs an event, so it
 * goes back by a little. That matters only between an invocation and a successful completion.
 */
export class StatedTimes {
  /** By row; NaN if the event has no time. */
  #calledAt: Float64Array = new Float64Array(8)
  #endedAt: Float64Array = new Float64Array(8)
  #lastCall = Number.NEGATIVE_INFINITY
  #lastResponse = Number.NEGATIVE_INFINITY
  #line: number | undefined
  /** Times beyond 2^53, such as nanoseconds since 1970, count from the first of them. */
  #origin: bigint | undefined

  /** `status` is `undefined` for an invocation. */
  add(row: number, status: number | undefined, given: Value, line: number): void {
    const time = typeof given === 'number' ? given : this.#numberOf(given, line)
    if (row === this.#calledAt.length) {
      this.#calledAt = enlarged(this.#calledAt)
      this.#endedAt = enlarged(this.#endedAt)
    }
    if (status === undefined) {
      this.#calledAt[row] = time
      if (time < this.#lastResponse) this.#line ??= line
      if (time > this.#lastCall) this.#lastCall = time
    }
    // Only a successful completion's time constrains the order.
    this.#endedAt[row] = status === ok ? time : this.#calledAt[row]!
    if (status !== ok) return
    if (time < this.#lastCall) this.#line ??= line
    if (time > this.#lastResponse) this.#lastResponse = time
  }

  /** Returns `undefined` if the times agree with the order of the file. */
  of(calls: CallTable): OtherTimes | undefined {
    if (this.#line === undefined) return undefined
    const latest = new Float64Array(calls.clients.length).fill(Number.NEGATIVE_INFINITY)
    for (let row = 0; row < calls.count; row++) {
      const [client, calledAt, endedAt] = [
        calls.client[row]!,
        this.#calledAt[row]!,
        this.#endedAt[row]!,
      ]
      if (!(latest[client]! <= calledAt && calledAt <= endedAt))
        return { line: this.#line, calls: undefined }
      latest[client] = endedAt
    }
    return { line: this.#line, calls: calls.withTimes(this.#calledAt, this.#endedAt) }
  }

  #numberOf(given: Value, line: number): number {
    if (given === null) return Number.NaN
    if (typeof given === 'bigint') return Number(given - (this.#origin ??= given))
    if (typeof given === 'string' && /^\d{1,30}$/.test(given))
      return this.#numberOf(BigInt(given), line)
    const time =
      typeof given === 'string' && /^\d{4}-\d\d-\d\d[T ]/.test(given)
        ? Date.parse(given)
        : Number.NaN
    if (Number.isNaN(time))
      throw badEvent(
        line,
        `:time is a number or an instant, not ${shortened(ednOf(given))}. The verdict follows the order of the file alone.`,
      )
    // `Date` drops what is below a millisecond.
    return time + Number(`0.${/\.\d{3}(\d+)/.exec(ednOf(given))?.[1] ?? 0}`)
  }
}
