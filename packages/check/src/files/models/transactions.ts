import { nil } from '../../columns/tape.ts'
import { decideIsolation } from '../../isolation/decision.ts'
import type { Workload } from '../../isolation/index.ts'
import { MalformedHistory } from '../../operation.ts'
import type { Judgement, ModelOptions } from '../judgement.ts'
import type { Recording } from '../recording.ts'

/** Judges the isolation of transactions on lists or registers. */
export function judgeTransactions(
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
