import { expect, test } from 'vitest'
import { benchGrading, benchRouting } from '../../../src/any-language/any-language.ts'

test('the bench of routing counts the messages between nodes', async () => {
  const [row] = await benchRouting([3_000], 1_000)
  expect(row.messages).toBeGreaterThan(100)
  expect(row.messagesPerCpuSecond).toBeGreaterThan(0)
})

test('the bench of grading times both answers in both languages', async () => {
  const rows = await benchGrading(['at-most-once'])
  expect(rows.map(({ answer }) => answer)).toEqual(['starter', 'solution'])
  expect(rows.every((row) => row.javaSeconds > 0 && row.typescriptSeconds > 0)).toBe(true)
})
