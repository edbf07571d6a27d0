/** Methods of beans as the actions of TCC and of Saga mode. */
import { type AnnotatedMethod, Annotation, type MethodCall } from '@lockstep/framework/aop'
import type { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { LockError, passSqlFence } from '@lockstep/lock'
import { checkOptions, InvalidOptionError, option } from '@lockstep/process/async'
import { transactionVariables } from '@lockstep/process/internal'
import { type Fences, type Mode, type Resource, SagaResource, TccResource } from '@lockstep/tx'
import type { Following } from '@lockstep/tx/orm'
import { type CurrentGlobal, triesTransactions } from './current-transaction.ts'
import { databaseResource } from './dialects.ts'
import type { FencingToken } from './method-locks.ts'

/** The other methods of an action, by their names in the same bean. Each gets the action's arguments, and then its result. */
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
 * The bean must be an eager singleton. Arguments and results are stored as JSON, and a `Date` comes back as a string.
 */
export const twoPhaseAction: Annotation<ActionAttributes> = new Annotation('twoPhaseAction')

/** Whether any of the modes reaches the database through actions. */
export function hasActions(modes: readonly Mode[]): boolean {
  return modes.includes('tcc') || modes.includes('saga')
}

/** A call of an action, as the table `lockstep_fence` stores it. */
interface StoredCall {
  readonly name: string
  readonly parameters: readonly unknown[]
  readonly tokens: readonly FencingToken[]
  /** Finds the running method in the process of the try. It means nothing afterwards. */
  readonly call: number
}

type Action = Omit<AnnotatedMethod<ActionAttributes>, 'method'>
type Phase = 'confirm' | 'cancel' | 'undo'

/** The actions of one service. */
export class Actions {
  readonly #pool: Following
  readonly #sql: SqlSessionTemplate
  readonly #byName = new Map<string, Action>()
  readonly #trying = new Map<number, (parameters: readonly unknown[]) => Promise<unknown>>()
  #calls = 0
  #stopWaiting: () => void = () => undefined
  /** Recovery begins with the coordinator, before the beans exist. */
  readonly #registered = new Promise<void>((resolve) => (this.#stopWaiting = resolve))

  constructor(pool: Following, sql: SqlSessionTemplate) {
    this.#pool = pool
    this.#sql = sql
  }

  /** @throws {InvalidOptionError} */
  register(methods: readonly AnnotatedMethod<ActionAttributes>[], modes: readonly Mode[]): void {
    for (const { bean, method, value } of methods) {
      checkAction(bean, method, value, modes)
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
        try: (session, call: StoredCall) => this.#try(session, call),
        confirm: (session, call: StoredCall, result) => this.#end('confirm', session, call, result),
        cancel: (session, call: StoredCall, result) => this.#end('cancel', session, call, result),
      },
    })
  }

  saga(fences: Fences<object>): Resource {
    return new SagaResource(fences, {
      method: {
        run: (session, call: StoredCall) => this.#try(session, call),
        undo: (session, call: StoredCall, result) => this.#end('undo', session, call, result),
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
    const run = async (given: readonly unknown[]): Promise<unknown> => {
      const result = await proceed(...given)
      if (confirm !== undefined && global?.mode !== 'tcc')
        await invoke(target, confirm, [...given, result])
      return result
    }
    if (global === undefined || !hasActions([global.mode])) return await run(parameters)
    if (!this.#byName.has(name)) {
      const text = `the action '${name}' could not be cancelled after a restart. Make its bean an eager singleton, and call it once the context has started`
      throw new InvalidOptionError(text)
    }
    const call = ++this.#calls
    this.#trying.set(call, (given) => {
      triesTransactions.set(Object(transactionVariables()?.global.getStore()), global)
      return run(given)
    })
    try {
      const session = (await global.on(databaseResource)) as { method(call: StoredCall): unknown }
      return await session.method({ name, parameters, tokens, call })
    } finally {
      this.#trying.delete(call)
    }
  }

  #try(session: object, { call, parameters, tokens }: StoredCall): Promise<unknown> {
    return this.#pool.inSession(session, async () => {
      for (const token of tokens) await passSqlFence(this.#sql, token)
      return await this.#trying.get(call)?.(parameters)
    })
  }

  async #end(phase: Phase, session: object, call: StoredCall, result: unknown): Promise<void> {
    await this.#registered
    const action = this.#byName.get(call.name)
    if (action === undefined)
      throw new InvalidOptionError(
        `a transaction waits for the action '${call.name}': add it again`,
      )
    const { bean, value } = action
    const method = value[phase] ?? (phase === 'undo' ? value.cancel : undefined)
    if (method === undefined) return
    await this.#pool.inSession(session, async () => {
      // The lock may have a later holder by now, who reads a row and then writes it. Waiting at the fence keeps
      // this change from falling in between.
      for (const token of call.tokens) await passSqlFence(this.#sql, token).catch(unlessLost)
      await invoke(bean, method, [...call.parameters, result])
    })
  }
}

function invoke(bean: object, method: string, parameters: readonly unknown[]): unknown {
  return Reflect.apply(Reflect.get(bean, method) as () => unknown, bean, parameters)
}

function unlessLost(error: unknown): void {
  if (!(error instanceof LockError && error.code === 'lost')) throw error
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
