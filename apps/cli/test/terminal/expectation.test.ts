import { expect, test } from 'vitest'
import { verdictText } from '../../src/terminal/expectation.ts'

test.for([
  ['linearizability', 'violated by linearizability'],
  ['node order', 'violated by node order'],
  ['nothing oversold', "violated by the rule 'nothing oversold'"],
] as const)('a violation of %s reads: %s', ([by, line]) => {
  expect(verdictText({ is: 'violated', by, text: '' })).toBe(line)
})
