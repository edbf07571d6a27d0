import type { TimedFault } from '@lockstep/process'
import type { Label } from '../lab/pictures.ts'
import type { SimWorld } from '../world.ts'

/** What became of one fault of a scenario. Times are in microseconds. */
export interface InjectedFault {
  /** Its position in the scenario's list. */
  readonly index: number
  /** The fault, with its roles replaced by the participants that had them. */
  readonly fault: TimedFault
  readonly at: number
  /** Its first trace row, or the next row if it has none. */
  readonly row: number
  /** False if it changed nothing, like a crash of a node that is down, or of a role that nobody has. */
  readonly hasEffect: boolean
  /** When nothing was left of it. A restart ends at once. `undefined` while it is in force. */
  readonly end?: { readonly at: number; readonly row: number }
  /** Why the cluster refused a change of its members. */
  readonly refusal?: Label
}

/** What a fault does to a participant or a link. */
export type Aspect =
  | 'down'
  | 'paused'
  | 'disk'
  | 'stall'
  | 'throttle'
  | 'clock'
  | 'cut'
  | 'slow'
  | 'lose'
  | 'hold'
  | 'members'

/** One result of a fault. */
export interface Effect {
  readonly target: object
  readonly aspect: Aspect
  readonly isInForce: () => boolean
  /** Sets its value again, after a fault that replaced that value has ended. */
  readonly restore?: () => void
}

/** An injected fault that may still change. */
export interface LoggedFault {
  record: InjectedFault
  effects: readonly Effect[]
}

/** Follows each fault from its start until none of its effects is left, whatever ends them. */
export class FaultLog {
  readonly #world: SimWorld
  readonly #all: LoggedFault[] = []
  #inForce: LoggedFault[] = []

  constructor(world: SimWorld) {
    this.#world = world
  }

  get records(): readonly InjectedFault[] {
    return this.#all.map(({ record }) => record)
  }

  /** The latest lasting fault that has an effect like this one, and that effect. */
  lastingLike({ target, aspect }: Effect): readonly [LoggedFault, Effect] | undefined {
    for (const logged of this.#inForce.toReversed()) {
      const effect = logged.effects.find((one) => one.target === target && one.aspect === aspect)
      if (logged.record.fault.lasts === true && effect !== undefined) return [logged, effect]
    }
    return undefined
  }

  /** The effects that outlast a heal. */
  get lasting(): readonly Effect[] {
    return this.#inForce.flatMap(({ record, effects }) =>
      record.fault.lasts === true ? effects : [],
    )
  }

  begin(index: number, fault: TimedFault, hasEffect: boolean): LoggedFault {
    const { now: at, trace } = this.#world
    const logged = { record: { index, fault, at, row: trace.length, hasEffect }, effects: [] }
    this.#all.push(logged)
    this.#inForce.push(logged)
    return logged
  }

  /** Makes a change, and ends the faults of which it leaves nothing. */
  after(change: () => void): void {
    const { now: at, trace } = this.#world
    const row = trace.length
    change()
    this.#inForce = this.#inForce.filter((logged) => {
      logged.effects = logged.effects.filter(({ isInForce }) => isInForce())
      if (logged.effects.length > 0) return true
      logged.record = { ...logged.record, end: { at, row } }
      return false
    })
  }
}
