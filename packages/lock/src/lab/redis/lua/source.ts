import type { Value } from './values.ts'

/**
 * A variable has one place, which the compiled code knows. So a script runs without frames and looks up no
 * name. A function that calls itself sets its own variables aside.
 */
export interface Variable {
  readonly name: string
  value: Value
}

const token = /'[^'\n]*'|\w+|\.{2,3}|[=~<>]=|\S/g

/** A script while it is compiled: its tokens, and the variables that are visible at the next one. */
export class Source {
  readonly #tokens: readonly string[]
  readonly #visible: Variable[]
  /** The variables of the function or loop that is being compiled, if any. */
  #repeated: Variable[] | undefined
  #at = 0

  constructor(script: string, globals: readonly Variable[]) {
    this.#tokens = script.match(token) ?? []
    this.#visible = [...globals]
  }

  /** The next token, or an empty text at the end. */
  peek(): string {
    return this.#tokens[this.#at] ?? ''
  }

  next(): string {
    return this.#tokens[this.#at++] ?? ''
  }

  /** Takes the next token if it is this one. */
  skips(expected: string): boolean {
    const isThere = this.peek() === expected
    if (isThere) this.#at++
    return isThere
  }

  expect(expected: string): void {
    if (!this.skips(expected)) throw this.error(`expected '${expected}'`)
  }

  /** Reads one or more things with commas between them. */
  list<Item>(read: () => Item): Item[] {
    const items = [read()]
    while (this.skips(',')) items.push(read())
    return items
  }

  /** Makes a new variable visible. */
  declare(name: string): Variable {
    const variable: Variable = { name, value: undefined }
    this.#visible.push(variable)
    this.#repeated?.push(variable)
    return variable
  }

  /** As in Redis, a script can neither read an unknown global nor create one. */
  variable(name: string): Variable {
    const variable = this.#visible.findLast((one) => one.name === name)
    if (variable === undefined) throw this.error(`there is no variable '${name}'`)
    return variable
  }

  /** Compiles something whose variables end with it. */
  scoped<Code>(read: () => Code): Code {
    const { length } = this.#visible
    const code = read()
    this.#visible.length = length
    return code
  }

  /** Whether the code at the next token can run more than once in a script. */
  get isRepeated(): boolean {
    return this.#repeated !== undefined
  }

  /** Compiles a function or a loop. `own` gets all variables of the outermost one. */
  repeated<Code>(read: (own: readonly Variable[]) => Code): Code {
    const outer = this.#repeated
    const own = outer ?? []
    this.#repeated = own
    const code = this.scoped(() => read(own))
    this.#repeated = outer
    return code
  }

  error(problem: string): Error {
    const near = this.#tokens.slice(Math.max(0, this.#at - 4), this.#at + 4).join(' ')
    return new Error(`${problem} near: ${near}`)
  }
}
