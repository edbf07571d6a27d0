/** The part of the session protocol that serves live runs. They belong to the server, and pages attach to them. */
import type { Fact, NodeId } from '@lockstep/process'
import type { Scenario } from '@lockstep/sim'

/** What a page may do with a live run. Each right includes those before it. */
export const rights = ['watch', 'act', 'own'] as const

export type Right = (typeof rights)[number]

/** The rights that a link can give. */
export type LinkRight = Exclude<Right, 'own'>

/** The limits of a server's live runs. The manual states them. */
export const liveLimits = {
  /** The largest cluster that the page can show. */
  nodes: 9,
  /** Pages of one run, beside the owner's. */
  viewers: 100,
  /** Visitors of one run who have acted with the current link. */
  guests: 64,
  /** Faults and operations of one guest. */
  actionsPerSecond: 2,
  actionsAtOnce: 30,
  nameLength: 24,
  /** A guest's operation. The history keeps every one. */
  lineLength: 256,
} as const

/** A page that is attached gets a message at least this often. */
export const heartbeatMs = 5_000

/** What a live run starts from: a scenario, or only a lab and its settings. */
export type LiveSource =
  | {
      readonly scenario: Scenario
      /** The id of the lesson that the scenario comes from. */
      readonly experiment?: string
    }
  | {
      readonly lab: string
      readonly nodes: number
      readonly settings?: object
      readonly flaws?: readonly string[]
    }

export type LiveRequest =
  /** Starts a live cluster of OS processes, and attaches to it. `secret` is the server's, if it has one. */
  | ({ readonly type: 'go-live'; readonly request: number; readonly secret?: string } & LiveSource)
  /** Attaches to a run. The response is its `opened`. */
  | {
      readonly type: 'attach'
      readonly request: number
      readonly run: string
      /** The key of a link. The page then has that link's right, whatever else it shows. */
      readonly key?: string
      readonly secret?: string
      /** A random string that the page keeps, so that a guest stays the same client after a reload. */
      readonly visitor?: string
    }
  /** Sets the name under which a guest's actions appear. */
  | { readonly type: 'rename'; readonly request: number; readonly name: string }
  /** Makes the link of a right, or withdraws it and detaches its users. */
  | {
      readonly type: 'link'
      readonly request: number
      readonly right: LinkRight
      readonly do: 'issue' | 'withdraw'
    }
  /** Stops the processes of the run, and deletes their data. */
  | { readonly type: 'end-live'; readonly request: number }

export type LiveMessage =
  /** The first message of a connection that runs no simulations, in place of `welcome`. */
  | { readonly type: 'ready'; readonly version: number }
  /** The keys of the links that are in force. Only the owner gets them. */
  | { readonly type: 'links'; readonly keys: Readonly<Partial<Record<LinkRight, string>>> }
  /** The past has been sent, after the page attached or skipped ahead. What follows is news. */
  | { readonly type: 'caught-up' }
  /** The run's time in microseconds. A stepped clock may stand, so a page does not run ahead of it. */
  | { readonly type: 'clock'; readonly at: number; readonly isStepped: boolean }
  /** How many pages are attached. */
  | { readonly type: 'audience'; readonly viewers: number }
  /** The client that runs this page's operations. A guest gets one with the first action. */
  | { readonly type: 'identity'; readonly client: NodeId }
  /** The latest faults and operations of people, the newest one last. */
  | { readonly type: 'actions'; readonly actions: readonly ActionCard[] }

/** Something that the owner or a guest did. */
export interface ActionCard {
  /** Microseconds since the run began. */
  readonly at: number
  readonly by: NodeId
  readonly what: Fact | string
}

/** A live run, as the first page lists it. */
export interface LiveRunCard {
  readonly id: string
  readonly lab: string
  readonly experiment?: string
  readonly viewers: number
  readonly ageMs: number
  /** Present while nobody watches. */
  readonly endsInMs?: number
}
