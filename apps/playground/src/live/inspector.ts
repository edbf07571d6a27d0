import type { NodeState } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import type { Cluster } from '@lockstep/cluster'
import type { NodeView, SummaryChange } from '../session/protocol.ts'
import { SummaryTracker } from '../session/summary-tracker.ts'

interface NodeSample {
  /** Microseconds since 1970. */
  readonly at: number
  readonly node: NodeId
  readonly view: unknown
}

/** Fetches the state of live nodes, after activity and on request. */
export class LiveInspector {
  readonly #cluster: Cluster
  readonly #lab: Lab
  readonly #startedAt: number
  readonly #tracker: SummaryTracker
  readonly #inFlight = new Set<NodeId>()
  #samples: NodeSample[] = []
  #ended = false

  constructor(cluster: Cluster, lab: Lab, startedAt: number) {
    this.#cluster = cluster
    this.#lab = lab
    this.#startedAt = startedAt
    this.#tracker = new SummaryTracker(lab.views)
    for (const id of cluster.nodes) this.changed(id)
  }

  /** Refreshes a node's state after activity, with at most one request in flight. */
  changed(id: NodeId): void {
    if (this.#inFlight.has(id) || this.#ended) return
    this.#inFlight.add(id)
    void this.#sample(id).finally(() => this.#inFlight.delete(id))
  }

  end(): void {
    this.#ended = true
  }

  /** The changes that were seen before an instant. They hold from `row` on. */
  take(until: number, row: number): readonly SummaryChange[] {
    const due = this.#samples.filter(({ at }) => at < until)
    this.#samples = this.#samples.filter(({ at }) => at >= until)
    for (const { node, view } of due) this.#tracker.observe(node, view, row)
    return this.#tracker.take(0)
  }

  /** The full views of all nodes. */
  async views(): Promise<readonly NodeView[]> {
    return Promise.all(
      this.#cluster.status().map(async ({ id, standing, incarnation }) => {
        const state = await this.#fetchState(id)
        const view = state?.view
        return {
          id,
          state: standing === 'starting' ? ('down' as const) : standing,
          incarnation: incarnation ?? 0,
          clockOffsetMs: Math.round(state?.clockOffsetMs ?? 0),
          timers: (state?.timers ?? []).map(({ name, armedAt, dueAt }) => ({
            name,
            armedAt: armedAt - this.#startedAt,
            dueAt: dueAt - this.#startedAt,
          })),
          unsynced: state?.unsynced ?? 0,
          log: view === undefined ? [] : (this.#lab.views.log?.(view) ?? []),
          followers: view === undefined ? [] : (this.#lab.views.followers?.(view) ?? []),
          view,
        }
      }),
    )
  }

  async #sample(id: NodeId): Promise<void> {
    const state = await this.#fetchState(id)
    if (state === undefined) return
    const at = Math.floor((performance.timeOrigin + performance.now()) * 1000)
    this.#samples.push({ at, node: id, view: state.view })
  }

  /** Resolves with `undefined` if the node goes down during the request. */
  async #fetchState(id: NodeId): Promise<NodeState | undefined> {
    return this.#cluster
      .control(id)
      ?.look()
      .catch(() => undefined)
  }
}
