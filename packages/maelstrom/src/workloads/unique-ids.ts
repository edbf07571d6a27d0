import { jsonText } from '../protocol/json.ts'
import { checkByModel } from './calls.ts'
import type { Workload } from './workload.ts'

/** No two replies have the same id, which may be any JSON value. */
export const uniqueIds: Workload = {
  requests: () => () => ({ type: 'generate' }),
  results: {
    generate: { name: 'id', expected: 'an id', is: (id) => id !== undefined && id !== null },
  },
  check(calls) {
    const types = calls.flatMap(({ result }) => (result === null ? [] : [typeof result]))
    // The model refuses a history with both 1 and "1". Here they are two ids, which their JSON texts show.
    const isPlain = new Set(types).size === 1 && types[0] !== 'object'
    const compared = isPlain
      ? calls
      : calls.map((one) => ({ ...one, result: jsonText(one.result) }))
    return checkByModel('unique-ids', compared)
  },
}
