import type { Milliseconds } from '../context.ts'
import type { Clock } from '../ports.ts'
import type { EventFields } from './observer.ts'
import type { Report } from './report.ts'

/** The pause between two warnings triples from the first value up to the second. */
const summaryMsMin: Milliseconds = 30_000
const summaryMsMax: Milliseconds = 3_600_000
/** An outage that returns within this time is flapping. It then ends only after this time without a failure. */
const flappingMs: Milliseconds = 10_000

/**
 * Reports the failures of an activity that is retried, as `ACTIVITY-failed`, and the success that ends them, as
 * `ACTIVITY-resumed`. Only the first failure and an occasional summary are warnings.
 */
export class Outage {
  readonly #report: Report
  readonly #activity: string
  readonly #clock: Pick<Clock, 'elapsed'>
  readonly #fields: EventFields | undefined
  #failures = 0
  #beganMs: Milliseconds = 0
  #failedMs: Milliseconds = 0
  #endedMs: Milliseconds = Number.NEGATIVE_INFINITY
  #warnAtMs: Milliseconds = 0

  constructor(
    report: Report,
    activity: string,
    clock: Pick<Clock, 'elapsed'>,
    fields?: EventFields,
  ) {
    this.#report = report
    this.#activity = activity
    this.#clock = clock
    this.#fields = fields
    report.declare(`${activity}-failed`, fields)
  }

  failed(error: unknown, fields?: EventFields): void {
    const nowMs = this.#clock.elapsed()
    if (this.#failures++ === 0) this.#beganMs = this.#warnAtMs = nowMs
    this.#failedMs = nowMs
    const warns = nowMs >= this.#warnAtMs
    const pauseMs = Math.max(summaryMsMin, 2 * (nowMs - this.#beganMs))
    if (warns) this.#warnAtMs = nowMs + Math.min(summaryMsMax, pauseMs)
    const details = { ...fields, ...this.#summary(nowMs), error }
    this.#report(`${this.#activity}-failed`, warns ? 'warn' : 'debug', details)
  }

  succeeded(): void {
    if (this.#failures === 0) return
    const nowMs = this.#clock.elapsed()
    const isFlapping = this.#beganMs - this.#endedMs < flappingMs
    if (isFlapping && nowMs - this.#failedMs < flappingMs) return
    this.#report(`${this.#activity}-resumed`, 'info', this.#summary(nowMs))
    this.#failures = 0
    this.#endedMs = nowMs
  }

  #summary(nowMs: Milliseconds): EventFields {
    return { ...this.#fields, failures: this.#failures, durationMs: nowMs - this.#beganMs }
  }
}

/** One `Outage` for each resource of an activity. The resources must be bounded, as those of a configuration are. */
export class Outages {
  readonly #all = new Map<string, Outage>()
  readonly #create: (resource: string) => Outage

  /** `resources` are those that are known in advance. */
  constructor(
    report: Report,
    activity: string,
    clock: Pick<Clock, 'elapsed'>,
    resources?: Iterable<string>,
  ) {
    this.#create = (resource) => new Outage(report, activity, clock, { resource })
    if (resources === undefined) report.declare(`${activity}-failed`)
    else for (const resource of resources) this.of(resource)
  }

  of(resource: string): Outage {
    const outage = this.#all.get(resource) ?? this.#create(resource)
    this.#all.set(resource, outage)
    return outage
  }
}
