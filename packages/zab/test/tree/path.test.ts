import { expect, test } from 'vitest'
import { problemOfPath } from '../../src/tree/path.ts'

test.each(['/', '/a', '/a/b.c', '/名字', '/...'])('%j is a path', (path) => {
  expect(problemOfPath(path)).toBeUndefined()
})

const wrong = ['', 'a', '/a/', '//', '/a//b', '/.', '/a/..', '/a\u0000', '/\u{1f600}', '/\ue000']

test.each([...wrong, `/${'a'.repeat(16_384)}`, '/a'.repeat(513)])('%j is not a path', (path) => {
  expect(problemOfPath(path)).toMatch(/path/)
})
