/** The metrics of an id service for Prometheus. */
import { idErrorCodes, type IdObserver } from '@lockstep/idgen'
import { Counter, collectDefaultMetrics, Histogram, Registry } from 'prom-client'

const idKinds = ['segment', 'snowflake'] as const
const failureStatuses = ['400', '403', '404', '405', '410', '429', '500', '503']

/** The kinds of ids that are served. */
export type IdKind = (typeof idKinds)[number]

/**
 * A load takes a millisecond from a database on the same machine, and seconds from one that is
 * failing.
 */
const loadSeconds = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5]

/** Metrics of generators and HTTP requests. */
export class IdMetrics {
  readonly #registry = new Registry()
  readonly #issued = new Counter({
    name: 'lockstep_ids_issued_total',
    help: 'Ids that were issued.',
    labelNames: ['kind'],
    registers: [this.#registry],
  })
  readonly #refused = new Counter({
    name: 'lockstep_ids_refused_total',
    help: 'Calls that a generator refused, by the code of the error.',
    labelNames: ['kind', 'code'],
    registers: [this.#registry],
  })
  readonly #requests = new Counter({
    name: 'lockstep_ids_requests_total',
    help: 'Requests that were answered, by status.',
    labelNames: ['status'],
    registers: [this.#registry],
  })
  readonly #loads = new Histogram({
    name: 'lockstep_ids_load_duration_seconds',
    help: 'Latency of the id source.',
    labelNames: ['kind'],
    buckets: loadSeconds,
    registers: [this.#registry],
  })

  constructor() {
    collectDefaultMetrics({ register: this.#registry })
    // Prometheus's `increase` misses the first failure of a counter that does not start at 0.
    for (const status of failureStatuses) this.#requests.inc({ status }, 0)
    for (const kind of idKinds)
      for (const code of idErrorCodes) this.#refused.inc({ kind, code }, 0)
  }

  /** The media type of the text. */
  get contentType(): string {
    return this.#registry.contentType
  }

  /** An observer that records a generator's metrics. */
  observer(kind: IdKind): IdObserver {
    return {
      issued: (count) => this.#issued.inc({ kind }, count),
      refused: (code) => this.#refused.inc({ kind, code }),
      loaded: (afterMs) => this.#loads.observe({ kind }, afterMs / 1000),
    }
  }

  /** Counts a request. */
  countRequest(status: number): void {
    this.#requests.inc({ status: String(status) })
  }

  /** The current values, in Prometheus's text format. */
  text(): Promise<string> {
    return this.#registry.metrics()
  }
}
