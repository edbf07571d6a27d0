/**
 * Idempotency keys that commit and roll back with their method's transaction.
 *
 * A key is a row. In a local transaction, XA and AT it is written like any other, and its lock makes a retry wait for
 * the decision. In TCC and Saga mode it is reserved by a TCC branch of its own.
 */
import { type AnnotatedMethod, Annotation, type MethodCall } from '@lockstep/framework/aop'
import { transactional } from '@lockstep/framework/transactions'
import { checkOptions, InvalidOptionError, messageOf, option } from '@lockstep/process/async'
import { type Fences, type Resource, TccResource, TxError } from '@lockstep/tx'
import { asciiJson, copyOf, isRowLocked, valueOf, whenUnlocked } from '@lockstep/tx/internal'
import type { Following } from '@lockstep/tx/orm'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { copyFor } from './action-values.ts'
import { hasActions } from './actions.ts'
import { currentAction, type CurrentGlobal, currentGlobal } from './current-transaction.ts'
import type { Claim, EarlierClaim, KeyTable } from './key-table.ts'
import { note } from './transaction-scope.ts'

/** The idempotency key of a method. */
export interface IdempotencyAttributes {
  /** Finds the key in the method's arguments. If clients choose it, include who the client is. */
  readonly key: (...parameters: never[]) => string | number | bigint
  /** What a retry must repeat. A known key with another fingerprint is refused. Default: all arguments. */
  readonly fingerprint?: (...parameters: never[]) => unknown
  /** Unique in the service. Stored keys depend on it, so it must never change. Default: the method's name. */
  readonly name?: string
}

/**
 * Marks a method that takes effect once for each key: `idempotent.on(Orders, 'place', { key })`. The method is
 * transactional even without that mark, and its key and result commit with its transaction, in every mode. A retry
 * gets a copy of that result. After a rollback the key is free again.
 *
 * While the first call is undecided, a retry waits, or fails with the kind `conflict`. The service needs the option
 * `idempotency`.
 */
export const idempotent: Annotation<IdempotencyAttributes> = new Annotation('idempotent')

/** The name of the reserved keys among a service's resources. Decision logs store it. */
export const keysResource = 'db.key'

/** In characters of JSON. */
const resultLengthMax = 1 << 16

type Keys = Pick<KeyTable, 'claim' | 'record'>

/** The idempotent methods of one service. */
export class IdempotentMethods {
  readonly #service: string
  readonly #table: KeyTable | undefined

  constructor(service: string, table: KeyTable | undefined) {
    this.#service = service
    this.#table = table
  }

  /** @throws {InvalidOptionError} */
  check(methods: readonly AnnotatedMethod<IdempotencyAttributes>[]): void {
    const names = new Set<string>()
    for (const { bean, method, value } of methods) {
      this.#tableFor(bean, method, value)
      const { name = method } = value
      if (names.has(name))
        throw new InvalidOptionError(
          `two idempotent methods are called '${name}': give one of them a name`,
        )
      names.add(name)
    }
  }

