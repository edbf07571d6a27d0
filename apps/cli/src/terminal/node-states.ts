import { HostError, type NodeState } from '@lockstep/host'
import { connectControlUntil } from '@lockstep/host/internal'
import type { NodeId } from '@lockstep/process'
import { printDiagnostic } from './output.ts'
import type { Peers } from './peers.ts'
import type { RunningCluster } from './running-cluster.ts'
import { exit, UsageError } from './usage.ts'

/** A node with the state that it reported. */
export interface NodeReport<View> {
  readonly id: NodeId
  readonly pid: number | undefined
  readonly url: string
  /** Absent if the node does not respond, for example because it is paused. */
  readonly state: (NodeState & { readonly view: View }) | undefined
}

/** Queries nodes for their state. */
export class NodeStates<View> {
  readonly #cluster: RunningCluster
  readonly #timeoutMs: number
  readonly #expectedField: keyof View

  /** `expectedField` names a field that only the expected protocol's view has. */
  constructor(cluster: RunningCluster, timeoutMs: number, expectedField: keyof View) {
    this.#cluster = cluster
    this.#timeoutMs = Math.min(timeoutMs, 2_000)
    this.#expectedField = expectedField
  }

  /** Reports each refusal, after which the command ends with exit code 1. */
  async of(urls: Peers): Promise<readonly NodeReport<View>[]> {
    return Promise.all(
      Object.entries(urls).map(async ([id, url]) => {
        return { id, pid: this.#cluster.pids.get(id), url, state: await this.#query(id, url) }
      }),
    )
  }

  async #query(id: NodeId, url: string): Promise<NodeReport<View>['state']> {
    const { name, secret, tls } = this.#cluster
    // An open connection to a paused node would keep the command alive after its result.
    const timeout = new AbortController()
    const timer = setTimeout(() => timeout.abort(), this.#timeoutMs)
    const state = await connectControlUntil(timeout.signal, url, name, secret, { tls })
      .then(async (opened) => {
        await using control = opened
        return await control.look()
      })
      .catch(reportRefusal)
    clearTimeout(timer)
    if (state === undefined) return undefined
    if (state.id !== id) throw new UsageError(`${url} is ${state.id}, not ${id}. Correct --peers.`)
    if (!(this.#expectedField in Object(state.view))) {
      throw new UsageError(`${id} runs another protocol than this command speaks.`)
    }
    return state as NodeReport<View>['state']
  }
}

/** Fails the command if no node responded. */
export function requireResponse(nodes: readonly NodeReport<unknown>[]): void {
  if (nodes.every(({ state }) => state === undefined)) process.exitCode = exit.unexpected
}

function reportRefusal(error: unknown): undefined {
  if (!(error instanceof HostError) || error.code !== 'refused') return
  printDiagnostic(`${error.message}.`)
  process.exitCode = exit.unexpected
}
