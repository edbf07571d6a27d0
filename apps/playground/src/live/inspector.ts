import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster, NodeStatus } from '@lockstep/cluster'
import type { NodeState } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import { SummaryTracker } from '@lockstep/sim/internal'
import type { NodeView, SummaryChange } from '../session/protocol.ts'
import { boundedView } from './bounded-view.ts'
import type { LiveFeed } from './feed.ts'

/** The pause between two samples of a busy node. */
const samplePauseMs = 20
/** All viewers who look within this time get the same response. */
const viewsFreshMs = 100
/** A node that does not respond for so long is shown as it was last seen. */
const lookTimeoutMs = 1_000
const logRowsMax = 200

type InspectedCluster = Pick<Cluster, 'nodes' | 'status' | 'control'>
type FeedClock = Pick<LiveFeed, 'startedAt' | 'now'>

interface NodeSample {
  /** Microseconds since 1970. */
  readonly at: number
  readonly node: NodeId
  readonly view: unknown
}

/** Fetches the state of live nodes, after activity and on request. */
export class LiveInspector {
  readonly #cluster: InspectedCluster
  readonly #lab: Lab
  readonly #clock: FeedClock
  readonly #tracker: SummaryTracker
  /** The nodes that have been active since their last sample was requested. */
  readonly #stale = new Set<NodeId>()
  readonly #sampling = new Set<NodeId>()
  readonly #lastSeen = new Map<NodeId, NodeState>()
  #samples: NodeSample[] = []
  #views: Promise<readonly NodeView[]> | undefined
  #viewsExpireMs = 0
  #ended = false

  constructor(cluster: InspectedCluster, lab: Lab, clock: FeedClock) {
    this.#cluster = cluster
    this.#lab = lab
    this.#clock = clock
    this.#tracker = new SummaryTracker(lab.views, { isSampled: true })
    for (const id of cluster.nodes) this.changed(id)
  }

  /** Refreshes a node's state after activity, with at most one request in flight. */
  changed(id: NodeId): void {
    this.#stale.add(id)
    if (!this.#sampling.has(id)) void this.#sampleWhileStale(id)
  }

  end(): void {
    this.#ended = true
  }

  /** The changes that were seen before an instant. They hold after `row`, the last one before that instant. */
  take(until: number, row: number): readonly SummaryChange[] {
    const due = this.#samples.filter(({ at }) => at < until)
    this.#samples = this.#samples.filter(({ at }) => at >= until)
    // Of several changes at one row, a page shows only the last.
    const newest = new Map(due.map(({ node, view }) => [node, view]))
    for (const [node, view] of newest) this.#tracker.observe(node, view, row)
    return this.#tracker.take(0)
  }

  /** The views of all nodes, with the newest part of whatever is long. */
  views(): Promise<readonly NodeView[]> {
    if (this.#views !== undefined && performance.now() < this.#viewsExpireMs) return this.#views
    this.#viewsExpireMs = Number.POSITIVE_INFINITY
    this.#views = Promise.all(this.#cluster.status().map((one) => this.#viewOf(one))).finally(
      () => {
        this.#viewsExpireMs = performance.now() + viewsFreshMs
      },
    )
    return this.#views
  }

  async #viewOf({ id, standing, incarnation }: NodeStatus): Promise<NodeView> {
    const timeout = sleep(lookTimeoutMs, undefined, { ref: false })
    const seen = (await Promise.race([this.#fetchState(id), timeout])) ?? this.#lastSeen.get(id)
    const isRunning = standing === 'up' || standing === 'paused'
    const state = isRunning && seen?.incarnation === incarnation ? seen : undefined
    const view = state?.view
    const { views } = this.#lab
    return {
      id,
      state: isRunning ? standing : 'down',
      incarnation: incarnation ?? 0,
      clockOffsetMs: Math.round(state?.clockOffsetMs ?? 0),
      timers: (state?.timers ?? []).slice(0, logRowsMax).map(({ name, armedAt, dueAt }) => ({
        name,
        armedAt: armedAt - this.#clock.startedAt,
        dueAt: dueAt - this.#clock.startedAt,
      })),
      unsynced: state?.unsynced ?? 0,
      log: view === undefined ? [] : (views.log?.(view) ?? []).slice(-logRowsMax),
      followers: view === undefined ? [] : (views.followers?.(view) ?? []),
      view: boundedView(view),
    }
  }

  async #sampleWhileStale(id: NodeId): Promise<void> {
    this.#sampling.add(id)
    while (!this.#ended && this.#stale.delete(id)) {
      const state = await this.#fetchState(id)
      if (state !== undefined)
        this.#samples.push({
          at: this.#clock.startedAt + this.#clock.now(),
          node: id,
          view: state.view,
        })
      // The request met a connection that a long pause has closed.
      else if (this.#isUp(id)) this.#stale.add(id)
      await sleep(samplePauseMs)
    }
    this.#sampling.delete(id)
  }

  #isUp(id: NodeId): boolean {
    return this.#cluster.status().some((node) => node.id === id && node.standing === 'up')
  }

  /** Resolves with `undefined` if the node does not run, or goes down during the request. */
  async #fetchState(id: NodeId): Promise<NodeState | undefined> {
    const control = this.#isUp(id) ? this.#cluster.control(id) : undefined
    const state = await control?.look().catch(() => undefined)
    if (state !== undefined) this.#lastSeen.set(id, state)
    return state
  }
}
