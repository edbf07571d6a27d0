import {
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  systemClock,
  unlessAborted,
} from '@lockstep/process'
import { backoffMs, endsWithin, guarded, option } from '@lockstep/process/async'
import { observerRule, Outage, reportTo } from '@lockstep/process/internal'
import type { Observer } from '@lockstep/process/observe'
import { jitterOf } from '../core/jitter.ts'
import { clockRule, anyDuration, checkTxOptions } from '../core/options.ts'
import type { SqlDatabase } from '../local/port.ts'
import { type BatchResult, publishBatch } from './batch.ts'
import type { OutgoingMessage, Publish } from './message.ts'

/** Options of an outbox relay. */
export interface RelayOptions {
  readonly publish: Publish
  /** Stops the relay. */
  readonly signal: Signal
  /** Is called with each failure. Without a message, the database has failed. */
  readonly failed?: (error: unknown, message?: OutgoingMessage) => void
  /** How many consecutive times a message may fail before it becomes a dead letter. Default: `Infinity`. */
  readonly attempts?: number
  /** Is called with each new dead letter and its last error. */
  readonly deadLettered?: (error: unknown, message: OutgoingMessage) => void
  /** The timeout of one `publish` call. Default: 30 s. */
  readonly publishTimeoutMs?: Milliseconds
  /** The pause after an empty outbox, and the first backoff, which doubles up to 30 s. Default: 200 ms. */
  readonly pauseMs?: Milliseconds
  readonly clock?: InterruptibleClock
  /** Receives the relay's events. A series of failures is one outage there. */
  readonly observer?: Observer
}

export const defaultPublishTimeoutMs: Milliseconds = 30_000
const pauseMsMax: Milliseconds = 30_000
/** After its signal, a relay waits this long for its last deletions. It may be waiting behind another relay. */
const lastBatchMs: Milliseconds = 1_000

/** Publishes messages until the signal is aborted. Rejects only with `invalid-option`. */
export async function runRelay(
  database: SqlDatabase<unknown>,
  options: RelayOptions,
): Promise<void> {
  checkRelayOptions(options)
  const { publish, signal, pauseMs = 200, clock = systemClock } = options
  const { attempts = Number.POSITIVE_INFINITY, publishTimeoutMs = defaultPublishTimeoutMs } =
    options
  const failed = guarded('failed', options.failed ?? (() => undefined))
  const deadLettered = guarded('deadLettered', options.deadLettered ?? (() => undefined))
  const report = reportTo(options.observer, 'outbox')
  report?.declare('dead-lettered')
  const outage = report && new Outage(report, 'relay', clock)
  const backoff = { firstMs: Math.max(1, pauseMs), longestMs: Math.max(pauseMsMax, pauseMs) }
  let stuck = { key: '', failures: 0 }
  let pauses = 0
  const givesUp = ({ id, topic }: OutgoingMessage): boolean => {
    const key = JSON.stringify([id, topic])
    stuck = { key, failures: key === stuck.key ? stuck.failures + 1 : 1 }
    return stuck.failures >= attempts && !signal.aborted
  }
  /** Returns the pause before the next batch, if there is one. */
  const pauseAfter = ({ published, failure }: BatchResult): Milliseconds | undefined => {
    if (failure === undefined || published > 0) pauses = 0
    if (failure === undefined || failure.isDead) stuck = { key: '', failures: 0 }
    if (published > 0) report?.('published', 'debug', { count: published })
    if (failure === undefined) {
      outage?.succeeded()
      return published > 0 ? undefined : pauseMs
    }
    const { error, message, isDead } = failure
    const fields = { resource: message.topic, messageId: message.id }
    if (!signal.aborted) {
      failed(error, message)
      outage?.failed(error, fields)
    }
    if (isDead) {
      deadLettered(error, message)
      report?.('dead-lettered', 'error', { ...fields, error })
    }
    return backoffMs(backoff, pauses++, jitterOf(clock))
  }
  const pauseAfterError = (error: unknown): Milliseconds => {
    if (!signal.aborted) {
      failed(error)
      outage?.failed(error)
    }
    return backoffMs(backoff, pauses++, jitterOf(clock))
  }
  while (!signal.aborted) {
    const batch = publishBatch(database, { publish, publishTimeoutMs, clock, signal, givesUp })
    const ended = batch.then(pauseAfter, pauseAfterError)
    await unlessAborted(ended, signal)
    if (signal.aborted) return void (await endsWithin(ended, { timeoutMs: lastBatchMs }))
    const ms = await ended
    if (ms !== undefined) await clock.sleep(ms, { signal, background: true }).catch(() => undefined)
  }
}

function checkRelayOptions(options: RelayOptions): void {
  checkTxOptions(options, {
    publish: option.required(option.callback),
    signal: option.required(option.having('addEventListener')),
    failed: option.callback,
    attempts: option.number({ min: 1 }),
    deadLettered: option.callback,
    publishTimeoutMs: option.duration({ max: 86_400_000 }),
    pauseMs: anyDuration,
    clock: clockRule,
    observer: observerRule,
  })
}
