import type { TestCase, TestModule } from 'vitest/node'
import type { FileOutcome, TestOutcome } from './verdict.ts'

/** What Vitest found in one file. */
export function outcomeOf(module: TestModule): FileOutcome {
  const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors())
  return {
    file: module.relativeModuleId,
    tests: Array.from(module.children.allTests(), (test) => ({
      name: test.fullName,
      state: stateOf(test),
    })),
    errors: errors.map(({ message }) => message),
  }
}

function stateOf(test: TestCase): TestOutcome['state'] {
  const { state, errors = [] } = test.result()
  const hasTimedOut = errors.some(({ message }) => /^(Test|Hook) timed out/.test(message))
  return state === 'pending' || hasTimedOut ? 'unfinished' : state
}
