/** Fencing tokens that travel with a transaction, to every service that it calls. */
import { asciiJson } from './stored-value.ts'
import { TxError } from './tx-error.ts'

/** The maximum size of one transaction's tokens, as JSON in ASCII. They travel in a header. */
const tokensLengthMax = 3_000

/** The tokens of each transaction, by the name of the locked resource. */
export const carriedTokens: WeakMap<object, Map<string, number>> = new WeakMap()

/**
 * Lets the fencing token of a lock travel with a transaction. Each service that it calls afterwards finds the
 * token with `fencingTokenOf`. A service of an older release refuses such a call.
 *
 * @throws {TxError} `invalid-option` if the names of the transaction's locks exceed 3,000 characters together.
 */
export function carryFencingToken(
  transaction: { readonly id: string },
  { resource, token }: { readonly resource: string; readonly token: number },
): void {
  if (typeof resource !== 'string' || !Number.isSafeInteger(token))
    throw new TxError('invalid-option', 'give a lock, or its resource and its token')
  const tokens = new Map(carriedTokens.get(transaction)).set(resource, token)
  if (asciiJson([...tokens]).length > tokensLengthMax) {
    const text = `the locks of ${transaction.id} do not fit into a header. Take fewer locks, or shorten their names`
    throw new TxError('invalid-option', text)
  }
  carriedTokens.set(transaction, tokens)
}

/** The fencing token that a transaction carries for a resource, if it holds that lock. */
export function fencingTokenOf(
  transaction: { readonly id: string },
  resource: string,
): number | undefined {
  return carriedTokens.get(transaction)?.get(resource)
}
