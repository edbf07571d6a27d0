/** The part of the session protocol that serves experiments of the user's own. */
import type { Fact, Milliseconds, NodeId, TimedFault, Verdict } from '@lockstep/process'
import type {
  Adjustment,
  Figures,
  Label,
  Preset,
  Scenario,
  Setting,
  SettingValue,
} from '@lockstep/sim'
import type { DesignCard } from './design-protocol.ts'

/** A change of the current scenario. Every one can be undone. */
export type Edit =
  | { readonly do: 'set'; readonly values: Readonly<Record<string, SettingValue>> }
  /** The fault at `index` goes, and `fault` comes. So it adds, changes or removes one. */
  | { readonly do: 'fault'; readonly index?: number; readonly fault?: TimedFault }
  /** One of the lab's named failures takes the place of all faults. */
  | { readonly do: 'failure'; readonly name: string }
  /** Another scenario of the same lab takes its place, such as one that a search has found. */
  | { readonly do: 'replace'; readonly scenario: Scenario }
  /** Breaks a rule, or repairs it if it is broken. */
  | { readonly do: 'flaw'; readonly name: string }
  | { readonly do: 'load'; readonly loop: 'closed' | 'open' | 'none' }
  | { readonly do: 'add-site' }
  | { readonly do: 'remove-site'; readonly site: string }
  | { readonly do: 'rename-site'; readonly site: string; readonly name: string }
  | { readonly do: 'place'; readonly id: NodeId; readonly site: string }

/** What a run beside the current one is for. A newer run for the same purpose ends it. */
export type MeasureSlot = 'compare' | 'vary' | 'designs'

export type ExperimentRequest =
  /** Opens the new experiment of a lab or of an original, or with `like` another lab's experiment in this one. */
  | {
      readonly type: 'new'
      readonly request: number
      readonly lab: string
      readonly like?: Scenario
    }
  | { readonly type: 'edit'; readonly request: number; readonly edit: Edit }
  /** Lets the load go on until a later time. Unlike an edit, this is not a step for `undo`. */
  | { readonly type: 'extend'; readonly request: number; readonly untilMs: Milliseconds }
  /** Requests the form of the current scenario. */
  | { readonly type: 'form'; readonly request: number }
  /** Requests the form of any scenario, such as the one that a live run was started from. The current run stays. */
  | { readonly type: 'describe'; readonly request: number; readonly scenario: Scenario }
  /** Requests the figures of the current run, once it is judged. */
  | { readonly type: 'figures'; readonly request: number }
  /** Runs a scenario for its figures, with other values of some settings. The current run stays. */
  | {
      readonly type: 'measure'
      readonly request: number
      readonly slot: MeasureSlot
      readonly scenario: Scenario
      readonly values?: Readonly<Record<string, SettingValue>>
    }
  | { readonly type: 'stop-measure'; readonly request: number; readonly slot: MeasureSlot }

export type ExperimentResponse =
  | { readonly type: 'form'; readonly request: number; readonly form: FormCard }
  | ({ readonly type: 'figures'; readonly request: number } & FiguresCard)
  | ({ readonly type: 'measured'; readonly request: number } & Measurement)

/** Comes with the run of a new experiment or of an edit, so that the form does not lag behind the picture. */
export interface Editing {
  readonly form: FormCard
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** What had to change beside the edit. */
  readonly adjustments: readonly Adjustment[]
  /** Whether the load was only extended, so that the cursor stays where it is. */
  readonly isExtension: boolean
}

/** All that the user can change in a scenario. */
export interface FormCard {
  /** One that is hidden by default is not if it has an unusual value. */
  readonly settings: readonly Setting[]
  /** The names of those that differ from the preset's newly opened experiment. */
  readonly changed: readonly string[]
  readonly preset?: Pick<Preset, 'name' | 'unmodelled'>
  /** Drawn faults are written out, and every crash says whether it is silent. */
  readonly faults: readonly { readonly fault: TimedFault; readonly fact: Fact }[]
  /** Those that a site can hold and a fault can hit. */
  readonly participants: readonly {
    readonly id: NodeId
    readonly is: 'node' | 'service' | 'client'
    readonly site?: string
  }[]
  /** How many operations the scenario lists or draws, beside its load. */
  readonly scripted: number
  /** The labs that can run the same experiment. */
  readonly peers: readonly string[]
  /** Only a lab with parts or named failures has it. */
  readonly design?: DesignCard
}

/** The figures of a run, and what became of its faults. */
export interface FiguresCard {
  readonly figures: Figures
  readonly faults: readonly FaultOutcome[]
  /** For a live run whose clocks are `factor` times slower: the same figures by those clocks. */
  readonly inScenarioTime?: { readonly factor: number; readonly figures: Figures }
}

interface FaultOutcome {
  /** Its position in `FormCard.faults`. */
  readonly index: number
  /** What happened, with the participant that had the role. */
  readonly fact: Fact
  /** `undefined` if it was still in force when the run ended. */
  readonly endMs?: Milliseconds
  readonly hasEffect: boolean
  readonly refusal?: Label
}

/** The result of a run beside the current one. */
export interface Measurement {
  /** The scenario that ran, as a link's fragment. */
  readonly link: string
  readonly verdict: Verdict
  readonly figures: Figures
  readonly settings: readonly Setting[]
}
