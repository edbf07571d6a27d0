import type { Fact, NodeId } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import type { AsyncNode, AsyncNodeView } from '@lockstep/sim'
import { clipped } from '../../clipped.ts'
import { type Bilingual, codeLengthMax } from '../card.ts'
import { compile, probes } from './compile.ts'
import { Mistake } from './mistake.ts'
import { scopeOf } from './scope.ts'
import { shown } from './shown.ts'
import { javaCallIn, lateHandlerIn, syntaxSlipIn } from './slips.ts'
import { Work } from './work.ts'

const outputLinesMax = 200
const fileName = 'answer.ts'

/** Something to say about a line of the answer. */
export interface Note {
  readonly fact: Fact
  readonly line?: number
}

/** One call of the answer, and what it returned. */
export interface Call extends Note {
  /** The goal that this result misses. */
  readonly goal?: string
  /** Why it misses that goal. */
  readonly why?: Bilingual
  /** The client that got this result as a reply. */
  readonly client?: NodeId
}

/** Hears what an answer does in the run that is shown. */
export interface Observer {
  called(call: Call): void
  readonly output: string[]
}

type Factory = (...scope: readonly unknown[]) => () => void

/** A reader's code, compiled. It runs with the rights of its thread: whoever runs foreign code must contain it. */
export class Program {
  /** Whether a systematic search can read the state of its nodes. */
  readonly isSearchable: boolean = true
  /** The first mistake of the code. It stays, also if the code or a library catches the error. */
  mistake: Note | undefined
  /** The line of the `return` that ran last. */
  returnLine: number | undefined
  observer: Observer | undefined
  /** Called after every few milliseconds of work. */
  onWork: (() => void) | undefined
  readonly #source: string
  readonly #scope = scopeOf(
    (mistake) => this.#fail(mistake),
    (...values) => this.log(values),
  )
  readonly #work = new Work(
    (mistake) => this.#fail(mistake),
    () => this.onWork?.(),
  )
  #factory: Factory | undefined

  constructor(source: string) {
    this.#source = source
  }

  /** Runs the module anew, so that no variable of it survives, and returns one of its exports. */
  load(name: string): unknown {
    const exports: Record<string, unknown> = {}
    const looped = (line: number): void => this.#work.looped(line)
    const called = (line: number): void => this.#work.called(line)
    const returned = (line: number, value: unknown): unknown => {
      this.returnLine = line
      return value
    }
    this.#factory ??= this.#compile()
    this.stepped()
    this.#factory(exports, looped, called, returned, ...Object.values(this.#scope))()
    return exports[name]
  }

  /** A new step begins, with a new allowance of rounds and calls. */
  stepped(): void {
    this.#work.stepped()
  }

  /** Like `load`, for an export that must be a function. */
  loadFunction(name: string): (...args: readonly unknown[]) => unknown {
    const found = this.load(name)
    if (typeof found === 'function') return found as (...args: readonly unknown[]) => unknown
    throw new Mistake({ say: 'not-exported', name }, this.lineWith(name))
  }

  /** Starts a node of a protocol. The view has what its disk kept. */
  startNode(self: AsyncNode, _view: AsyncNodeView): unknown {
    return this.loadFunction('node')(self)
  }

  /** The first line of code that has a word. */
  lineWith(word: string): number | undefined {
    const at = this.#source
      .split('\n')
      .findIndex((line) => (line.split('//')[0] ?? '').split(/\W+/).includes(word))
    return at < 0 ? undefined : at + 1
  }

  /** Keeps an error as the mistake of the code, unless there is one already. */
  report(error: unknown): void {
    if (this.mistake !== undefined) return
    const known =
      error instanceof Mistake
        ? error
        : (javaCallIn(this.#source, lineOf(error) ?? 0, messageOf(error)) ??
          lateHandlerIn(this.#source, messageOf(error)))
    const line = known?.line ?? lineOf(error)
    const fact = known?.fact ?? { say: 'threw', message: clipped(messageOf(error), 500) }
    this.mistake = { fact, ...(line !== undefined && { line }) }
  }

  /** Takes the rejection of a promise that nobody awaited. A wrong rule can also cause some in library code. */
  rejected(error: unknown): void {
    if (lineOf(error) !== undefined) this.report(error)
  }

  #compile(): Factory {
    if (this.#source.length > codeLengthMax) {
      throw new Mistake({ say: 'too-long', max: codeLengthMax })
    }
    const names = ['exports', ...Object.values(probes), ...Object.keys(this.#scope)]
    try {
      const body = compile(this.#source)
      // oxlint-disable-next-line no-eval -- Unlike `Function`, this keeps the numbers of the lines.
      return globalThis.eval(
        `(${names.join()})=>function(){${body}\n}\n//# sourceURL=${fileName}`,
      ) as Factory
    } catch (error) {
      const unknown = new Mistake({ say: 'syntax', message: messageOf(error) })
      throw syntaxSlipIn(this.#source) ?? (error instanceof Mistake ? error : unknown)
    }
  }

  #fail(mistake: Mistake): never {
    this.report(mistake)
    throw mistake
  }

  protected log(values: readonly unknown[]): void {
    const output = this.observer?.output
    if (output === undefined || output.length >= outputLinesMax) return
    const words = values.map((value) => (typeof value === 'string' ? value : shown(value)))
    output.push(clipped(words.join(' '), 300))
  }
}

function lineOf(error: unknown): number | undefined {
  const line =
    error instanceof Error ? /[( @]answer\.ts:(\d+)/.exec(error.stack ?? '')?.[1] : undefined
  return line === undefined ? undefined : Number(line)
}
