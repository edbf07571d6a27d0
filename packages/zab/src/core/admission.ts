import { assert } from '@lockstep/process'
import type { ZabConfig } from './config.ts'

/** The outstanding requests of one client or one server. */
export interface Load {
  count: number
  bytes: number
}

/** Whether one more request stays within the hard limits of a server. A single request always does. */
export function isWithinHardLimits(
  load: Load,
  bytes: number,
  { waitingMax, waitingBytesMax }: Pick<ZabConfig, 'waitingMax' | 'waitingBytesMax'>,
): boolean {
  return load.count === 0 || (load.count < waitingMax && load.bytes + bytes <= waitingBytesMax)
}

/**
 * Whether a connection must wait for a response before it forwards more. Session touches queue behind its
 * requests on the way to the leader, so a burst of large writes would disconnect idle clients.
 */
export function isPipelineFull({ bytes }: Load): boolean {
  return bytes >= 1024 * 1024
}

/**
 * Admission control for the requests that a server forwards to its leader.
 *
 * All are admitted while the outstanding load is below the leader's pending limit. Beyond that, each client
 * gets an equal share of that limit, and at least one request, so a busy client cannot starve others. At the
 * hard limits, none is admitted.
 */
export class Admission {
  readonly #config: ZabConfig
  readonly #total: Load = { count: 0, bytes: 0 }
  /** How many clients have an outstanding request. */
  #clients = 0

  constructor(config: ZabConfig) {
    this.#config = config
  }

  /** Whether a client with this load may add a request of this size. */
  admits(client: Load, bytes: number): boolean {
    if (!isWithinHardLimits(this.#total, bytes, this.#config)) return false
    return this.#isWithin(this.#total, 1) || this.#isWithin(client, this.#clients)
  }

  /** Counts an admitted request. */
  open(client: Load, bytes: number): void {
    if (client.count === 0) this.#clients++
    this.#add(client, 1, bytes)
  }

  /** Releases a completed request. */
  close(client: Load, bytes: number): void {
    this.#add(client, -1, -bytes)
    if (client.count === 0) this.#clients--
    const { count, bytes: left } = this.#total
    assert(count > 0 || (left === 0 && this.#clients === 0), 'no open request, no share in use')
  }

  #isWithin({ count, bytes }: Load, shares: number): boolean {
    const { pendingMax, pendingBytesMax } = this.#config
    return count * shares < pendingMax && bytes * shares < pendingBytesMax
  }

  #add(client: Load, count: number, bytes: number): void {
    client.count += count
    client.bytes += bytes
    this.#total.count += count
    this.#total.bytes += bytes
  }
}
