import { TxError } from './tx-error.ts'

/** Says which transaction a prepared part belongs to. */
export interface TransactionId {
  /** The name of the coordinator. */
  readonly coordinator: string
  /** One run of this coordinator, from its start to its end. No two have the same name. */
  readonly life: string
  /** Counts the transactions of one life from 1. */
  readonly number: number
}

const nameMax = 24
const resourceMax = 64
const scheme = 'lockstep'
const pattern = /^lockstep\/([\w.-]+)\/(\w+)\/(\d{1,15})$/

/** The start of the names of everything that a coordinator prepares. */
export function prefixOf(coordinator: string): string {
  return `${scheme}/${coordinator}/`
}

/** The name of a transaction: at most 64 characters, which the XA standard allows. */
export function transactionText({ coordinator, life, number }: TransactionId): string {
  return `${prefixOf(coordinator)}${life}/${number}`
}

/** The name of the part of a transaction in one resource. */
export function branchText(transaction: string, resource: string): string {
  return `${transaction}/${resource}`
}

/** Reads the name of a prepared part. Returns `undefined` if no coordinator of ours made it. */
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
 * Checks the name of a coordinator.
 *
 * @throws {TxError} `invalid-option`.
 */
export function checkCoordinatorName(name: string): void {
  if (name.length <= nameMax && /^[\w.-]+$/.test(name)) return
  const text = `'${name}' cannot name a coordinator: use 1 to ${nameMax} letters, digits, '.', '_' and '-'`
  throw new TxError('invalid-option', text)
}

/**
 * Checks the name of a resource.
 *
 * @throws {TxError} `invalid-option`.
 */
export function checkResourceName(name: string): void {
  if (name.length <= resourceMax && /^[\w.-]+$/.test(name)) return
  const text = `'${name}' cannot name a resource: use 1 to ${resourceMax} letters, digits, '.', '_' and '-'`
  throw new TxError('invalid-option', text)
}
