import { type CallTable, fail } from '../../columns/call-table.ts'
import { nil } from '../../columns/tape.ts'
import { ednOf, shortened } from '../../columns/value.ts'
import { decideIsolation } from '../../isolation/decision.ts'
import type { Workload } from '../../isolation/index.ts'
import { MalformedHistory } from '../../operation.ts'
import type { Judgement, ModelOptions } from '../judgement.ts'
import type { Recording } from '../recording.ts'

/** The `:f` values that Jepsen's workloads use for transactions. */
const functions = [null, 'txn', 'read', 'write', 'append']

/**
 * A history may have one custom `:f` for all transactions. Mixed with other names it may mean something else,
 * such as a rollback.
 *
 * @throws `MalformedHistory` at such a name.
 */
export function refuseOtherFunctions(calls: CallTable, { ignoreFields = [] }: ModelOptions): void {
  const names = calls.f.subarray(0, calls.count)
  if (ignoreFields.includes('f') || names.every((name) => name === names[0])) return
  // Names are compared by their 32-bit encoding.
  const known = functions.map((name) => calls.tape.wordOf(name))
  const row = names.findIndex((name, at) => !known.includes(name) && calls.status[at] !== fail)
  if (row === -1) return
  const text = `expected txn, but found ${shortened(ednOf(calls.tape.valueOfWord(names[row]!)))}. If all operations are transactions, name f in --ignore-fields (ignoreFields)`
  throw new MalformedHistory('bad-operation', calls.index[row]!, text)
}

/** Checks the isolation of transactions on lists or registers. */
export function checkTransactions(
  { calls, hasRealTime, lacksClients = false }: Recording,
  workload: Workload,
  { level, stepsMax }: ModelOptions,
): Judgement {
  const keyed = calls.key.subarray(0, calls.count).findIndex((key) => key !== nil)
  if (keyed !== -1) {
    const text = 'a transaction has no :key, because each of its steps names one'
    throw new MalformedHistory('bad-operation', calls.index[keyed]!, text)
  }
  const options = { workload, ...(level && { level }), ...(stepsMax && { stepsMax }) }
  const known = hasRealTime ? 'realtime' : lacksClients ? 'data' : 'process'
  const { verdict, strongest, anomalies } = decideIsolation(calls, options, known)
  return { verdict, strongest, anomalies, notes: [] }
}
