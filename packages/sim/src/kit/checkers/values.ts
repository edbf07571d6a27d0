import type { Judge } from '../../lab/lab.ts'
import { canonicalString, type CompletedOperation, operationsIn, verdicts } from './operations.ts'

const displayValue = (value: string | number): string | number =>
  typeof value === 'string' || typeof value === 'number' ? value : canonicalString(value)

/** No two operations return the same value. */
export const uniqueAnswers: Judge<unknown, string | number> = {
  name: 'uniqueness',
  judge(history) {
    const first = new Map<string, CompletedOperation<unknown, unknown>>()
    for (const one of operationsIn(history).completed) {
      const text = canonicalString(one.value)
      const before = first.get(text)
      if (before !== undefined) {
        const fact = { say: 'answered-twice', value: displayValue(one.value) }
        return verdicts.violated('uniqueness', fact, [before.id, one.id])
      }
      first.set(text, one)
    }
    return first.size === 0
      ? undefined
      : verdicts.holds({ say: 'answers-unique', count: first.size })
  },
}

/** Consensus: each operation proposes its `value`, and all return the same one of the proposed values. */
export const agreement: Judge<{ readonly value: string }, string> = {
  name: 'agreement',
  judge(history) {
    const { invoked, completed } = operationsIn(history)
    const [first] = completed
    if (first === undefined) return undefined
    const [chosen, value] = [canonicalString(first.value), displayValue(first.value)]
    if (
      !invoked.some(
        ({ op, invokeIndex }) =>
          canonicalString(op.value) === chosen && invokeIndex < first.responseIndex,
      )
    ) {
      return verdicts.violated('agreement', { say: 'never-proposed', value }, [first.id])
    }
    const other = completed.find((one) => canonicalString(one.value) !== chosen)
    if (other === undefined) return verdicts.holds({ say: 'agreed', value })
    const fact = { say: 'disagreed', one: value, other: displayValue(other.value) }
    return verdicts.violated('agreement', fact, [first.id, other.id])
  },
}
