import { printable } from '../printable.ts'
import { jsonText } from '../protocol/json.ts'
import type { Workload } from './workload.ts'

/** Each reply repeats the string of its request. */
export const echo: Workload = {
  requests: (randomInt) => () => ({ type: 'echo', echo: `Please echo ${randomInt(128)}` }),
  results: {
    echo: { name: 'echo', expected: 'the string of the request', is: (text) => text !== undefined },
  },
  check(calls) {
    const succeeded = calls.filter(({ outcome }) => outcome === 'ok')
    const wrong = succeeded.find(({ request, result }) => result !== request['echo'])
    if (wrong === undefined) {
      return { is: 'holds', text: `Echoed: ${succeeded.length} of ${calls.length} requests` }
    }
    const [requested, got] = [jsonText(wrong.request['echo']), printable(jsonText(wrong.result))]
    const text = `Wrong echo: ${wrong.node} answered ${requested} with ${got}`
    return { is: 'violated', by: 'echo', text, operations: [wrong.id] }
  },
}
