import type { Milliseconds, NodeId, TimedFault } from '@lockstep/process'
import type { OwnGuide } from './lab/words.ts'

/** The simulated network's behaviour in the absence of faults. */
export interface NetworkSettings {
  /** Every message takes at least this long. */
  readonly delayMinMs: Milliseconds
  /** On top of it, a uniform draw from 0 to this. */
  readonly delaySpreadMs: Milliseconds
  /** This share of the messages takes up to `tailMs` longer still. */
  readonly tailShare: number
  readonly tailMs: Milliseconds
  /** Share of the messages that are lost, 0 to 1. */
  readonly loss: number
  /** Share of the messages that arrive twice, 0 to 1. */
  readonly duplicate: number
  /** Keeps the order of messages on each link; otherwise a later one may overtake. */
  readonly fifo: boolean
  /**
   * Whether peers are notified of a closed connection when a process crashes or a cut ends. If false,
   * connections die silently, as in a power failure. A crash can say otherwise, and a shutdown always closes them.
   */
  readonly hangUps: boolean
}

/** How a simulated disk behaves: one sync is in flight at a time and covers all that was appended before it began. */
export interface DiskSettings {
  readonly syncMinMs: Milliseconds
  readonly syncSpreadMs: Milliseconds
  /** Share of the crashes that lose every unsynced write; the others keep a prefix of them, drawn evenly. */
  readonly loseAll: number
}

/** How far simulated clocks are off when the run begins. */
export interface ClockSettings {
  /** Each wall clock is off by up to this, either way. */
  readonly skewMs: Milliseconds
  /** Each oscillator is off by up to this share, either way: 0.0001 is 100 ppm. */
  readonly drift: number
}

/** A workload generated from the seed. A lab may add its own parameters. */
export interface GeneratedWork {
  readonly clients: number
  readonly operations: number
  /** Mean pause of a client between two operations. */
  readonly thinkMs: Milliseconds
  /** How long a client retries one operation. */
  readonly timeoutMs: Milliseconds
  readonly [knob: string]: number
}

/** A scripted operation, with its client and its earliest start time in the run. */
export type ScriptedOperation<Op> = readonly [client: number, notBefore: Milliseconds, op: Op]

/** A workload that lists every operation. */
export interface ScriptedWork<Op> {
  readonly script: readonly ScriptedOperation<Op>[]
  readonly timeoutMs: Milliseconds
}

/**
 * Clients that work from `fromMs` until the heal, beside those of the scenario's `work`, and with its timeout.
 * A load has either `thinkMs` or `perSecond`.
 */
export interface Load {
  readonly clients: number
  readonly fromMs: Milliseconds
  /** A closed loop: the mean pause of a client between a response and its next request. */
  readonly thinkMs?: Milliseconds
  /** An open loop: the mean rate of arrivals, which the clients take in turn. Latency counts from the arrival. */
  readonly perSecond?: number
  /** How many arrivals of an open loop come at the same instant, on average. It is 1 by default, and does not change the rate. */
  readonly burst?: number
  /** Whether a client prefers the `nearest` servers, which is the default, or `any`, wherever they are. */
  readonly servers?: 'nearest' | 'any'
  /** The lab's parameters for the operations, such as `writeShare`. */
  readonly mix?: Readonly<Record<string, number>>
  /** When the load is switched off, on again, and so on. No operation begins while it is off. */
  readonly switchesMs?: readonly Milliseconds[]
}

/** The network between two sites, in both directions. The same site twice means the network within it. */
export interface SiteLink {
  readonly between: readonly [string, string]
  /** The one-way delay. It replaces `net.delayMinMs`; the spread and the tail come on top. */
  readonly delayMs: Milliseconds
  /** Replaces `net.loss`, and like it ends at the heal. */
  readonly loss?: number
}

/** The kinds of fault that a profile draws. */
export const faultKinds = [
  'crash',
  'stop',
  'pause',
  'cut',
  'cut-one-way',
  'isolate',
  'partition',
  'slow',
  'lose',
  'stall',
  'clock',
  'throttle',
  'lose-disk',
  'swap-disk',
  'intrude',
  'silence',
  'crash-in-snapshot',
] as const

/** One of `faultKinds`. */
export type FaultKind = (typeof faultKinds)[number]

/**
 * Faults drawn from the seed. Each kind is left out of half of the runs. If a lab has roles, half of
 * the faults aim at one, partitions too. The lab says which servers may lose their disks.
 */
export interface FaultProfile {
  /** Mean time between two faults. */
  readonly everyMs: Milliseconds
  /** Relative weights; a kind that is not named never happens. */
  readonly kinds: Readonly<Partial<Record<FaultKind, number>>>
  /** Share of the faults that aim at a client, 0 to 1; 0 if it is not given. Only crashes, stops, pauses and clocks do. */
  readonly clientShare?: number
  /**
   * The share of runs that encode and decode messages and writes, from 0 (the default) to 1. This changes a
   * run only if the encoding loses data.
   */
  readonly encodedShare?: number
  /** Draws settings of network, disk, clocks and lab too, where the scenario does not set them. */
  readonly settings: boolean
}

