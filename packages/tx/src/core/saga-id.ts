/**
 * Engines may share a name and not their store, and then none of them knows the open sagas of another. So the ID of
 * a saga names its store: `lockstep/ENGINE/STORE_INCARNATION/NUMBER`.
 */
import { formatTransactionId } from './transaction-id.ts'
import { TxError } from './tx-error.ts'

/** The engine that issues the IDs. */
export interface SagaIssuer {
  readonly kind: 'sql' | 'log'
  readonly name: string
  /** The ID of its store. A user's own store may have none. */
  readonly store: string | undefined
}

/** The number of letters and digits in the ID of a store. */
export const storeIdLength = 6

const inKey = /lockstep\/([\w.-]+)\/(\w+)\/\d+(?=\/)/
/** The IDs of earlier releases name no store. `SqlSagas` had incarnations of this length, and a directory longer ones. */
const sqlIncarnationLength = 10

export function isStoreId(text: string): boolean {
  return text.length === storeIdLength && /^[a-z\d]+$/i.test(text)
}

/** @throws {TxError} `invalid-option`. */
export function checkStoreId(id: string | undefined): void {
  if (id === undefined || isStoreId(id)) return
  const text = `'${id}' cannot be the id of a saga store: use ${storeIdLength} letters and digits`
  throw new TxError('invalid-option', text)
}

export function sagaId({ name, store }: SagaIssuer, incarnation: string, number: number): string {
  const qualified = store === undefined ? incarnation : `${store}_${incarnation}`
  return formatTransactionId({ coordinator: name, life: qualified, number })
}

/** Finds the ID of one of this engine's sagas inside a key. */
export function ownSagaIn(key: string, issuer: SagaIssuer): string | undefined {
  const [id, name, qualified = ''] = inKey.exec(key) ?? []
  if (name !== issuer.name) return undefined
  if (issuer.store !== undefined && qualified.startsWith(`${issuer.store}_`)) return id
  const isOfAnotherStore = qualified.indexOf('_') === storeIdLength
  const kind = qualified.length === sqlIncarnationLength ? 'sql' : 'log'
  return !isOfAnotherStore && kind === issuer.kind ? id : undefined
}
