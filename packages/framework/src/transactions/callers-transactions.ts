/**
 * The global transactions that requests have brought. Such a transaction may still roll back after the service has
 * voted, so work that outlives the handler must not commit alone.
 */
export const callersTransactions: WeakSet<object> = new WeakSet()
