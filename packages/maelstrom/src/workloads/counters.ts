import { isInteger } from '../protocol/json.ts'
import { checkByModel } from './calls.ts'
import type { Workload } from './workload.ts'

export const gCounter: Workload = counter(0, 4)
export const pnCounter: Workload = counter(-5, 4)

/** Each final read is the sum of the acknowledged additions and of some whose outcome is unknown. */
function counter(deltaMin: number, deltaMax: number): Workload {
  return {
    requests: (randomInt) => () =>
      randomInt(2) === 0
        ? { type: 'add', delta: deltaMin + randomInt(deltaMax - deltaMin + 1) }
        : { type: 'read' },
    results: { read: { name: 'value', expected: 'an integer', is: isInteger } },
    finalRead: (send) => send({ type: 'read' }),
    check: (calls) => checkByModel('counter', calls, 'delta'),
  }
}
