import type { Milliseconds, NodeId, Verdict } from '@lockstep/process'
import type { Scenario } from '../scenario.ts'
import type { Step } from './guide.ts'
import type { Knob } from './knob.ts'
import type { Outcome } from './outcome.ts'
import type { PictureKind } from './pictures.ts'

/** How the page shows an experiment. */
export interface Staging {
  /** The chapter of the area, as a key of `AreaWords.chapters`. */
  readonly chapter?: string
  /** The main picture, or several that stand together. The other kinds are tabs. The ring by default. */
  readonly pictures?: readonly PictureKind[]
  /** Who gets a lane and a box, in this order. By default, whoever acts. */
  readonly cast?: readonly NodeId[]
  /** Whose logs are shown. By default, those of all nodes. */
  readonly logs?: readonly NodeId[]
  /** The time that lanes and charts show. By default, from the first message to the last step. */
  readonly windowMs?: readonly [from: Milliseconds, to: Milliseconds]
  /** Whether the lesson's logs leave out the indexes at which every entry `isRoutine`. */
  readonly hidesRoutine?: boolean
  readonly knobs?: readonly Knob[]
  /** What the guide says instead, for the settings of the knobs that make it false. */
  readonly outcomes?: readonly Outcome[]
  /** The declaration that decides, for steps that name none: `packages/lock/src/core/rules.ts#mayPass`. */
  readonly code?: string
}

/** A scenario worth watching, with its guide and the verdict that it must reach. Its words are in `Lab.words`. */
export interface Experiment<Config = object, Op = unknown> extends Staging {
  readonly id: string
  readonly scenario: Scenario<Config, Op>
  readonly expect: { readonly is: Verdict['is']; readonly by?: string }
  /** How long a reader needs. */
  readonly minutes: number
  /** Experiments that help to understand this one. */
  readonly after?: readonly string[]
  /** The guide through the run. */
  readonly steps: readonly Step[]
  /** Experiments that are worth a look beside this one: the same run under another rule. */
  readonly compare?: readonly string[]
  /** Marks that the run must reach. */
  readonly marks?: readonly string[]
}
