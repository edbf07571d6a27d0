import { judgeLinearizable, type KvOp, type KvValue, keyValue } from '@lockstep/check'
import { printable } from '../printable.ts'
import { jsonText } from '../protocol/json.ts'
import { errorCodes } from '../protocol/message.ts'
import { ActiveKeys } from './active-keys.ts'
import { type Call, hasError, historyOf } from './calls.ts'
import type { Workload } from './workload.ts'

/** With few values, a compare-and-set often succeeds. */
const valueCount = 5

/** Reads, writes and compare-and-sets are linearizable. */
export const linKv: Workload = {
  supportedSettings: ['keyCount', 'maxWritesPerKey'],
  requests(randomInt, { keyCount = 1, maxWritesPerKey = 16 }) {
    const keys = new ActiveKeys(randomInt, keyCount, maxWritesPerKey)
    return () => {
      if (randomInt(2) === 0) return { type: 'read', key: keys.forRead() }
      const [key] = keys.forWrite()
      return randomInt(2) === 0
        ? { type: 'write', key, value: randomInt(valueCount) }
        : { type: 'cas', key, from: randomInt(valueCount), to: randomInt(valueCount) }
    }
  },
  results: {
    read: { name: 'value', expected: "the key's value", is: (value) => value !== undefined },
  },
  timeoutMs: ({ latencyMs }) => Math.max(1_000, 10 * latencyMs),
  revealsState,
  check(calls) {
    const observed = calls.map(
      (call): Call => (revealsState(call) ? { ...call, outcome: 'ok' } : call),
    )
    return judgeLinearizable(keyValue, historyOf(observed, opOf, resultOf))
  },
}

/** Errors 20 (no such key) and 22 (precondition failed) count as reads. Otherwise a store could lose keys and pass. */
function revealsState(call: Call): boolean {
  const { type } = call.request
  if (hasError(call, errorCodes.keyDoesNotExist)) return type !== 'write'
  return type === 'cas' && hasError(call, errorCodes.preconditionFailed)
}

function opOf({ request: { type, key: name, value, from, to } }: Call): KvOp {
  const key = jsonText(name)
  if (type === 'read') return { type: 'get', key }
  if (type === 'write') return { type: 'put', key, value: jsonText(value) }
  return { type: 'cas', key, from: jsonText(from), to: jsonText(to) }
}

function resultOf(call: Call): KvValue {
  const { request, result } = call
  const { type } = request
  if (type === 'write') return { type: 'done' }
  if (type === 'cas') return { type: 'swapped', swapped: !revealsState(call) }
  return { type: 'value', value: result === null ? null : printable(jsonText(result)) }
}
