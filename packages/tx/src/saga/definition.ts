import type { AbortSignal, Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { anyDuration, checkTxOptions } from '../core/options.ts'
import { TxError } from '../core/tx-error.ts'
import { diagramOf } from './diagram.ts'
import type { PlannedStep, StepCall, Waits } from './planned-step.ts'

/** The argument of a step and of its compensation. */
export interface SagaCall<Input, Results> {
  /** The idempotency key: the same for every retry of this step in this saga, and unique otherwise. */
  readonly key: string
  readonly input: Input
  /** The results of the earlier steps, by name. */
  readonly results: Results
  /** Aborted when the engine closes. That of `run` is also aborted when the saga gives up. */
  readonly signal: AbortSignal
}

/** A saga step: an action and its compensation. Input and results are stored, and keep their types. */
export interface SagaStep<Input, Results, Result, After extends string> {
  /** The steps that must be done before. Default: all steps that were added so far. */
  readonly after?: readonly After[]
  /** How many times `run` may fail before the saga compensates. `Infinity` means never. Default: 1. */
  readonly attempts?: number
  /** Makes the change. After a crash it is called again with the same key. */
  run(call: SagaCall<Input, Results>): Promise<Result>
  /**
   * Compensates the change, and is retried until it succeeds. Without a result, it is unknown whether `run`
   * had an effect: `run` may even arrive later, and must then have none. So if `run` has returned `undefined`, the
   * result here is `null`, which the type does not show: test an optional object with `result?.id`.
   */
  undo?(call: SagaCall<Input, Results>, result: Result | undefined): Promise<unknown>
}

/** Options for nesting a saga in a larger one. */
export interface PartOptions<Input, Results, PartInput, After extends string> {
  /** The steps that must be done before. Default: all steps that were added so far. */
  readonly after?: readonly After[]
  /** Computes the sub-saga's input. It must be deterministic. */
  input(call: { readonly input: Input; readonly results: Results }): PartInput
}

/** A step that waits for a time. */
export interface SleepStep<Input, Results, After extends string> {
  /** The steps that must be done before. Default: all steps that were added so far. */
  readonly after?: readonly After[]
  readonly ms: Milliseconds | ((call: SagaCall<Input, Results>) => Milliseconds)
}

/** A step that waits for `SqlSagas.signal` with its name. The signal may come before the step is reached. */
export interface SignalStep<Result, After extends string> {
  /** The steps that must be done before. Default: all steps that were added so far. */
  readonly after?: readonly After[]
  /** The saga compensates if no signal has come after this time. Default: no limit. */
  readonly timeoutMs?: Milliseconds
  /** Converts the signal's value to the step's result. If it throws, the saga compensates. */
  read?(value: unknown): Result
}

/** A step or a sub-saga, as later steps see it. */
interface Member {
  readonly name: string
  /** The steps that must be done before the member is. */
  readonly steps: readonly string[]
  /** Finds the result among those of all steps. */
  readonly resultIn: (results: StepCall['results']) => unknown
}

type Names<Results> = keyof Results & string

/**
 * A saga definition: steps across several systems that all complete, or are compensated. Every method returns
 * a new saga and leaves the old one as it is.
 *
 * By default, steps run in the order in which they are added. `after` builds any other graph: two steps that
 * wait for the same ones run in parallel.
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
   * Begins the definition of a saga. The log stores its name and the names of its steps.
   *
   * @throws {TxError} `invalid-option` if the name has other characters than letters, digits and `-._`, or
   * begins with one of these three.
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
      attempts: option.number({ min: 1 }),
      run: option.required(option.callback),
      undo: option.callback,
    })
    const before = this.#predecessors(name, step.after)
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

  /** Adds a step that sleeps. Only `SqlSagas` runs such a saga, and no process needs to stay up meanwhile. */
  sleep<Name extends string, After extends Names<Results> = Names<Results>>(
    name: Name,
    step: SleepStep<Input, Pick<Results, After>, After>,
  ): Saga<Input, Results & Readonly<Record<Name, null>>> {
    const { ms } = step
    const durationRule = option.required(option.number({ min: 0, max: 2 ** 48 }))
    checkTxOptions(step, {
      after: option.any,
      ms: typeof ms === 'function' ? option.any : durationRule,
    })
    return this.#addWaitStep('time', name, step.after, async (waits, call) => {
      const time = { ms: typeof ms === 'function' ? ms(call) : ms }
      checkTxOptions(time, { ms: durationRule })
      await waits.sleep(time.ms)
      return null
    })
  }

  /** Adds a step that waits for a signal. Only `SqlSagas` runs such a saga. */
  waitFor<Name extends string, Result = unknown, After extends Names<Results> = Names<Results>>(
    name: Name,
    step: SignalStep<Result, After> = {},
  ): Saga<Input, Results & Readonly<Record<Name, Result>>> {
    checkTxOptions(step, { after: option.any, timeoutMs: anyDuration, read: option.callback })
    return this.#addWaitStep('signal', name, step.after, async (waits) => {
      const value = await waits.signal(step.timeoutMs ?? Number.POSITIVE_INFINITY)
      return step.read === undefined ? (value as Result) : step.read(value)
    })
  }

  #addWaitStep<Name extends string, Result, After extends Names<Results>>(
    waitsFor: 'time' | 'signal',
    name: Name,
    after: readonly After[] | undefined,
    wait: (waits: Waits, call: SagaCall<Input, Pick<Results, After>>) => Promise<Result>,
  ): Saga<Input, Results & Readonly<Record<Name, Result>>> {
    const added = this.step<Name, Result, After>(name, {
      ...(after && { after }),
      run: (call) => wait((call as typeof call & { readonly waits: Waits }).waits, call),
    })
    const steps = added.steps.map((step) => (step.name === name ? { ...step, waitsFor } : step))
    return new Saga(this.name, steps, added.#members)
  }

  /** Nests another saga as a sub-saga. Its steps are compensated together with the others. */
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
    warnOfMisspelling(options, ['after', 'input'])
    const before = this.#predecessors(name, options.after)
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

  /** Assembles the results of all steps into the caller's result. */
  resultsOf(results: StepCall['results']): Results {
    return resultsOf(this.#members, results) as Results
  }

  /** Draws the steps as a Mermaid flowchart, which GitHub and many editors show as a picture. */
  toMermaid(): string {
    return diagramOf(this.steps)
  }

  /** The members that a new one waits for. */
  #predecessors(name: string, after: readonly string[] | undefined): readonly Member[] {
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