  /**
   * Returns work that runs a method in the current transaction, unless its key is known. The arguments are read now,
   * because an attempt may change them before its transaction is retried.
   */
  once(
    { target, method, parameters }: MethodCall,
    attributes: IdempotencyAttributes,
    proceed: () => unknown,
  ): () => Promise<unknown> {
    const table = this.#tableFor(target, method, attributes)
    const { name = method, key, fingerprint = givenArguments } = attributes
    const request = {
      id: hashOf([this.#service, name, textOf(key(...(parameters as never[])), name)]),
      fingerprint: hashOf(jsonOf(fingerprint(...(parameters as never[])), name)),
    }
    return () => this.#call(table, name, request, proceed)
  }

  async #call(
    table: KeyTable,
    name: string,
    request: Omit<Claim, 'undecided'>,
    proceed: () => unknown,
  ): Promise<unknown> {
    const global = currentGlobal()
    const isReserved = global !== undefined && hasActions([global.mode])
    const claim = { ...request, undecided: isReserved ? global.id : null }
    const keys = isReserved ? await reservedKeys(global, name) : table
    note('hasIdempotencyKey')
    const run = async (): Promise<string | undefined> =>
      resultOf(await keys.claim(claim), claim, name)
    // Only a reserving claim has released the row again, which the first call needs in order to end.
    const earlier = await (isReserved ? whenUnlocked({ run, isLocked: isRowLocked }, {}) : run())
    if (earlier !== undefined) return valueOf(JSON.parse(earlier))
    const result = await proceed()
    await keys.record(claim.id, storedResult(result, name))
    return result
  }

  #tableFor(bean: object, method: string, attributes: IdempotencyAttributes): KeyTable {
    const rules = { key: option.required(option.callback), fingerprint: option.callback }
    checkOptions(attributes, { ...rules, name: option.text })
    if (transactional.of(bean, method)?.undoes !== undefined) {
      const text = `${method} is idempotent, so every error must roll it back: return a result instead of using undoes`
      throw new InvalidOptionError(text)
    }
    if (this.#table !== undefined) return this.#table
    throw new InvalidOptionError(
      `${method} is idempotent, so its service needs the option idempotency: {}`,
    )
  }
}

function givenArguments(...all: readonly unknown[]): readonly unknown[] {
  return all.slice(0, all.findLastIndex((one) => one !== undefined) + 1)
}

function jsonOf(fingerprint: unknown, name: string): unknown {
  try {
    return copyFor(name, fingerprint).copy.value
  } catch (error) {
    throw new InvalidOptionError(`'${name}' needs a fingerprint of plain data: ${messageOf(error)}`)
  }
}

/** @throws {InvalidOptionError} unless a retry would get the same. */
function storedResult(result: unknown, name: string): string {
  const { copy, classes, hasFunctions } = copyOf(result)
  const [lost = hasFunctions && 'Function'] = classes
  if (lost !== false)
    throw new InvalidOptionError(
      `'${name}' is idempotent, so it must return plain data, not an instance of ${lost}`,
    )
  const stored = asciiJson(copy)
  if (stored.length <= resultLengthMax) return stored
  const text = `the result of '${name}' has ${stored.length} characters, and an idempotent method's may have ${resultLengthMax}. Return an id instead`
  throw new InvalidOptionError(text)
}

/** The stored result of an earlier call, if there was one. @throws {TxError} `row-locked` or `invalid-option`. */
function resultOf(earlier: EarlierClaim | null, claim: Claim, name: string): string | undefined {
  if (earlier === null) return undefined
  const { result, undecided, fingerprint } = earlier
  if (result === null || (undecided !== null && undecided !== claim.undecided))
    throw new TxError(
      'row-locked',
      `an earlier call of '${name}' with this key has not ended: retry later`,
    )
  if (fingerprint === claim.fingerprint) return result
  const text = `'${name}' has already committed with this key and other arguments. If a retry may differ in some, leave those out of the method's fingerprint`
  throw new TxError('invalid-option', text)
}

function textOf(key: unknown, name: string): string {
  const isKey =
    typeof key === 'string' ? key !== '' : typeof key === 'bigint' || Number.isSafeInteger(key)
  if (isKey) return String(key)
  throw new InvalidOptionError(
    `the key of '${name}' must be a string that is not empty, or an exact integer`,
  )
}

/** The order of an object's fields does not count. */
function hashOf(json: unknown): string {
  const sorted = (_: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify([json], sorted))))
}

interface ReservingSession {
  claim(claim: Claim): Promise<EarlierClaim | null>
  record(row: readonly [id: string, result: string]): Promise<void>
}

async function reservedKeys(global: CurrentGlobal, name: string): Promise<Keys> {
  // The try holds a connection, and a pool could fill up with tries that wait for a second one.
  if (currentAction() !== undefined) {
    const text = `'${name}' is idempotent, so a twoPhaseAction cannot call it. Mark the action's own method, or one that calls it`
    throw new InvalidOptionError(text)
  }
  const session = (await global.on(keysResource)) as ReservingSession
  return { claim: (claim) => session.claim(claim), record: (...row) => session.record(row) }
}

/** The TCC participant that reserves keys. */
export function keyReservations(
  table: KeyTable,
  pool: Following,
  fences: Fences<object>,
): Resource<ReservingSession> {
  const nothing = (): Promise<void> => Promise.resolve()
  const ifOwn =
    (end: 'confirm' | 'cancel') =>
    (session: object, { id }: Claim, earlier: EarlierClaim | null) =>
      earlier === null ? pool.inSession(session, () => table[end](id)) : nothing()
  return new TccResource(fences, {
    claim: {
      async try(session, claim: Claim) {
        const earlier = await pool.inSession(session, () => table.claim(claim))
        // The fence keeps what each try returns, and a waiting retry makes many.
        const isUndecided = earlier?.undecided && earlier.undecided !== claim.undecided
        return isUndecided ? { ...earlier, result: null } : earlier
      },
      confirm: ifOwn('confirm'),
      cancel: ifOwn('cancel'),
    },
    record: {
      try: (session, row: readonly [string, string]) =>
        pool.inSession(session, () => table.record(...row)),
      confirm: nothing,
      cancel: nothing,
    },
  })
}
