/** Methods of beans as the actions of TCC and of Saga mode. */
import { type AnnotatedMethod, Annotation, type MethodCall } from '@lockstep/framework/aop'
import type { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { LockError, passSqlFence } from '@lockstep/lock'
import { assert } from '@lockstep/process'
import { checkOptions, InvalidOptionError, option } from '@lockstep/process/async'
import { type Fences, type Mode, type Resource, SagaResource, TccResource } from '@lockstep/tx'
import { copyOf, markAsTry, type StoredCopy, valueOf, watchInput } from '@lockstep/tx/internal'
import type { Following } from '@lockstep/tx/orm'
import { argumentOf, copyFor } from './action-values.ts'
import { asyncVariable } from './async-variable.ts'
import {
  currentAction,
  type CurrentGlobal,
  enterAction,
  type FencingToken,
} from './current-transaction.ts'
import { databaseResource } from './dialects.ts'
import { note } from './transaction-scope.ts'

/** The other methods of an action, by their names in the same bean. Each gets the action's arguments. */
export interface ActionAttributes {
  /** Takes back what the action has done. It is retried until it succeeds. */
  readonly cancel: string
  /** Makes a reservation final. Only TCC waits for the commit; in every other mode it follows the action at once. */
  readonly confirm?: string
  /** The compensation in Saga mode, which takes back the action and its `confirm`. Without a `confirm`, it is `cancel`. */
  readonly undo?: string
  /** Unique in the service. The database stores it, so it must never change. Default: the method's name. */
  readonly name?: string
}

/**
 * Marks a method as the try of TCC and the step of Saga mode, like Seata's `@TwoPhaseBusinessAction`:
 * `twoPhaseAction.on(Stock, 'take', { cancel: 'giveBack' })`. In XA, AT and local transactions it is a plain
 * transactional method, so one method serves all modes.
 *
 * The bean must be an eager singleton. The later phases get copies of the arguments and of the
 * result. Those keep dates, bigints, maps, sets, bytes and the values of getters, but neither classes nor methods.
 */
export const twoPhaseAction: Annotation<ActionAttributes> = new Annotation('twoPhaseAction')

/** Whether any of the modes reaches the database through actions. */
export function hasActions(modes: readonly Mode[]): boolean {
  return modes.includes('tcc') || modes.includes('saga')
}

const results = asyncVariable<{ readonly value: unknown }>()

/** In an action's `confirm`, `cancel` or `undo`: what the action has returned, such as a generated key. */
export function actionResult(): unknown {
  const result = results.getStore()
  if (result !== undefined) return result.value
  throw new InvalidOptionError("only an action's confirm, cancel or undo has an actionResult")
}

/** The input of a try, as the table `lockstep_fence` stores it. */
interface StoredTry {
  /** Only 0.3.0 has stored them here. */
  readonly parameters?: readonly StoredCopy[]
  readonly tokens: readonly FencingToken[]
  /** Finds the running method in the process of the try. It means nothing afterwards. */
  readonly call: number
}

/** An action that has run. A try stores a list of these as its result: first the actions that it has called, then its own. */
interface Done {
  readonly name: string
  /** Without them, those of the try. */
  readonly parameters?: readonly StoredCopy[]
  readonly result: StoredCopy
}

type Action = Omit<AnnotatedMethod<ActionAttributes>, 'method'>
type Phase = 'confirm' | 'cancel' | 'undo'

/** The actions of one service. */
export class Actions {
  readonly #pool: Following
  readonly #sql: SqlSessionTemplate
  readonly #modes: readonly Mode[]
  readonly #byName = new Map<string, Action>()
  readonly #trying = new Map<number, () => Promise<readonly Done[]>>()
  /** The actions that each running try has completed. */
  readonly #called = new WeakMap<object, Done[]>()
  #calls = 0
  #stopWaiting: () => void = () => undefined
  /** Recovery begins with the coordinator, before the beans exist. */
  readonly #registered = new Promise<void>((resolve) => (this.#stopWaiting = resolve))

  constructor(pool: Following, sql: SqlSessionTemplate, modes: readonly Mode[]) {
    this.#modes = modes
    this.#pool = pool
    this.#sql = sql
  }

  /** @throws {InvalidOptionError} */
  register(methods: readonly AnnotatedMethod<ActionAttributes>[]): void {
    for (const { bean, method, value } of methods) {
      checkAction(bean, method, value, this.#modes)
      const { name = method } = value
      if (this.#byName.has(name))
        throw new InvalidOptionError(`two actions are called '${name}': give one of them a name`)
      this.#byName.set(name, { bean, value })
    }
    this.#stopWaiting()
  }

  /** Ends the wait for beans that will never come. */
  close(): void {
    this.#stopWaiting()
  }

  tcc(fences: Fences<object>): Resource {
    return new TccResource(fences, {
      method: {
        try: (session, call: StoredTry) => this.#try(session, call),
        confirm: (session, call: StoredTry, done: readonly Done[]) =>
          this.#end('confirm', session, call, done),
        cancel: (session, call: StoredTry, done: readonly Done[]) =>
          this.#end('cancel', session, call, done),
      },
    })
  }

  saga(fences: Fences<object>): Resource {
    return new SagaResource(fences, {
      method: {
        run: (session, call: StoredTry) => this.#try(session, call),
        undo: (session, call: StoredTry, done: readonly Done[]) =>
          this.#end('undo', session, call, done),
      },
    })
  }

  /** Runs an action as its transaction's mode demands. */
  async call(
    { target, method, parameters }: MethodCall,
    attributes: ActionAttributes,
    { global, tokens }: { global: CurrentGlobal | undefined; tokens: readonly FencingToken[] },
    proceed: (...parameters: readonly unknown[]) => unknown,
  ): Promise<unknown> {
    const { name = method, confirm } = attributes
    const outer = currentAction()
    const mode = (global ?? outer?.global)?.mode ?? 'xa'
    if (!hasActions([mode])) {
      if (confirm === undefined) return await proceed()
      // A service without TCC and Saga mode has no other mode to agree with.
      const given = parameters.map((one) =>
        hasActions(this.#modes) ? watchInput(name, one) : () => one,
      )
      const result = await proceed()
      await invoke(
        target,
        confirm,
        given.map((restored) => restored()),
        result,
      )
      return result
    }
    if (!this.#byName.has(name)) {
      const text = `the action '${name}' could not be cancelled after a restart. Make its bean an eager singleton, and call it once the context has started`
      throw new InvalidOptionError(text)
    }
    const run = async (): Promise<unknown> => {
      const given = parameters.map((one) => argumentOf(name, one, global === undefined))
      const result = await proceed(...given.map(({ forTry }) => forTry))
      const later = given.map((one) => one.afterTry())
      const copies = later.map((one) => copyOf(one).copy)
      const done = { name, parameters: copies, result: copyFor(name, result).copy }
      if (confirm !== undefined && mode === 'saga') await invoke(target, confirm, later, result)
      this.#called.get(Object(currentAction()))?.push(done)
      return result
    }
    return await (global === undefined ? run() : this.#begin(global, tokens, run))
  }

  async #begin(
    global: CurrentGlobal,
    tokens: readonly FencingToken[],
    run: () => Promise<unknown>,
  ): Promise<unknown> {
    note('mayHaveWritten')
    const call = ++this.#calls
    let result: unknown
    this.#trying.set(call, async () => {
      const action = { global, tokens }
      const called: Done[] = []
      enterAction(action)
      markAsTry()
      this.#called.set(action, called)
      result = await run()
      return called
    })
    try {
      const session = (await global.on(databaseResource)) as {
        method(stored: StoredTry): Promise<unknown>
      }
      await session.method({ tokens, call })
      return result
    } finally {
      this.#trying.delete(call)
    }
  }

  #try(session: object, { tokens, call }: StoredTry): Promise<readonly Done[]> {
    const attempt = this.#trying.get(call)
    assert(attempt !== undefined, 'a try runs only while its method waits for it')
    return this.#pool.inSession(session, async () => {
      if (tokens.length > 0) await passSqlFence(this.#sql, tokens)
      return await attempt()
    })
  }

  async #end(
    phase: Phase,
    session: object,
    stored: StoredTry,
    done: readonly Done[],
  ): Promise<void> {
    await this.#registered
    const steps = (phase === 'confirm' ? done : done.toReversed()).flatMap((one) => {
      const { bean, value } = this.#actionOf(one.name)
      const method = value[phase] ?? (phase === 'undo' ? value.cancel : undefined)
      const parameters = (one.parameters ?? stored.parameters ?? []).map(valueOf)
      return method === undefined
        ? []
        : [() => invoke(bean, method, parameters, valueOf(one.result))]
    })
    if (steps.length === 0) return
    const { tokens } = stored
    await this.#pool.inSession(session, async () => {
      // The lock may have a later holder by now, who reads a row and then writes it. Waiting at the fence keeps
      // this change from falling in between.
      if (tokens.length > 0) await passSqlFence(this.#sql, tokens).catch(unlessOnlyLost)
      enterAction({ tokens })
      for (const step of steps) await step()
    })
  }

  #actionOf(name: string): Action {
    const action = this.#byName.get(name)
    if (action !== undefined) return action
    throw new InvalidOptionError(`a transaction waits for the action '${name}': add it again`)
  }
}

function invoke(
  bean: object,
  method: string,
  parameters: readonly unknown[],
  result: unknown,
): unknown {
  return results.run({ value: result }, () =>
    Reflect.apply(Reflect.get(bean, method) as () => unknown, bean, parameters),
  )
}

/** A `lost` with a cause also has an old snapshot. The retry gets a new one. */
function unlessOnlyLost(error: unknown): void {
  if (!(error instanceof LockError && error.code === 'lost' && error.cause === undefined))
    throw error
}

function checkAction(
  bean: object,
  action: string,
  attributes: ActionAttributes,
  modes: readonly Mode[],
): void {
  const method = (name: unknown): string | undefined =>
    name === undefined ||
    (typeof name === 'string' && typeof Reflect.get(bean, name) === 'function')
      ? undefined
      : `the name of a method beside ${action}`
  const rules = { cancel: option.required(method), confirm: method, undo: method }
  checkOptions(attributes, { ...rules, name: option.text })
  if (modes.includes('saga') && attributes.confirm !== undefined && attributes.undo === undefined)
    throw new InvalidOptionError(`${action} has a confirm, so Saga mode needs an undo for it`)
}
