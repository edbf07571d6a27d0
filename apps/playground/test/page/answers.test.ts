import fc from 'fast-check'
import { expect, test } from 'vitest'
import { applyChange, changeByAnswer, changeByImport } from '../../src/page/review/answers.ts'

function storedIds() {
  const all = new Set<string>()
  return {
    ids: () => all,
    add: (...ids: readonly string[]) => ids.forEach((id) => void all.add(id)),
    remove: (...ids: readonly string[]) => ids.forEach((id) => void all.delete(id)),
  }
}

const id = fc.constantFrom('a', 'b', 'c', 'd')
const answer = fc.record({ id, isRight: fc.boolean() })
const file = fc.record({ right: fc.array(id), wrong: fc.array(id) })

test('the last answer to a question counts, and an import only adds questions without one', () => {
  const property = fc.property(fc.array(fc.oneof(answer, file)), (events) => {
    const stored = { right: storedIds(), wrong: storedIds() }
    const grades = new Map<string, 'right' | 'wrong'>()
    for (const event of events) {
      if ('id' in event) {
        applyChange(stored, changeByAnswer(event.id, event.isRight))
        grades.delete(event.id)
        grades.set(event.id, event.isRight ? 'right' : 'wrong')
        continue
      }
      const local = { right: stored.right.ids(), wrong: stored.wrong.ids() }
      applyChange(stored, changeByImport(local, event))
      for (const grade of ['wrong', 'right'] as const)
        for (const one of event[grade]) grades.set(one, grades.get(one) ?? grade)
    }
    for (const grade of ['right', 'wrong'] as const)
      expect([...stored[grade].ids()]).toEqual(
        [...grades.keys()].filter((one) => grades.get(one) === grade),
      )
  })
  fc.assert(property)
})
