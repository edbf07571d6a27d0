import type {
  Fault,
  History,
  Message,
  Milliseconds,
  NodeId,
  Port,
  Process,
  RecoveredState,
  Recorder,
  Shapes,
  Verdict,
} from '@lockstep/process'
import type { GenericSchema } from 'valibot'
import type {
  ClockSettings,
  DiskSettings,
  GeneratedWork,
  NetworkSettings,
  ResolvedScenario,
  Scenario,
  ScriptedWork,
} from '../scenario.ts'
import type { Experiment } from './experiment.ts'
import type { Exploring } from './exploring.ts'
import type { InvariantViolation } from './invariant-violation.ts'
import type { LiveSupport } from './live.ts'
import type { Participant, PlannedOperation } from './participant.ts'
import type { Views } from './views.ts'
import type { Words } from './words.ts'

/** A safety rule that can be broken on purpose. */
export interface Flaw {
  readonly name: string
  /** One sentence: which rule is broken, and where it is written down. */
  readonly text: string
  /** Settings, work and faults under which the flaw shows. A swarm looks for the flaw there. */
  readonly where?: Partial<
    Pick<Scenario, 'nodes' | 'config' | 'net' | 'disk' | 'clocks' | 'work' | 'faults' | 'healMs'>
  >
}

/**
 * Somebody who does not belong to the cluster, and sends well-formed messages in the name of a
 * participant.
 */
export interface Stranger {
  readonly name: string
  /** One sentence: what the stranger claims. */
  readonly text: string
  readonly message: (from: NodeId, to: NodeId) => Message
}

/**
 * What a node gets in place of its disk: an empty one, a copy of another node's, one of another cluster, or
 * in the end its own again.
 */
export type GivenDisk = 'empty' | 'copied' | 'foreign' | 'own'

/** The invariants of one run. They may remember what they saw. */
export interface Invariants {
  /** Looks at a process after each step of it. `incarnation` never repeats in a run. */
  stepped(process: Process, id: NodeId, incarnation: number): InvariantViolation | undefined
  /** Looks at what the disk kept, before a process starts from it. */
  starting?(state: RecoveredState<unknown, unknown>, id: NodeId): InvariantViolation | undefined
  /** A node that is down gets another disk. */
  given?(id: NodeId, disk: GivenDisk): void
  /** Whether the protocol promises to survive a drawn fault of a disk now. Otherwise it is skipped. */
  survives?(fault: Fault): boolean
  /**
   * Whether the disks that were lost leave the cluster without the quorum that it needs for progress.
   * If the lab drew all of these losses itself, progress is not judged, and the run counts `liveness`
   * as skipped. Safety is always judged.
   */
  hasLostQuorum?(): boolean
}

/** A judge of what the clients saw. */
export interface Judge<Op, Value> {
  readonly name: string
  /**
   * `undefined` if the history has nothing for this judge. A violation names the operations that
   * contradict each other.
   */
  judge(history: History<Op, Value>): Verdict | undefined
}

/** Judges what a simulated run must achieve beside being safe, such as progress or a budget of messages. */
export interface Demand<Op = unknown, Value = unknown> {
  /** `messages` is how many were sent. */
  judge(
    history: History<Op, Value>,
    scenario: Pick<ResolvedScenario, 'healMs' | 'work'> & Partial<Pick<ResolvedScenario, 'faults'>>,
    messages: number,
  ): Verdict
}

/** Numbers in [0, 1) by label, drawn from the seed; the same label again gives the next draw. */
export type Draw = (label: string) => number

/** What a fault profile with `settings` draws for a run. */
export interface GeneratedSettings<Config> {
  readonly config?: Partial<Config>
  readonly net?: Partial<NetworkSettings>
  readonly disk?: Partial<DiskSettings>
  readonly clocks?: Partial<ClockSettings>
}

/** Everything that the code of one client gets. */
export interface ClientSeat<Config, Op, Value> {
  readonly scenario: ResolvedScenario<Config, Op>
  readonly port: Port
  /** The nodes that there are. In a live cluster they may be others than those of the scenario. */
  readonly nodes: readonly NodeId[]
  /** In order, each not before its time from now. */
  readonly operations: readonly PlannedOperation<Op>[]
  readonly record: Recorder<Op, Value>
}

