import type { Context, Message, NodeId, Process } from '@lockstep/process'
import { checkOptions, type OptionRules, option } from '@lockstep/process/async'
import { configurationOf } from '../core/configuration.ts'
import type { WalEntry } from '../core/persistent-state.ts'
import { savedState } from '../core/saved-state.ts'
import { noSessions } from '../core/sessions.ts'
import type { SavedSnapshot } from '../core/snapshot.ts'
import { asIndex, asTerm } from '../core/term.ts'
import { type Item, type StoreState, storeFormat } from './format.ts'
import type { KeyValue, Revision } from './key-value.ts'

/**
 * A new cluster counts on from so far beyond its backup. The old cluster went on after the backup,
 * but not that far. So its watchers hear that their events are gone, and its clients that their
 * sessions are. Otherwise they would take new revisions and new sessions for old ones.
 */
const gap = 1_000_000_000

/** The cluster that begins with a backup. */
export interface SeedOptions {
  /** The voters of the new cluster. */
  readonly nodes: readonly NodeId[]
  /** A random number from 1 to 2^32, which tells the new cluster from all others. */
  readonly founding: number
  /** The revision of the backup. */
  readonly revision: Revision
}

const rules: OptionRules<SeedOptions> = {
  nodes: option.required(option.list),
  founding: option.required(option.count()),
  revision: option.required(option.count({ min: 0 })),
}

/**
 * Makes the disks of a new cluster that begins with the keys and leases of another one. Give it all
 * of them, and then run `build()` once for each node, on an empty disk. `replicatedStore` goes on
 * from there.
 */
export class StoreSeed {
  /** The first revision of the new cluster. Older ones are compacted. */
  readonly revision: Revision
  readonly #options: SeedOptions
  readonly #assembly = storeFormat.pieces.assemble()

  /** @throws {InvalidOptionError} when the options cannot work. */
  constructor(options: SeedOptions) {
    checkOptions(options, rules)
    const revision = options.revision + gap
    this.revision = revision
    this.#options = options
    this.#add({ type: 'store', revision, compacted: revision, now: 0, first: 0 })
  }

  /** Adds a key. Its lease must be added too. */
  addKey(kv: KeyValue): void {
    this.#add({ type: 'key', kv })
  }

  /** Adds a lease, which then has its full time again. */
  addLease(id: number, ttlMs: number): void {
    this.#add({ type: 'lease', lease: { id, ttlMs, expiresAt: ttlMs } })
  }

  /** The process that writes the disk of a node, and does nothing else. */
  build(): (context: Context<Message, WalEntry, SavedSnapshot>) => Process {
    const snapshot = this.#snapshot()
    return (context) => ({
      start: () => {
        const { term } = snapshot
        const keepFrom = context.append({ type: 'vote', term, votedFor: null, node: context.id })
        const content = savedState(snapshot.state, storeFormat, context)
        context.saveSnapshot({ ...snapshot, ...content }, keepFrom)
      },
      receive: () => {},
      timeout: () => {},
      view: () => ({ revision: this.revision }),
    })
  }

  #add(item: Item): void {
    this.#assembly.add(item)
  }

  #snapshot(): SavedSnapshot<StoreState> {
    const { nodes, founding } = this.#options
    const machine = this.#assembly.build()
    const [index, term] = [asIndex(this.revision), asTerm(1)]
    const configuration = { ...configurationOf(nodes), founding }
    const state = { time: 0, sessions: noSessions, machine }
    return { index, term, configuration, state, base: index, baseTerm: term }
  }
}
