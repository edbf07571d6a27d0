/** The workloads `broadcast` and `g-set`: a grow-only set, with different message and field names. */
import type { Milliseconds } from '@lockstep/process'
import { isInteger, isList, type Json } from '../protocol/json.ts'
import { type Call, checkByModel } from './calls.ts'
import { topologyOf } from './topology.ts'
import type { Workload } from './workload.ts'

export const gSet: Workload = growingSet('add', 'element', 'value')

export const broadcast: Workload = {
  ...growingSet('broadcast', 'message', 'messages'),
  supportedSettings: ['topology'],
  setup: (nodes, { topology }) => ({ type: 'topology', topology: topologyOf(nodes, topology) }),
}

function growingSet(type: string, argument: string, result: string): Workload {
  return {
    requests(randomInt) {
      let next = 0
      return () => (randomInt(2) === 0 ? { type, [argument]: next++ } : { type: 'read' })
    },
    results: {
      read: {
        name: result,
        expected: 'a list of integers',
        // Go encodes an empty slice as null.
        is: (value) => value === null || (isList(value) && value.every(isInteger)),
      },
    },
    finalRead: (send) => send({ type: 'read' }),
    check(calls) {
      // A read stands for a set, so a value may be listed twice.
      const sets = calls.map((call) =>
        isList(call.result) ? { ...call, result: [...new Set(call.result)] } : call,
      )
      return checkByModel('set', sets, argument)
    },
    stableLatenciesMs: (calls) => stableLatenciesMs(calls, argument),
  }
}

/** From a value's acknowledgement or first sighting to the start of the last read that lacks it. */
function stableLatenciesMs(calls: readonly Call[], argument: string): readonly Milliseconds[] {
  const succeeded = calls.filter(({ outcome }) => outcome === 'ok')
  const values = new Map<Json | undefined, { readonly knownAt: number; lastMissedAt: number }>()
  for (const { request, result, endedAt } of succeeded.toSorted((a, b) => a.endedAt - b.endedAt)) {
    for (const value of request.type === 'read' ? elementsOf(result) : [request[argument]]) {
      if (!values.has(value)) values.set(value, { knownAt: endedAt, lastMissedAt: endedAt })
    }
  }
  for (const { request, result, invokedAt } of succeeded) {
    if (request.type !== 'read') continue
    const seen = new Set<Json | undefined>(elementsOf(result))
    for (const [value, times] of values) {
      if (times.knownAt >= invokedAt) break
      if (!seen.has(value)) times.lastMissedAt = invokedAt
    }
  }
  return Array.from(
    values.values(),
    ({ knownAt, lastMissedAt }) => (lastMissedAt - knownAt) / 1_000,
  )
}

function elementsOf(result: Json): readonly Json[] {
  return isList(result) ? result : []
}
