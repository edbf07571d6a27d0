/**
 * Template method: a base class fixes the order of the steps, and a subclass fills them in.
 *
 * ```text
 * run: acquire ▶ prepare ▶ perform ▶ succeeded or failed ▶ release
 *        △          △         △              △               △
 *        └──────────┴─── filled in by a subclass ────────────┘
 * ```
 *
 * A `Procedure` works on a resource that must be released. `run` acquires and prepares the resource, and
 * performs the work. Then it commits or rolls back, and releases the resource. The steps always run in this
 * order. A subclass says what each step does, but it cannot change the order.
 *
 * When not to use it: if the steps come from different places, pass functions to a function. For one step, a
 * callback is enough.
 *
 * Lockstep has the idea in `packages/sim/src/execution.ts`: faults, heal, quiet, final reads, judgement. A
 * lab fills in these phases.
 */

/**
 * A subclass replaces `run`, but it may only override the steps.
 *
 * @example
 * ```ts
 * import { Procedure, SkeletonReplaced } from '@lockstep/patterns/behavioral/template-method'
 *
 * class Shortcut extends Procedure<number, null, number> {
 *   override async run(input: number): Promise<number> {
 *     return input
 *   }
 *   protected acquire = (): null => null
 *   protected perform = (): number => 0
 *   protected release = (): void => undefined
 * }
 * try {
 *   new Shortcut()
 *   throw new RangeError('the constructor must refuse it')
 * } catch (error) {
 *   if (!(error instanceof SkeletonReplaced)) throw error
 * }
 * ```
 */
export class SkeletonReplaced extends TypeError {
  override readonly name = 'SkeletonReplaced'
}

/**
 * Several steps failed. `errors` holds the errors in order: of the work, of `failed`, of `release`.
 *
 * @example
 * ```ts
 * import { StepsFailed } from '@lockstep/patterns/behavioral/template-method'
 *
 * const error = new StepsFailed([new Error('no answer'), new Error('no connection')])
 * if (!error.message.startsWith('Error: no answer')) throw error
 * ```
 */
export class StepsFailed extends AggregateError {
  override readonly name = 'StepsFailed'

  constructor(errors: readonly unknown[]) {
    super(errors, errors.map(String).join(', and then '))
  }
}

/**
 * Work on a resource. A subclass fills in the steps, and each step may be asynchronous.
 *
 * | | steps |
 * |---|---|
 * | the work succeeds | `acquire`, `prepare`, `perform`, `succeeded`, `release` |
 * | a step between `acquire` and `release` fails | `failed`, `release` |
 *
 * @example
 * ```ts
 * import { Procedure } from '@lockstep/patterns/behavioral/template-method'
 *
 * const steps: string[] = []
 * class Transaction extends Procedure<string, { readonly id: number }, number> {
 *   protected acquire(): { readonly id: number } {
 *     return { id: 7 }
 *   }
 *   protected perform({ id }: { readonly id: number }, sql: string): number {
 *     steps.push(sql)
 *     return id
 *   }
 *   protected override succeeded(): void {
 *     steps.push('commit')
 *   }
 *   protected override failed(): void {
 *     steps.push('rollback')
 *   }
 *   protected release(): void {
 *     steps.push('close')
 *   }
 * }
 * const id = await new Transaction().run('select')
 * if (id !== 7 || steps.join() !== 'select,commit,close') throw new Error(steps.join())
 * ```
 */
export abstract class Procedure<Input, Resource, Output> {
  /** @throws {SkeletonReplaced} if a subclass replaces `run`. */
  constructor() {
    for (
      let prototype = new.target.prototype as object;
      prototype !== Procedure.prototype;
      prototype = Object.getPrototypeOf(prototype) as object
    ) {
      if (!Object.hasOwn(prototype, 'run')) continue
      throw new SkeletonReplaced(`${new.target.name} replaces run; override the steps instead`)
    }
    /** From here on, a subclass that declares a field named `run` gets a `TypeError`. */
    Object.defineProperty(this, 'run', { value: (input: Input) => this.#run(input) })
  }

  /** Acquires the resource. If this fails, no other step runs. */
  protected abstract acquire(input: Input): Resource | Promise<Resource>
  /** Does the work. */
  protected abstract perform(resource: Resource, input: Input): Output | Promise<Output>
  /** Releases the resource. It runs exactly once for each resource. */
  protected abstract release(resource: Resource): void | Promise<void>

  /** Makes the resource ready for the work. Does nothing by default. */
  protected prepare(_resource: Resource, _input: Input): void | Promise<void> {}
  /**
   * Completes successful work, such as by a commit. If this fails, the work has failed. Does
   * nothing by default.
   */
  protected succeeded(_resource: Resource, _output: Output): void | Promise<void> {}
  /** Cleans up after failed work, such as by a rollback. Does nothing by default. */
  protected failed(_resource: Resource, _error: unknown): void | Promise<void> {}

  /**
   * Runs all steps. Rejects with the error of a step, or with `StepsFailed` if there are several.
   */
  run(input: Input): Promise<Output> {
    return this.#run(input)
  }

  async #run(input: Input): Promise<Output> {
    const resource = await this.acquire(input)
    const errors: unknown[] = []
    const attempt = async (step: () => void | Promise<void>): Promise<void> => {
      try {
        await step()
      } catch (error) {
        errors.push(error)
      }
    }
    let result: { readonly output: Output } | undefined
    await attempt(async () => {
      await this.prepare(resource, input)
      const output = await this.perform(resource, input)
      await this.succeeded(resource, output)
      result = { output }
    })
    if (result === undefined) await attempt(() => this.failed(resource, errors[0]))
    await attempt(() => this.release(resource))
    if (errors.length > 1) throw new StepsFailed(errors)
    if (errors.length > 0 || result === undefined) throw errors[0]
    return result.output
  }
}
