import type { Milliseconds, Signal } from '@lockstep/process'
import { checkOptions, InvalidOptionError, option, type OptionRules } from '@lockstep/process/async'
import { type Isolation, isolations } from './isolation.ts'
import { actions, type Propagation } from './propagation.ts'

/** The modes of a global transaction of `@lockstep/tx`. */
export type TransactionMode = 'xa' | 'at' | 'tcc' | 'saga'

/** The attributes of transactional work. */
export interface TransactionAttributes {
  /** `required` by default. */
  readonly propagation?: Propagation
  /** Whether a new transaction only reads, and refuses writes. False by default. */
  readonly isReadOnly?: boolean
  /** Default: the database's. Work cannot join a transaction that did not request at least this level. */
  readonly isolation?: Isolation
  /** Whether an error causes a rollback, like Spring's `rollbackFor`. Every error does by default. */
  readonly undoes?: (error: unknown) => boolean
  /** The mode of a global transaction. Default: the manager's. Work cannot join a transaction of another mode. */
  readonly mode?: TransactionMode
  /**
   * The transaction rolls back if the work takes longer, also one that the work has only joined. A local
   * transaction first waits for its running statement.
   */
  readonly timeoutMs?: Milliseconds
  /**
   * The transaction rolls back if this is aborted during the work, and the call rejects with its reason. For a
   * method, give a function of its arguments, such as `(order, lock) => lock.signal`.
   */
  readonly signal?: Signal | ((...parameters: never[]) => Signal | undefined)
}

const signalRule = option.having('addEventListener')

const rules: OptionRules<TransactionAttributes> = {
  propagation: option.oneOf(...Object.keys(actions)),
  isReadOnly: option.flag,
  isolation: option.oneOf(...isolations),
  undoes: option.callback,
  mode: option.oneOf('xa', 'at', 'tcc', 'saga'),
  timeoutMs: option.duration(),
  signal: (value) => (typeof value === 'function' ? undefined : signalRule(value)),
}

/** The attributes of Spring and Seata whose names resemble none of ours. */
const replacements: ReadonlyMap<string, string> = new Map([
  ['rollbackFor', 'undoes'],
  ['rollbackForClassName', 'undoes'],
  ['noRollbackFor', 'undoes'],
  ['noRollbackForClassName', 'undoes'],
  ['timeoutString', 'timeoutMs'],
  ['timeoutMills', 'timeoutMs'],
  ['transactionManager', 'an aspect with a pointcut of its own'],
])

/** @throws {InvalidOptionError} also for an attribute that could have no effect. */
export function checkAttributes(attributes: TransactionAttributes): void {
  checkOptions(attributes, rules)
  for (const name in attributes) {
    const ours = replacements.get(name)
    if (ours !== undefined)
      throw new InvalidOptionError(`there is no attribute ${name}: use ${ours}`)
  }
  const { propagation, mode, timeoutMs, signal } = attributes
  const hasNone = propagation === 'never' || propagation === 'not-supported'
  if (hasNone && (mode ?? timeoutMs ?? signal) !== undefined) {
    const text = `mode, timeoutMs and signal need a transaction, and ${propagation} work has none`
    throw new InvalidOptionError(text)
  }
}

/** The signal for one call. @throws {InvalidOptionError} */
export function signalFor(
  { signal }: TransactionAttributes,
  parameters: readonly unknown[] = [],
): Signal | undefined {
  if (typeof signal !== 'function') return signal
  const found = signal(...(parameters as never[]))
  checkOptions({ signal: found }, { signal: signalRule })
  return found
}
