import type { StateMachine } from '../state-machine.ts'

/** A minimal state machine for tests. It records its commands in order, and returns their count. */
export class Tape implements StateMachine<unknown, number, readonly unknown[]> {
  #commands: readonly unknown[] = []

  /** The commands that were applied so far. */
  get commands(): readonly unknown[] {
    return this.#commands
  }

  apply(command: unknown): number {
    this.#commands = [...this.#commands, command]
    return this.#commands.length
  }

  query(): number {
    return this.#commands.length
  }

  save(): readonly unknown[] {
    return this.#commands
  }

  restore(commands: readonly unknown[]): void {
    this.#commands = commands
  }
}
