import type { History } from '@lockstep/process'

/** A key, or a value that is written. Two are the same if `===` says so. */
export type Scalar = string | number | bigint | boolean

/**
 * One step of a transaction, in Jepsen's notation. A read has `null` in the request. In the response it has
 * the list or the value that it saw, where `null` means that nothing was written yet.
 */
export type Step =
  | readonly ['append' | 'w', key: Scalar, value: Scalar]
  | readonly ['r', key: Scalar, seen?: Scalar | readonly Scalar[] | null]

/** A history whose requests and responses are the steps of transactions. */
export type TransactionHistory = History<readonly Step[], readonly Step[]>

/** What the keys of a history hold: lists that grow by `append`, or registers that `w` overwrites. */
export type Workload = 'list-append' | 'rw-register'
