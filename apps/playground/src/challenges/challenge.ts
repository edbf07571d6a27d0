import type { Demand, Lab, Scenario, Staging } from '@lockstep/sim'
import type { Call, Program } from './answer/program.ts'
import type { Bilingual, ChallengeCard } from './card.ts'

/** A stored scenario that catches a known mistake. */
export interface Trial extends Pick<Staging, 'cast' | 'windowMs'> {
  readonly scenario: Scenario
  /** What this run must achieve beside the checks of the lab. */
  readonly demands?: readonly Demand[]
  /** What this scenario does to an answer. It is shown if the answer is unsafe in it. */
  readonly why?: Bilingual
}

/** The runs that an answer must survive. */
export interface Runs {
  readonly trials: readonly Trial[]
  /** These scenarios take turns under fresh seeds. */
  readonly seeded: readonly Scenario[]
  /** How many fresh seeds are tried. */
  readonly seeds: number
  /** How many rounds a systematic search of the lab tries. Without it there is no search. */
  readonly searchRounds?: number
}

/** A challenge with its grading. `ruleChallenge` and `protocolChallenge` make one. */
export interface Challenge extends ChallengeCard {
  /** Whether the answer is the nodes of a protocol, which a program in any language can be. */
  readonly isProtocol?: boolean
  runsOf(program: Program): Runs
  /** The lab that runs an answer. */
  labOf(program: Program): Lab
  /** Calls an answer with each input of its table. The calls that miss a goal name it. */
  callsOf(program: Program): readonly Call[]
}

/** The scenario of a lesson as a trial, without the lesson's flaws. Throws a `RangeError` for an unknown id. */
export function lessonTrial(lab: Lab, id: string, ...demands: readonly Demand[]): Trial {
  const lesson = lab.experiments.find((one) => one.id === id)
  if (lesson === undefined) throw new RangeError(`The lab ${lab.name} has no lesson '${id}'.`)
  const { scenario, cast, windowMs } = lesson
  return {
    scenario: { ...scenario, flaws: [] },
    demands,
    ...(cast && { cast }),
    ...(windowMs && { windowMs }),
  }
}
