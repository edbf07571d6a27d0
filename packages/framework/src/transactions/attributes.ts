import type { Milliseconds, Signal } from '@lockstep/process'
import { checkOptions, option, type OptionRules } from '@lockstep/process/async'
import { lenient, warnOnce } from '@lockstep/process/internal'
import { type Isolation, isolations } from './isolation.ts'
import { actions, type Propagation } from './propagation.ts'

/** The modes of a global transaction of `@lockstep/tx`. */
export type TransactionMode = 'xa' | 'at' | 'tcc' | 'saga'

/** The attributes of transactional work. */
export interface TransactionAttributes {
  /** `required` by default. */
  readonly propagation?: Propagation
  /** Whether a new transaction only reads. A local one refuses writes, and a global one with `enforcesReadOnly`. */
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
  /**
   * How often the work is run again, up to 100 times, after its transaction has rolled back with an error that
   * `isRetryableConflict` accepts. `timeoutMs` and `signal` cover all attempts and the backoff between them. Work
   * that joins a transaction leaves this to the work that began it. Default: 0.
   */
  readonly retries?: number
}

const signalRule = option.having('addEventListener')

const rules: OptionRules<TransactionAttributes> = {
  propagation: option.oneOf(...Object.keys(actions)),
  isReadOnly: option.flag,
  isolation: option.oneOf(...isolations),
  undoes: option.callback,
  mode: lenient(option.oneOf('xa', 'at', 'tcc', 'saga')),
  timeoutMs: lenient(option.duration()),
  signal: lenient((value) => (typeof value === 'function' ? undefined : signalRule(value))),
  retries: lenient(option.count({ min: 0, max: 100 })),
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

/** The attributes with lenient rules. Each needs a transaction. */
const lenientNames = ['mode', 'timeoutMs', 'signal', 'retries'] as const

/**
 * Returns the attributes without wrong values. One that has no effect causes a warning.
 *
 * @throws {InvalidOptionError}
 */
export function checkAttributes(attributes: TransactionAttributes): TransactionAttributes {
  checkOptions(attributes, rules)
  for (const name in attributes) {
    const ours = replacements.get(name)
    if (ours !== undefined) warnOnce(`the attribute ${name} has no effect: use ${ours}`)
  }
  const { propagation } = attributes
  let valid = attributes
  for (const name of lenientNames) {
    if (attributes[name] === undefined) continue
    if (rules[name](attributes[name]) !== undefined) valid = { ...valid, [name]: undefined }
    else if (propagation === 'never' || propagation === 'not-supported')
      warnOnce(`the attribute ${name} has no effect: ${propagation} work has no transaction`)
  }
  return valid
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
