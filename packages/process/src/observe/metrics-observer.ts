/** Writes Prometheus's text format itself, because `prom-client` needs Node and this package has no dependency. */
import { errorKinds, LockstepError } from '../async/errors.ts'
import type { DeclaredEvent, ObservedEvent, Observer } from './observer.ts'

/** An observer that counts events. */
export interface MetricsObserver extends Observer {
  /** The current values, in Prometheus's text format. Serve them as `text/plain; version=0.0.4`. */
  text(): string
}

type EventLabels = Omit<DeclaredEvent, 'hasError'>

/** The events with the same name and labels. */
interface Series {
  /** Such as `lockstep_tx_rolled_back`. */
  readonly family: string
  readonly about: string
  readonly labels: readonly string[]
  total: number
  /** The number of durations in each bucket, and then of the longer ones. */
  readonly buckets: number[]
  seconds: number
}

const bucketSeconds = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60]
const seriesMax = 1_000
const declaredMax = 2_000
const labelLengthMax = 64
const overflow: ObservedEvent = { library: 'metrics', name: 'dropped', level: 'debug' }

/**
 * An observer that keeps the counter `lockstep_LIBRARY_EVENT_total` for each event, and the histogram
 * `lockstep_LIBRARY_EVENT_duration_seconds` if it has a duration.
 *
 * The labels are `service`, `outcome`, the error's `kind`, and the `resource` of a transaction. Ids and the names of
 * locks never become labels. Events beyond 1,000 series count as `lockstep_metrics_dropped_total`.
 *
 * Up to 2,000 further series are declared failures. They start at 0, or Prometheus's `increase` would miss the first.
 */
export function metricsObserver(): MetricsObserver {
  const all = new Map<string, Series>()
  let declared = 0
  const record = (event: ObservedEvent): void => {
    const labels = labelsOf(event, kindOf(event.error))
    const key = keyOf(event, labels)
    let series = all.get(key)
    if (series === undefined) {
      if (all.size - declared >= seriesMax && event !== overflow) return record(overflow)
      series = newSeries(event, labels)
      all.set(key, series)
    }
    add(series, event)
  }
  const declare = (event: EventLabels, kind?: string): void => {
    const labels = labelsOf(event, kind)
    const key = keyOf(event, labels)
    if (all.has(key) || declared >= declaredMax) return
    all.set(key, newSeries(event, labels))
    declared++
  }
  return {
    onEvent: record,
    onDeclare: (event) => {
      declare(overflow)
      if (event.hasError) for (const kind of [...errorKinds, 'other']) declare(event, kind)
      else declare(event)
    },
    text: () => textOf([...all.values()]),
  }
}

function keyOf({ library, name }: EventLabels, labels: readonly string[]): string {
  return `${library} ${name} ${labels.join()}`
}

function kindOf(error: unknown): string | undefined {
  if (error === undefined) return undefined
  return error instanceof LockstepError ? error.kind : 'other'
}

function labelsOf(
  { library, service, resource, outcome }: EventLabels,
  kind: string | undefined,
): string[] {
  const labels: string[] = []
  if (service !== undefined) labels.push(label('service', service))
  // Only these resources are named by a configuration. The others may be named by requests.
  if (resource !== undefined && library === 'tx') labels.push(label('resource', resource))
  if (outcome !== undefined) labels.push(label('outcome', outcome))
  if (kind !== undefined) labels.push(label('kind', kind))
  return labels
}

function label(name: string, value: string): string {
  return `${name}="${value.slice(0, labelLengthMax).replace(/[^\w.-]/g, '_')}"`
}

function newSeries({ library, name }: EventLabels, labels: readonly string[]): Series {
  const word = (text: string): string => text.slice(0, labelLengthMax).replace(/\W/g, '_')
  return {
    family: `lockstep_${word(library)}_${word(name)}`,
    about: `the event ${word(name)} of ${word(library)}`,
    labels,
    total: 0,
    buckets: [],
    seconds: 0,
  }
}

function add(series: Series, { count = 1, durationMs, failures }: ObservedEvent): void {
  series.total += count
  // The duration of an outage so far is not a latency.
  if (durationMs === undefined || failures !== undefined) return
  const seconds = durationMs / 1_000
  const bucket = bucketSeconds.findLastIndex((bound) => bound < seconds) + 1
  series.buckets[bucket] = (series.buckets[bucket] ?? 0) + 1
  series.seconds += seconds
}

function textOf(all: readonly Series[]): string {
  const families = new Map(all.map(({ family, about }) => [family, about]))
  return Array.from(families, ([family, about]) => {
    const own = all.filter((series) => series.family === family)
    const timed = own.filter(({ buckets }) => buckets.length > 0)
    const [counter, histogram] = [`${family}_total`, `${family}_duration_seconds`]
    return [
      `# HELP ${counter} Counts ${about}.\n# TYPE ${counter} counter\n`,
      ...own.map(({ labels, total }) => sample(counter, labels, total)),
      timed.length === 0
        ? ''
        : `# HELP ${histogram} The duration of ${about}.\n# TYPE ${histogram} histogram\n`,
      ...timed.map((series) => histogramOf(histogram, series)),
    ].join('')
  }).join('')
}

function histogramOf(name: string, { labels, buckets, seconds }: Series): string {
  let count = 0
  const cumulative = [...bucketSeconds, '+Inf'].map((bound, at) => {
    count += buckets[at] ?? 0
    return sample(`${name}_bucket`, [...labels, `le="${bound}"`], count)
  })
  const sums = sample(`${name}_sum`, labels, seconds) + sample(`${name}_count`, labels, count)
  return cumulative.join('') + sums
}

function sample(name: string, labels: readonly string[], value: number): string {
  return `${name}${labels.length === 0 ? '' : `{${labels.join()}}`} ${value}\n`
}
