/**
 * A recovery scan floods the services. Each one handles a scan once, however many paths lead to it, so a scan
 * takes one request for each pair of a service and a service that it calls.
 *
 * The id of a scan travels as the first item of `via`. An earlier release takes it for a name, and forwards
 * it.
 */
import type { Clock, Milliseconds } from '@lockstep/process'
import { randomId } from '../core/jitter.ts'
import { hopsMax } from './wire.ts'

/** A recovery scan's route so far, and its timeout. */
export interface Scan {
  readonly via: readonly string[]
  readonly ms: Milliseconds
}

/** An id is longer than the name of any service. */
const idLength = 64
const shortestMs: Milliseconds = 5
const rememberedMax = 10_000

export function newScan(clock: Clock, ms: Milliseconds): Scan {
  return { via: [randomId(clock, 'tx scan').padStart(idLength, '-')], ms }
}

function idOf({ via: [first] }: Scan): string | undefined {
  return first?.length === idLength ? first : undefined
}

/** The scan to forward downstream. One with an id may take any number of hops, and keeps the last ones. */
export function forwardedScan(scan: Scan, service: string): Scan {
  const via = [...scan.via, service]
  const isFull = idOf(scan) !== undefined && via.length > hopsMax
  return { via: isFull ? via.toSpliced(1, 1) : via, ms: scan.ms }
}

/** Whether a scan may go one hop further. Each hop has less time. The scan of an earlier release has no id. */
export function hasHopsLeft(scan: Scan): boolean {
  return idOf(scan) === undefined ? scan.via.length < hopsMax : scan.ms > shortestMs
}

interface SeenScan {
  readonly sender: string | undefined
  readonly response: Promise<unknown>
  readonly untilMs: Milliseconds
}

/** Deduplicates the scans that have recently reached one service. */
export class Scans {
  readonly #clock: Clock
  readonly #seen = new Map<string, SeenScan>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Handles a scan once. Its first sender gets the result, also on a retry, and other senders get
   * `emptyResult`.
   */
  once<Result>(
    subject: string,
    scan: Scan,
    emptyResult: Result,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const id = idOf(scan)
    if (id === undefined) return work()
    const now = this.#clock.elapsed()
    for (const [other, { untilMs }] of this.#seen) {
      // Later entries are mostly younger. Overflow evicts, because a refusal would stop every caller's
      // recovery.
      if (untilMs >= now && this.#seen.size < rememberedMax) break
      this.#seen.delete(other)
    }
    const sender = scan.via.at(-1)
    const seen = this.#seen.get(id + subject)
    if (seen !== undefined) {
      return seen.sender === sender
        ? (seen.response as Promise<Result>)
        : Promise.resolve(emptyResult)
    }
    const response = work()
    this.#seen.set(id + subject, { sender, response, untilMs: now + scan.ms })
    return response
  }
}
