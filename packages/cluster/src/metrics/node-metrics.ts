/** Prometheus metrics for a node, its disk and its process. Values are read at scrape time. */
import type { RunningNode, Traffic } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import type { Lab, Measures } from '@lockstep/sim'
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client'

/**
 * A sync takes 0.1 ms on a disk whose cache survives a power failure, and seconds on a disk that
 * stalls.
 */
const syncSeconds = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.5, 2]

/** The metrics of one node. Create it before the node, so that it records the first sync. */
export class NodeMetrics {
  /** Records a WAL write. */
  readonly onSync: (took: Milliseconds, bytes: number) => void
  readonly #lab: Lab
  readonly #registry = new Registry()

  constructor(lab: Lab) {
    this.#lab = lab
    const registers = [this.#registry]
    collectDefaultMetrics({ register: this.#registry })
    const syncs = new Histogram({
      name: 'lockstep_wal_sync_duration_seconds',
      help: 'Latency of a log write until it is durable.',
      buckets: syncSeconds,
      registers,
    })
    const bytes = new Counter({
      name: 'lockstep_wal_written_bytes_total',
      help: 'Bytes that were written to the log.',
      registers,
    })
    this.onSync = (took, written) => {
      syncs.observe(took / 1000)
      bytes.inc(written)
    }
  }

  /** The media type of the text. */
  get contentType(): string {
    return this.#registry.contentType
  }

  /** Whether the node can serve now. */
  isReady(node: RunningNode): boolean {
    return this.#measures(node)?.isReady ?? true
  }

  /** All current values, in the Prometheus text format. */
  async text(node: RunningNode): Promise<string> {
    const scrape = new Registry()
    for (const measure of this.#measures(node)?.values ?? []) record(scrape, measure)
    const state = node.look()
    const { unsynced, incarnation, refusedLinks, traffic, clientTraffic, disk } = state
    const gauge = (name: string, text: string, value: number): void =>
      record(scrape, { name, text, type: 'gauge', value })
    gauge('unsynced_writes', 'Writes that are not durable yet.', unsynced)
    gauge('incarnation', 'How often the node was started on its disk.', incarnation)
    gauge('wal_bytes', 'What the log holds on the disk.', disk.logBytes)
    gauge('snapshot_bytes', 'What the newest snapshot holds on the disk.', disk.snapshotBytes)
    for (const [peer, count] of Object.entries(traffic)) {
      for (const [name, text, value] of countersOf(count, 'a peer'))
        record(scrape, { name: `link_${name}`, text, type: 'counter', value, labels: { peer } })
    }
    for (const [name, text, value] of countersOf(clientTraffic, 'clients'))
      record(scrape, { name: `client_${name}`, text, type: 'counter', value })
    for (const [reason, value] of Object.entries(state.droppedMessages)) {
      const text = 'Messages that the node knows to be lost.'
      record(scrape, {
        name: 'dropped_messages_total',
        text,
        type: 'counter',
        value,
        labels: { reason },
      })
    }
    record(scrape, {
      name: 'refused_links_total',
      text: 'Connections that were refused.',
      type: 'counter',
      value: refusedLinks,
    })
    return Registry.merge([scrape, this.#registry]).metrics()
  }

  #measures(node: RunningNode): Measures | undefined {
    const view = node.view()
    return view === undefined ? undefined : this.#lab.views.measures?.(view)
  }
}

function countersOf(
  count: Traffic,
  peer: string,
): readonly (readonly [name: string, text: string, value: number])[] {
  return [
    ['sent_messages_total', `Messages that were sent to ${peer}.`, count.sentMessages],
    ['sent_bytes_total', `Bytes that were sent to ${peer}.`, count.sentBytes],
    ['received_messages_total', `Messages that came from ${peer}.`, count.receivedMessages],
    ['received_bytes_total', `Bytes that came from ${peer}.`, count.receivedBytes],
  ]
}

/** Adds one value to a scrape's registry. */
function record(
  registry: Registry,
  { name, text, type, value, labels = {} }: Measures['values'][number],
): void {
  const full = `lockstep_${name}`
  const settings = {
    name: full,
    help: text,
    labelNames: Object.keys(labels),
    registers: [registry],
  }
  const known = registry.getSingleMetric(full)
  if (type === 'gauge') {
    const gauge = known instanceof Gauge ? known : new Gauge(settings)
    gauge.set(labels, value)
  } else {
    const counter = known instanceof Counter ? known : new Counter(settings)
    counter.inc(labels, value)
  }
}
