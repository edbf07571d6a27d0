/**
 * Command: a change is a value, so a program can undo, repeat, group, log and send it.
 *
 * ```text
 * command ──▶ apply(state, command) ──▶ state, inverse
 *                                              └──▶ past ── undo ──▶ future ── redo ──▶ past
 * ```
 *
 * A command is plain data. One pure function applies a command to an immutable state and returns
 * the new state and the inverse command. To undo a command, the history applies its inverse. So the
 * log holds every change, and replaying the log gives the same state.
 *
 * When not to use it: if nothing is ever undone or replayed, call the function. If the inverse
 * would be as large as the state, keep snapshots (see memento).
 *
 * Lockstep uses it in `apps/playground/src/session/simulated-run.ts`, where a person can undo each edit
 * of a scenario. An entry of a replicated log is a command too.
 */

import { checkBound } from '../bound.ts'

/** The state after a command, and the inverse command. */
export interface CommandResult<State, Command> {
  readonly state: State
  readonly inverse: Command
}

/**
 * Applies a command, or throws to refuse it.
 *
 * The function must be pure and must not change `state`. Applying the inverse must give an equal
 * state again.
 */
export type Apply<State, Command> = (
  state: State,
  command: Command,
) => CommandResult<State, Command>

/**
 * There is nothing left to undo or to redo.
 *
 * @example
 * ```ts
 * import { CommandHistory, NothingLeft } from '@lockstep/patterns/behavioral/command'
 *
 * const history = new CommandHistory(0, (n: number, by: number) => ({ state: n + by, inverse: -by }))
 * try {
 *   history.undo()
 * } catch (error) {
 *   if (!(error instanceof NothingLeft) || error.direction !== 'undo') throw error
 * }
 * ```
 */
export class NothingLeft extends Error {
  override readonly name = 'NothingLeft'
  readonly direction: 'undo' | 'redo'

  constructor(direction: NothingLeft['direction']) {
    super(
      `there is nothing to ${direction}; ask can${direction === 'undo' ? 'Undo' : 'Redo'} first`,
    )
    this.direction = direction
  }
}

/** Options of a history. */
export interface HistoryOptions {
  /** How many steps can be undone. Older steps are dropped, also from the log. No bound by default. */
  readonly undoMax?: number
}

/**
 * A state with its undo and redo stacks.
 *
 * @example
 * ```ts
 * import { CommandHistory, replay } from '@lockstep/patterns/behavioral/command'
 *
 * const add = (n: number, by: number) => ({ state: n + by, inverse: -by })
 * const history = new CommandHistory(10, add)
 * history.execute(5, 7)
 * history.undo()
 * if (history.state !== 10 || !history.canRedo) throw new Error('5 and 7 are one step')
 * history.redo()
 * if (replay(10, history.log, add) !== 22) throw new Error('the log leads to 22')
 * ```
 */
export class CommandHistory<State, Command> {
  readonly #apply: Apply<State, Command>
  readonly #undoMax: number
  #state: State
  #start: State
  #log: Command[] = []
  /** For each step in the log: the state before it, and its number of commands. Only with a bound. */
  readonly #logged: { readonly before: State; readonly count: number }[] = []
  /** The undo and redo stacks, the latest last. A step is a list of commands. */
  #past: (readonly Command[])[] = []
  #future: (readonly Command[])[] = []

  constructor(initial: State, apply: Apply<State, Command>, options: HistoryOptions = {}) {
    const { undoMax = Number.POSITIVE_INFINITY } = options
    checkBound('undoMax', undoMax, 0)
    this.#state = initial
    this.#start = initial
    this.#apply = apply
    this.#undoMax = undoMax
  }

  get state(): State {
    return this.#state
  }

  /** The state before the first command of the log. */
  get start(): State {
    return this.#start
  }

  /**
   * The applied commands as plain data, with those that undo and redo. They lead from `start` to
   * `state`.
   */
  get log(): readonly Command[] {
    return this.#log
  }

  get canUndo(): boolean {
    return this.#past.length > 0
  }

  get canRedo(): boolean {
    return this.#future.length > 0
  }

  /** Applies commands as one step and clears the redo stack. If one command throws, none is applied. */
  execute(...commands: readonly Command[]): void {
    if (commands.length === 0) return
    this.#past.push(this.#step(commands))
    if (this.#past.length > this.#undoMax) this.#past.shift()
    this.#future = []
  }

  /** Undoes the latest step. @throws {NothingLeft} */
  undo(): void {
    const step = this.#past.at(-1)
    if (step === undefined) throw new NothingLeft('undo')
    this.#future.push(this.#step(step))
    this.#past.pop()
  }

  /** Redoes the most recently undone step. @throws {NothingLeft} */
  redo(): void {
    const step = this.#future.at(-1)
    if (step === undefined) throw new NothingLeft('redo')
    this.#past.push(this.#step(step))
    this.#future.pop()
  }

  /** Applies and logs commands, and returns the inverse step. */
  #step(commands: readonly Command[]): readonly Command[] {
    const before = this.#state
    const inverse = this.#applyAll(commands)
    if (this.#undoMax === Number.POSITIVE_INFINITY) return inverse
    this.#logged.push({ before, count: commands.length })
    if (this.#logged.length <= this.#undoMax) return inverse
    this.#log.splice(0, this.#logged.shift()?.count)
    this.#start = this.#logged[0]?.before ?? this.#state
    return inverse
  }

  #applyAll(commands: readonly Command[]): readonly Command[] {
    const [only] = commands
    if (commands.length === 1) return [this.#applyOne(only as Command)]
    const inverses: Command[] = []
    let state = this.#state
    for (const command of commands) {
      const applied = this.#apply(state, command)
      state = applied.state
      inverses.push(applied.inverse)
    }
    this.#state = state
    for (const command of commands) this.#log.push(command)
    return inverses.toReversed()
  }

  /** The fast path for a single command, which needs no intermediate array. */
  #applyOne(command: Command): Command {
    const { state, inverse } = this.#apply(this.#state, command)
    this.#state = state
    this.#log.push(command)
    return inverse
  }
}

/**
 * Returns the state that a log leads to.
 *
 * @example
 * ```ts
 * import { replay } from '@lockstep/patterns/behavioral/command'
 *
 * const state = replay(1, [2, 3], (n, by: number) => ({ state: n + by, inverse: -by }))
 * if (state !== 6) throw new Error(String(state))
 * ```
 */
export function replay<State, Command>(
  initial: State,
  log: readonly Command[],
  apply: Apply<State, Command>,
): State {
  return log.reduce((state, command) => apply(state, command).state, initial)
}

/** @deprecated Use `CommandResult`. */
export type Applied<State, Command> = CommandResult<State, Command>
