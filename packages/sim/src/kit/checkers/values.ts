import type { Judge } from '../../lab/lab.ts'
import { type CompletedOperation, holds, operationsIn, textOf, violated } from './operations.ts'

const displayValue = (value: string | number): string | number =>
  typeof value === 'string' || typeof value === 'number' ? value : textOf(value)

/** No two operations return the same value. */
export const uniqueAnswers: Judge<unknown, string | number> = {
  name: 'uniqueness',
  judge(history) {
    const first = new Map<string, CompletedOperation<unknown, unknown>>()
    for (const one of operationsIn(history).answered) {
      const text = textOf(one.value)
      const before = first.get(text)
      if (before !== undefined) {
        return violated(
          'uniqueness',
          { say: 'answered-twice', value: displayValue(one.value) },
          before,
          one,
        )
      }
      first.set(text, one)
    }
    return first.size === 0 ? undefined : holds({ say: 'answers-unique', count: first.size })
  },
}

/** Consensus: each operation proposes its `value`, and all return the same one of the proposed values. */
export const agreement: Judge<{ readonly value: string }, string> = {
  name: 'agreement',
  judge(history) {
    const { invoked, answered } = operationsIn(history)
    const [first] = answered
    if (first === undefined) return undefined
    const [chosen, value] = [textOf(first.value), displayValue(first.value)]
    if (!invoked.some(({ op, began }) => textOf(op.value) === chosen && began < first.ended)) {
      return violated('agreement', { say: 'never-proposed', value }, first)
    }
    const other = answered.find((one) => textOf(one.value) !== chosen)
    if (other === undefined) return holds({ say: 'agreed', value })
    const fact = { say: 'disagreed', one: value, other: displayValue(other.value) }
    return violated('agreement', fact, first, other)
  },
}
