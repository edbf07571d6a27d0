import { judgeHistory, modelNames, readHistory } from '@lockstep/check/files'
import { expect, test } from 'vitest'
import { linesOf, subjects } from '../src/checkers/systems.ts'

test('the bench has a correct system for every model', async () => {
  expect(new Set(subjects.map(({ model }) => model))).toEqual(new Set(modelNames))
  for (const subject of subjects) {
    const { verdict, strongest } = judgeHistory(
      await readHistory(linesOf(subject, 500)),
      subject.model,
    )
    const found = subject.name.includes('skew') ? strongest?.join() : verdict.is
    expect([subject.name, found]).toEqual([
      subject.name,
      subject.name.includes('skew') ? 'strong-snapshot-isolation' : 'holds',
    ])
  }
})
