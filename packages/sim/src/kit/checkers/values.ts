import type { Judge } from '../../lab/lab.ts'
import { type Answered, holds, operationsIn, violated } from './operations.ts'

/** No two operations return the same value. */
export const uniqueAnswers: Judge<unknown, string | number> = {
  name: 'uniqueness',
  judge(history) {
    const first = new Map<string | number, Answered<unknown, unknown>>()
    for (const one of operationsIn(history).answered) {
      const before = first.get(one.value)
      if (before !== undefined) {
        return violated('uniqueness', { say: 'answered-twice', value: one.value }, before, one)
      }
      first.set(one.value, one)
    }
    return holds({ say: 'answers-unique', count: first.size })
  },
}

/** Consensus: each operation proposes its `value`, and all return the same one of the proposed values. */
export const agreement: Judge<{ readonly value: string }, string> = {
  name: 'agreement',
  judge(history) {
    const { invoked, answered } = operationsIn(history)
    const [first] = answered
    if (first === undefined) return undefined
    if (!invoked.some(({ op, began }) => op.value === first.value && began < first.ended)) {
      return violated('agreement', { say: 'never-proposed', value: first.value }, first)
    }
    const other = answered.find(({ value }) => value !== first.value)
    if (other === undefined) return holds({ say: 'agreed', value: first.value })
    const fact = { say: 'disagreed', one: first.value, other: other.value }
    return violated('agreement', fact, first, other)
  },
}
