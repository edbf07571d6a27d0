import { TxError } from './tx-error.ts'

/** The components of a global transaction ID. */
export interface TransactionId {
  readonly coordinator: string
  /** The coordinator's incarnation: one run from start to stop. Its name is unique. */
  readonly life: string
  /** Counts the transactions of one incarnation from 1. */
  readonly number: number
}

const nameMax = 24
const resourceMax = 64
const scheme = 'lockstep'
const pattern = /^lockstep\/([\w.-]+)\/(\w+)\/(\d{1,15})$/

/** The prefix of the names of everything that a coordinator prepares. */
export function prefixOf(coordinator: string): string {
  return `${scheme}/${coordinator}/`
}

/** The name of a transaction: at most 64 characters, which the XA standard allows. */
export function formatTransactionId({ coordinator, life, number }: TransactionId): string {
  return `${prefixOf(coordinator)}${life}/${number}`
}

export function formatBranchId(transaction: string, resource: string): string {
  return `${transaction}/${resource}`
}

/** The global transaction of a branch, or the saga of a step. */
export function transactionOf(branch: string): string {
  return branch.slice(0, branch.lastIndexOf('/'))
}

/** The coordinator's name in the ID of a transaction or a branch, or in their prefix. */
export function coordinatorOf(id: string): string {
  return id.split('/')[1] ?? ''
}

/** Parses the name of a prepared branch. Returns `undefined` if no coordinator of ours made it. */
export function parseBranch(text: string):
  | {
      readonly transaction: string
      readonly id: TransactionId
      readonly resource: string
    }
  | undefined {
  const end = text.lastIndexOf('/')
  const transaction = text.slice(0, end)
  const [, coordinator, life, number] = pattern.exec(transaction) ?? []
  if (coordinator === undefined || life === undefined) return undefined
  return {
    transaction,
    id: { coordinator, life, number: Number(number) },
    resource: text.slice(end + 1),
  }
}

/**
 * Validates the name of a coordinator.
 *
 * @throws {TxError} `invalid-option`.
 */
export function checkCoordinatorName(name: string): void {
  if (name.length <= nameMax && /^[\w.-]+$/.test(name)) return
  const text = `'${name}' cannot name a coordinator: use 1 to ${nameMax} letters, digits, '.', '_' and '-'`
  throw new TxError('invalid-option', text)
}

/**
 * Validates the name of a resource.
 *
 * @throws {TxError} `invalid-option`.
 */
export function checkResourceName(name: string): void {
  if (name.length <= resourceMax && /^[\w.-]+$/.test(name)) return
  const text = `'${name}' cannot name a resource: use 1 to ${resourceMax} letters, digits, '.', '_' and '-'`
  throw new TxError('invalid-option', text)
}
