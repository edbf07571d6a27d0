import { join } from 'node:path'
import { expect, test } from 'vitest'
import { outputOf } from '../outside-project.ts'

const mutants = (...args: string[]) =>
  outputOf(join(import.meta.dirname, '../../..'), process.execPath, ['test/mutants.ts', ...args])

test('the tests in a suite kill the mutants of their file, and no other tests run', async () => {
  const output = await mutants('packages/process/src/assert.ts')
  expect(output.match(/\S+\.test\.ts/g)).toEqual(['packages/process/test/assert.test.ts'])
  expect(output).toMatch(/All files\s*\|\s*100\.00/)
})

test.each([
  [[]],
  [['docs']],
  [['packages/process/src/nothing']],
  [['packages/process/src/index.ts', 'packages/process/test/assert.test.ts']],
])('%j is refused', (args) => expect(mutants(...args)).rejects.toThrow('usage:'))