/** What an area gives the worlds, so that they can run, break, judge and show it. `defineLab` makes one. */
export interface Lab<Config = object, Op = unknown, Value = unknown> {
  readonly name: string
  readonly title: string
  /** Defaults of everything that a scenario may leave out. */
  readonly config: Config
  readonly net: NetworkSettings
  readonly disk: DiskSettings
  readonly clocks: ClockSettings
  /**
   * What the lab runs if nobody says more. The swarm starts from it, so the kinds of its faults are
   * those that the lab survives.
   */
  readonly scenario: Scenario<Config, Op>
  readonly schemas: { readonly config: GenericSchema; readonly op: GenericSchema }
  readonly flaws: readonly Flaw[]
  readonly experiments: readonly Experiment<Config, Op>[]
  /** What the experiments say to people, by language. */
  readonly words: Words
  /** The shapes of the most frequent messages and entries. The live world encodes those in fewer bytes. */
  readonly shapes?: Shapes
  /** Every mark that the processes can make. */
  readonly marks: readonly string[]
  /** The most messages per client operation that a quiet run may need. */
  readonly messagesPerOperationMax: number
  /** Draws settings for one run of a swarm. Those that are `given` win, so the drawn ones must fit them. */
  settings(draw: Draw, given?: Partial<Config>): GeneratedSettings<Config>
  /** What `generate` reads of the work beside the common fields, with defaults. Other knobs are refused. */
  readonly knobs: Readonly<Record<string, number>>
  /** Writes generated work out. Pure. `nodes` are the names of the nodes, and `config` their settings. */
  generate(
    work: GeneratedWork,
    nodes: readonly NodeId[],
    draw: Draw,
    config?: Config,
  ): ScriptedWork<Op>
  /** What the final reader asks after the quiet phase. */
  finalReads(work: readonly Op[]): readonly Op[]
  /** Everyone who takes part: nodes, services beside them, and clients. The only list of names. */
  processes(scenario: ResolvedScenario<Config, Op>): readonly Participant<Op>[]
  /** Runs the operations of one client, and returns when all of them ended. */
  client(seat: ClientSeat<Config, Op, Value>): Promise<void>
  /** Role names that faults can aim at, as in `@leader`. */
  readonly roles: readonly string[]
  /** Finds the participant that has a role now, by what `process.view()` returned of each that is up. */
  role(name: string, views: ReadonlyMap<NodeId, unknown>): NodeId | undefined
  /**
   * Whether the cluster survives the loss of all of these disks, by what `process.view()` returned of each
   * that is up, and by the nodes that are down. A drawn fault takes no other disks. Without this, it may
   * take those of any minority. The last disk is the one in question; the others were taken before.
   */
  areSpare?(
    disks: ReadonlySet<NodeId>,
    views: ReadonlyMap<NodeId, unknown>,
    down?: readonly NodeId[],
    scenario?: ResolvedScenario<Config, Op>,
  ): boolean
  /** The only servers whose disks drawn faults may take. By default each run draws a minority of all. */
  losableDisks?(scenario: ResolvedScenario<Config, Op>): readonly NodeId[]
  invariants(scenario: ResolvedScenario<Config, Op>): Invariants
  /** The strangers that a fault can let in. */
  readonly strangers?: readonly Stranger[]
  /**
   * How much work a message is for a process that gets it, beside a message of 1. A timer comes
   * without a message. A throttled node works for so long before it reacts.
   */
  readonly effort?: (process: Process, message: Message | undefined) => number
  /**
   * The delay of a message that is sent at `atMs`, for a lab whose links differ. It replaces `delayMinMs` and
   * `delaySpreadMs`. `drawn` is a number in [0, 1).
   */
  readonly delayOf?: (from: NodeId, to: NodeId, drawn: number, atMs: Milliseconds) => Milliseconds
  /** The most important judge comes first. The summary of a good run shows the first verdict. */
  readonly judges: readonly Judge<Op, Value>[]
  /** Further checks of a simulated run, which see its scenario too. */
  readonly demands?: readonly Demand<Op, Value>[]
  readonly views: Views<Op, Value>
  /** What a systematic search needs. Without it the lab cannot be explored. */
  readonly exploring?: Exploring<Config>
  /** How the lab runs as OS processes. Without it the lab is only simulated. */
  readonly live?: LiveSupport<Config, Op>
}
