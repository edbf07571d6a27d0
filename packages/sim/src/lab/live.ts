import type { Build, Milliseconds, NodeId, Port } from '@lockstep/process'
import type { ResolvedScenario } from '../scenario.ts'

/** What an area's administration sees of a live cluster, and may do to its processes. */
export interface Fleet {
  /** A connection of the administration's own to the nodes. */
  readonly port: Port
  /** Every node of the cluster, and whether its process answers now. */
  nodes(): readonly { readonly id: NodeId; readonly isRunning: boolean; readonly url?: string }[]
  /** Starts the process of a node that joins. It founds nothing and waits until the cluster takes it in. */
  start(id: NodeId): Promise<void>
  /** Ends the process of a node that has left. Its disk stays. */
  end(id: NodeId): Promise<void>
  /** Whether the cluster ends. Work that waits for something gives up then. */
  readonly isEnding: () => boolean
}

/** A command for the prompt of a running cluster. */
export interface Verb {
  /** How it is typed, by example: 'promote n4'. */
  readonly usage: string
  readonly text: string
  /** How many words follow the verb, at least and at most. */
  readonly arity: readonly [least: number, most: number]
  /** Returns rows of a table. Throws a `Refusal` that says how to mend it. */
  run(words: readonly string[]): Promise<readonly (readonly string[])[]>
}

/** Changes which nodes belong to a running cluster, and what else an area lets people do to it. */
export interface Administration {
  /** Takes a node in, its process included. Returns a sentence; throws a `Refusal`. */
  join(id: NodeId): Promise<string>
  /** Takes a node out, and then ends its process. Returns a sentence; throws a `Refusal`. */
  leave(id: NodeId): Promise<string>
  /** Commands beside 'add' and 'remove', by their first word. */
  readonly verbs: Readonly<Record<string, Verb>>
}

/** How a lab runs as OS processes. */
export interface LiveSupport<Config, Op> {
  /** Settings for real disks and networks, where they differ from the simulated ones. */
  readonly config: Partial<Config>
  /** Why these settings cannot run live, if that is so. */
  refuses?(config: Config): string | undefined
  /**
   * The settings of a node that may, or must not, `bootstrap` a cluster if its disk is empty. A cluster
   * that exists already would connect to the node within `bootstrapDelayMs`.
   */
  bootstrapping?(
    config: Config,
    options: { readonly bootstrap: boolean; readonly bootstrapDelayMs: Milliseconds },
  ): Config
  /** How nodes join and leave. Without it the nodes are fixed from the start. */
  readonly membership?: {
    /** The name of the next node that joins; `undefined` if there are as many as there can be. */
    next(nodes: readonly NodeId[]): NodeId | undefined
    /** How to build a node that is not one of the founders. */
    newcomer(scenario: ResolvedScenario<Config, Op>): Build
    administer(fleet: Fleet): Administration
  }
}