/** One event of a schedule. */
export type ScheduledEvent =
  /**
   * The `number`-th message that `from` sent to `node` arrives, counted from 1. It must have that type, and may
   * arrive more than once.
   */
  | {
      readonly do: 'deliver'
      readonly node: NodeId
      readonly from: NodeId
      readonly number: number
      readonly type: string
    }
  /** A timer that is set fires, after the node's clocks have advanced by `passesMs`. */
  | {
      readonly do: 'timeout'
      readonly node: NodeId
      readonly timer: string
      readonly passesMs?: Milliseconds
    }
  /** The request of that name arrives. The lab's `exploring.requests` has its message. */
  | { readonly do: 'request'; readonly node: NodeId; readonly name: string }
  /** The node is notified that its connection from `from` has closed. */
  | { readonly do: 'hang-up'; readonly node: NodeId; readonly from: NodeId }
  /** All that the node has written becomes durable. */
  | { readonly do: 'sync'; readonly node: NodeId }
  /**
   * The node crashes, and starts again with what was durable, or with an empty disk. A restart also keeps the
   * first `kept` of the unsynced writes.
   */
  | { readonly do: 'restart' | 'lose-disk'; readonly node: NodeId; readonly kept?: number }

/** The description of a run, as plain data: equal scenarios give equal runs. */
export interface Scenario<Config = object, Op = unknown> {
  readonly v: 1
  readonly lab: string
  /** An integer from 0 to 2^32 - 1. */
  readonly seed: number
  /** How many nodes, from 1. */
  readonly nodes: number
  /** Names of rules that are broken on purpose. */
  readonly flaws?: readonly string[]
  /** The name of the preset that the settings came from. It chooses the form's words, and does not affect the run. */
  readonly like?: string
  readonly config?: Partial<Config>
  readonly net?: Partial<NetworkSettings>
  readonly disk?: Partial<DiskSettings>
  readonly clocks?: Partial<ClockSettings>
  /** The participants of each site. Those that no site names are at `defaultSite`. */
  readonly sites?: Readonly<Record<string, readonly NodeId[]>>
  /** The first of `sites` by default. */
  readonly defaultSite?: string
  /** The site of the first leader, in a lab whose form has `placesLeader`. By default the election decides. */
  readonly leaderSite?: string
  /** Between sites without a link, `net` applies. */
  readonly links?: readonly SiteLink[]
  readonly work: GeneratedWork | ScriptedWork<Op>
  readonly load?: Load
  /**
   * Whether the clients of an open loop are a pool, in which each has one request in flight. Latency then includes
   * the wait for a busy client, and a request that has waited for the whole timeout is never sent.
   *
   * A new experiment says `false`, whatever load it is given. The default is `true`, which the scenarios of 0.3.0
   * rely on. A lab whose form lacks `overlaps` always has a pool.
   */
  readonly pooled?: boolean
  /** Whether messages and writes are encoded as in a live host. By default they are passed by reference. */
  readonly encodes?: boolean
  /** The playground user's operations, with their earliest start times. Their client is `you`. */
  readonly hand?: readonly (readonly [notBefore: Milliseconds, op: Op])[]
  /** For each operation of `hand`, the one server that it goes to, or `null`. The client for n1 is `you-n1`. */
  readonly handEndpoints?: readonly (NodeId | null)[]
  readonly faults: readonly TimedFault[] | FaultProfile
  /**
   * The first events of the run, in order and 10 ms apart. Until the last one, the servers' clocks are
   * frozen, no other timer fires, no other sync ends, and all other messages between servers are lost. Then
   * the run continues normally. `explore` writes its counterexamples in this form.
   */
  readonly schedule?: readonly ScheduledEvent[]
  /** Overrides for random draws, by name, such as `loss n3>n1#8`. */
  readonly forced?: Readonly<Record<string, number>>
  /** When all faults are undone and the network stops losing and duplicating messages, from the start of the run. */
  readonly healMs: Milliseconds
  /** The quiet period between the heal and the final reads. */
  readonly quietMs: Milliseconds
  /**
   * When the final reads begin, in place of the end of the quiet period. With several times they are repeated,
   * and the last ones count. They are left out while a fault with `lasts` is in force.
   */
  readonly finalReadsMs?: readonly Milliseconds[]
  /** A custom guide. It does not affect the run. */
  readonly guide?: OwnGuide
}

/** A scenario with all defaults filled in, and its workload and faults expanded. */
export interface ResolvedScenario<Config = object, Op = unknown> extends Scenario<Config, Op> {
  readonly flaws: readonly string[]
  readonly config: Config
  readonly net: NetworkSettings
  readonly disk: DiskSettings
  readonly clocks: ClockSettings
  readonly work: ScriptedWork<Op>
  readonly hand: readonly (readonly [notBefore: Milliseconds, op: Op])[]
  readonly faults: readonly TimedFault[]
  readonly forced: Readonly<Record<string, number>>
  /** Set while `explore` builds its servers. They need none of the parts that serve a person. @internal */
  readonly isSearched?: true
}
