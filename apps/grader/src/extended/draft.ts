import type { Milliseconds, NodeId, TimedFault } from '@lockstep/process'
import { nodeIds } from '@lockstep/sim'
import type { Choices } from '../generation/choices.ts'
import {
  crashAt,
  instantMs,
  late,
  lost,
  mayCrash,
  withFaults,
  withRequest,
} from '../generation/edits.ts'
import { messageMs, type Script, type Workload } from '../generation/workload.ts'

/** A script in the making. It takes only the faults of the challenge's fault model. */
export class Draft {
  script: Script
  readonly workload: Workload
  readonly choices: Choices
  readonly nodes: readonly NodeId[]
  readonly servers: readonly NodeId[]
  /** The answer's own numbers, which may be its timeouts and limits. */
  readonly numbers: readonly number[]

  constructor(workload: Workload, choices: Choices, numbers: readonly number[], script: Script) {
    this.workload = workload
    this.choices = choices
    this.numbers = numbers
    this.script = script
    this.nodes = nodeIds(script.nodes)
    this.servers = [...this.nodes, ...workload.services]
  }

  /** The time of one message. */
  get delayMs(): Milliseconds {
    return this.script.net?.delayMinMs ?? messageMs
  }

  /** The time of one message and one sync. */
  get hopMs(): Milliseconds {
    const { net, disk } = this.script
    const syncMs = this.workload.hasCrashes ? (disk?.syncMinMs ?? 0) : 0
    return Math.ceil(this.delayMs + syncMs + (net?.delaySpreadMs ?? 0) / 2)
  }

  get clients(): number {
    return Math.max(-1, ...this.script.work.script.map(([client]) => client)) + 1
  }

  /** Another node, if there is one. */
  other(node: NodeId): NodeId {
    return (
      this.choices.some(
        this.nodes.filter((id) => id !== node),
        1,
      )[0] ?? node
    )
  }

  /** A few hops, or about as long as timeouts are. */
  duration(): Milliseconds {
    const { choices, hopMs } = this
    return choices.pick([
      choices.scaled(1, 8 * hopMs),
      1 + choices.below(200),
      choices.scaled(100, 1_000),
    ])
  }

  /** A number from `min` to `max`, often one just beside a number of the answer, or beside its double. */
  size(min: number, max: number): number {
    const { choices } = this
    const own = this.numbers.filter((one) => one >= min && one <= max)
    if (own.length === 0 || choices.chance(0.4)) return choices.scaled(min, max)
    return Math.min(
      max,
      choices.pick(own) * choices.pick([1, 1, 1, 2]) + choices.pick([-2, -1, 0, 1, 1, 2, 2, 5]),
    )
  }

  /** Adds a request that reaches `node` at `atMs`, unless its client still waits for an earlier one. */
  request(node: NodeId, atMs: Milliseconds, type?: string, client: number = this.clients): void {
    const request = [
      type ?? this.choices.pick(this.workload.types),
      node,
      atMs + messageMs - this.delayMs,
    ] as const
    this.script = withRequest(
      this.workload,
      this.script,
      request,
      client % this.workload.clientsMax,
    )
  }

  /** As soon as the last request has its reply, its client asks `node`. The last type usually reads. */
  observe(node: NodeId): void {
    const [client, atMs = 0] = this.script.work.script.at(-1) ?? []
    this.request(node, atMs + this.delayMs, this.workload.types.at(-1), client)
  }

  /** Nodes crash at `atMs`, and lose what they have written in the `unsyncedMs` before. */
  crash(nodes: readonly NodeId[], atMs: Milliseconds, downMs: Milliseconds, unsyncedMs = 0): void {
    if (!this.workload.hasCrashes) return
    for (const node of nodes.filter((one) => mayCrash(this.script, one))) {
      const fromMs = Math.max(0, atMs - unsyncedMs)
      if (fromMs < atMs) this.stall(node, fromMs, atMs - fromMs)
      this.#add([crashAt(node, atMs, downMs)])
    }
  }

  stall(node: NodeId, at: Milliseconds, by: Milliseconds, forMs: Milliseconds = by): void {
    if (this.workload.hasCrashes) this.#add([{ do: 'stall', node, by, at, for: forMs }])
  }

  pause(node: NodeId, at: Milliseconds, forMs: Milliseconds): void {
    if (this.workload.hasPauses) this.#add([{ do: 'pause', node, at, for: forMs }])
  }

  partition(some: readonly NodeId[], atMs: Milliseconds, forMs: Milliseconds): void {
    this.separate([some, this.servers.filter((id) => !some.includes(id))], atMs, forMs)
  }

  /** Servers that are in no group still reach all others. */
  separate(groups: readonly (readonly NodeId[])[], at: Milliseconds, forMs: Milliseconds): void {
    if (this.workload.hasLosses && groups.every((group) => group.length > 0))
      this.#add([{ do: 'partition', groups, at, for: forMs }])
  }

  /** Loses the messages of a link, or with `by` delays them. */
  disturb(
    node: NodeId,
    to: NodeId,
    atMs: Milliseconds,
    forMs: Milliseconds = instantMs,
    by?: Milliseconds,
  ): void {
    if (!this.workload.hasLosses || node === to) return
    const link = { node, to, atMs }
    this.#add([by === undefined ? lost(link, forMs) : late(link, by, forMs)])
  }

  #add(faults: readonly TimedFault[]): void {
    this.script = withFaults(this.script, ...faults)
  }
}
