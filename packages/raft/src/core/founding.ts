/**
 * Which founding of a cluster a node belongs to.
 *
 * The first leader of a cluster draws a number, and writes it into the first entry. From then on the
 * number is a part of every configuration, so it is in each log and in each snapshot. Two clusters with
 * the same name and the same nodes have different numbers.
 */
import type { Context } from '@lockstep/process'
import { drawFounding } from '@lockstep/process/replication'
import type { Command } from './command.ts'
import type { ReplicaLimits } from './limits.ts'
import type { Vote } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { PersistentState } from './persistent-state.ts'
import { type LogIndex, noIndex } from './term.ts'
import { logVersion } from './versions.ts'
import type { VoterDisk } from './voter-disk.ts'

/** The founding that one node belongs to, or would begin. */
export class Founding {
  readonly #context: Pick<Context, 'random'>
  readonly #state: NodeState
  readonly #persistent: PersistentState
  readonly #limits: ReplicaLimits
  #drawn: number | undefined
  /** The oldest version of the log among the nodes that voted for this founding. */
  #version: number = logVersion

  constructor(
    context: Pick<Context, 'random'>,
    state: NodeState,
    persistent: PersistentState,
    limits: ReplicaLimits,
  ) {
    this.#limits = limits
    this.#context = context
    this.#state = state
    this.#persistent = persistent
  }

  /** The cluster of this node; `undefined` before its first entry. */
  get id(): number | undefined {
    return this.#state.log.configuration.founding
  }

  /** The cluster in whose name this node asks for votes: its own, or the one that it would found. */
  get asked(): number | undefined {
    if (this.#state.log.last > noIndex) return this.id
    this.#drawn ??= drawFounding(this.#context)
    return this.#drawn
  }

  /** A node voted for this one. A founder of version 2 names no version, and one of version 1 no disk. */
  voted({ disk, version }: Pick<Vote, 'disk' | 'version'>): void {
    if (this.#state.log.last > noIndex) return
    this.#version = Math.min(this.#version, version ?? (disk === undefined ? 1 : 2))
  }

  /** The first entry of a cluster, in the newest version that all of its founders read. */
  get entry(): Command {
    const { configuration } = this.#state.log
    const founding = this.#version > 1 ? this.#drawn : undefined
    return {
      type: 'configure',
      configuration: founding === undefined ? configuration : { ...configuration, founding },
      ...(this.#version === logVersion && { limits: this.#limits }),
    }
  }

  /** What this node's disk holds when it votes for itself. */
  get ownDisk(): VoterDisk {
    const { last: lastIndex } = this.#state.log
    return this.diskFor({ lastIndex })
  }

  /** What this node's disk holds, beside a log of that cluster that ends at `lastIndex`. */
  diskFor({
    lastIndex,
    founding,
  }: {
    readonly lastIndex: LogIndex
    readonly founding?: number | undefined
  }): VoterDisk {
    if (this.#persistent.isWhole) return 'log'
    if (this.#state.log.last > noIndex) return 'blank'
    const isFounder = founding !== undefined && this.#persistent.foundings.includes(founding)
    return lastIndex === noIndex || isFounder ? 'founder' : 'blank'
  }
}
