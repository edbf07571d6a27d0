import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

function numbersIn(files: string, pattern: RegExp): ReadonlySet<number> {
  const text = globSync(join(import.meta.dirname, files))
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n')
  return new Set(text.match(pattern)?.map(Number))
}

test('each failure of the document has a test with its number', () => {
  const listed = numbersIn('../../../docs/project/transaction-failures.md', /(?<=^\| )\d+/gm)
  expect(listed.size).toBe(50)
  expect(numbersIn('**/*.ts', /(?<='scenario )\d+(?=:)/g)).toEqual(listed)
})
