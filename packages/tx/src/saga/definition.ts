import type { AbortSignal } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { atLeast, checkTxOptions } from '../core/options.ts'
import { TxError } from '../core/tx-error.ts'
import { diagramOf } from './diagram.ts'
import type { PlannedStep, StepCall } from './planned-step.ts'

/** What a step gets. */
export interface SagaCall<Input, Results> {
  /**
   * The same at every repetition of this step in this saga, and never the same in another one. The
   * other side recognises a repetition by it.
   */
  readonly key: string
  readonly input: Input
  /** What the steps before this one returned, by their names. */
  readonly results: Results
  /** Is aborted when the engine closes. That of `run` is also aborted when the saga gives up. */
  readonly signal: AbortSignal
}

/** A change in one place, and how to undo it. Input and results are stored as JSON. */
export interface SagaStep<Input, Results, Result, After extends string> {
  /** The steps that must be done before. Default: all steps that were added so far. */
  readonly after?: readonly After[]
  /** How often `run` may fail before everything is undone. `Infinity` means never. Default: 1. */
  readonly attempts?: number
  /** Makes the change. After a crash it is called again with the same key. */
  run(call: SagaCall<Input, Results>): Promise<Result>
  /**
   * Undoes the change. It is called until it succeeds. Without a result, nobody knows whether `run`
   * had an effect: then `run` may even arrive later, and must have no effect any more.
   */
  undo?(call: SagaCall<Input, Results>, result: Result | undefined): Promise<unknown>
}

/** Says how a saga takes part in a larger one. */
export interface PartOptions<Input, Results, PartInput, After extends string> {
  /** The steps that must be done before. Default: all steps that were added so far. */
  readonly after?: readonly After[]
  /** Makes the input of the part. It must always give the same answer. */
  input(call: { readonly input: Input; readonly results: Results }): PartInput
}

/** A step or a part, as later steps see it. */
interface Member {
  readonly name: string
  /** The steps that must be done before the member is. */
  readonly steps: readonly string[]
  /** Finds the result among those of all steps. */
  readonly resultIn: (results: StepCall['results']) => unknown
}

type Names<Results> = keyof Results & string

/**
 * Steps that happen in several places: all of them, or each one is undone. Every method returns a new
 * saga and leaves the old one as it is.
 *
 * Steps that are added one after the other run one after the other. `after` makes any other graph:
 * two steps that wait for the same ones run at the same time.
 */
export class Saga<Input, Results extends object = object> {
  readonly name: string
  readonly steps: readonly PlannedStep[]
  readonly #members: readonly Member[]

  private constructor(name: string, steps: readonly PlannedStep[], members: readonly Member[]) {
    this.name = name
    this.steps = steps
    this.#members = members
  }

  /**
   * Begins the definition of a saga. The log remembers its name and the names of its steps.
   *
   * @throws {TxError} `invalid-option` if the name has other characters than letters, digits and `-._`, or begins
   *   with one of these three.
   */
  static named<Input>(name: string): Saga<Input> {
    checkName(name)
    return new Saga<Input>(name, [], [])
  }

  /** Adds a step. */
  step<Name extends string, Result, After extends Names<Results> = Names<Results>>(
    name: Name,
    step: SagaStep<Input, Pick<Results, After>, Result, After>,
  ): Saga<Input, Results & Readonly<Record<Name, Result>>> {
    checkTxOptions(step, {
      after: option.any,
      attempts: atLeast(1),
      run: option.required(option.callback),
      undo: option.callback,
    })
    const before = this.#before(name, step.after)
    const { attempts = 1 } = step
    const callOf = (call: StepCall): SagaCall<Input, Pick<Results, After>> => ({
      ...call,
      input: call.input as Input,
      results: resultsOf(before, call.results) as Pick<Results, After>,
    })
    const planned: PlannedStep = {
      name,
      after: before.flatMap(({ steps }) => steps),
      attempts,
      run: (call) => step.run(callOf(call)),
      ...(step.undo === undefined
        ? {}
        : {
            undo: async (call, result) => step.undo?.(callOf(call), result as Result | undefined),
          }),
    }
    const member = { name, steps: [name], resultIn: (results) => results[name] } satisfies Member
    return new Saga(this.name, [...this.steps, planned], [...this.#members, member])
  }

  /** Adds all steps of another saga, as one part. They are undone together with the others. */
  part<
    Name extends string,
    PartInput,
    PartResults extends object,
    After extends Names<Results> = Names<Results>,
  >(
    name: Name,
    part: Saga<PartInput, PartResults>,
    options: PartOptions<Input, Pick<Results, After>, PartInput, After>,
  ): Saga<Input, Results & Readonly<Record<Name, PartResults>>> {
    const before = this.#before(name, options.after)
    const prefix = `${name}/`
    const own = (results: StepCall['results']): StepCall['results'] =>
      Object.fromEntries(
        Object.entries(results).flatMap(([step, result]) =>
          step.startsWith(prefix) ? [[step.slice(prefix.length), result]] : [],
        ),
      )
    const callOf = (call: StepCall): StepCall => {
      const results = resultsOf(before, call.results) as Pick<Results, After>
      const input = options.input({ input: call.input as Input, results })
      return { ...call, input, results: own(call.results) }
    }
    const first = before.flatMap(({ steps }) => steps)
    const steps = part.steps.map(
      ({ undo, ...step }): PlannedStep => ({
        ...step,
        name: prefix + step.name,
        after: step.after.length === 0 ? first : step.after.map((one) => prefix + one),
        run: (call) => step.run(callOf(call)),
        ...(undo === undefined ? {} : { undo: (call, result) => undo(callOf(call), result) }),
      }),
    )
    const member: Member = {
      name,
      steps: steps.map((step) => step.name),
      resultIn: (results) => resultsOf(part.#members, own(results)),
    }
    return new Saga(this.name, [...this.steps, ...steps], [...this.#members, member])
  }

  /** Puts the results of all steps together, as a caller gets them. */
  resultsOf(results: StepCall['results']): Results {
    return resultsOf(this.#members, results) as Results
  }

  /** Draws the steps as a flowchart of Mermaid, which GitHub and many editors show as a picture. */
  toMermaid(): string {
    return diagramOf(this.steps)
  }

  /** The members that a new one waits for. */
  #before(name: string, after: readonly string[] | undefined): readonly Member[] {
    checkName(name)
    const known = this.#members.map((member) => member.name)
    if (known.includes(name))
      throw new TxError('invalid-option', `the saga '${this.name}' has two steps called '${name}'`)
    const missing = after?.find((one) => !known.includes(one))
    if (missing === undefined)
      return this.#members.filter((member) => after?.includes(member.name) ?? true)
    const text = `'${name}' comes after '${missing}', which '${this.name}' does not have yet`
    throw new TxError('invalid-option', text)
  }
}

function resultsOf(members: readonly Member[], results: StepCall['results']): object {
  return Object.fromEntries(members.map(({ name, resultIn }) => [name, resultIn(results)]))
}

function checkName(name: string): void {
  if (/^[a-z\d][\w.-]{0,63}$/i.test(name)) return
  const text = `'${name}' cannot name a saga or a step: use 1 to 64 letters, digits, '.', '_' and '-', and begin with a letter or a digit`
  throw new TxError('invalid-option', text)
}
