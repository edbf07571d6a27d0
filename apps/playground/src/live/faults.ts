import { type Cluster, holderOf } from '@lockstep/cluster'
import type { Fault, TraceKind } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import type { Lab } from '@lockstep/sim'
import { translatedBy } from '../session/localized-message.ts'
import type { LiveClients } from './clients.ts'
import type { AppliedFault } from './fault-spans.ts'
import type { LiveFeed } from './feed.ts'

const appliedMax = 200

export interface LiveFaultsOptions {
  readonly lab: Lab
  readonly cluster: Cluster
  readonly clients: LiveClients
  readonly feed: LiveFeed
}

/** Injects faults into the processes and the clients of a live run. */
export class LiveFaults {
  /** The newest faults, for the charts. */
  readonly applied: AppliedFault[] = []
  readonly #options: LiveFaultsOptions

  constructor(options: LiveFaultsOptions) {
    this.#options = options
  }

  /** Resolves with the fault as it was applied, with the holder in place of a role. Throws a `Refusal`. */
  async apply(fault: Fault): Promise<Fault> {
    const { cluster, clients, feed } = this.#options
    const resolved = await this.#resolveTarget(fault)
    const at = feed.now()
    const client = 'node' in resolved ? clients.find(resolved.node) : undefined
    if (client === undefined) await cluster.apply(resolved)
    else {
      client.apply(resolved)
      feed.record({ kind: kindOf(resolved), node: client.id })
    }
    if (resolved.do === 'heal') clients.heal()
    if (this.applied.push({ at, fault: resolved }) > appliedMax) this.applied.shift()
    return resolved
  }

  async #resolveTarget(fault: Fault): Promise<Fault> {
    if (!('node' in fault) || !fault.node.startsWith('@')) return fault
    const { cluster, lab } = this.#options
    const name = fault.node.slice(1)
    const node = await holderOf(cluster, lab, name)
    if (node !== undefined) return { ...fault, node }
    const role = { say: `role.${name}`, text: translatedBy(lab.words.zh, name) ?? name }
    throw refusal('no-holder', 'Nobody is {name} now.', { name, role })
  }
}

/** The trace's name for a fault of a client. */
function kindOf({ do: what }: Fault): TraceKind {
  if (what === 'pause' || what === 'resume') return what
  if (what === 'restart') return 'start'
  return what === 'clock' ? 'clock' : 'crash'
}
