import type { ExpectedFailure } from './verdict.ts'

const loadsTwice =
  'It loads a source file twice, but here both copies lead to the same module of today.'
const readsSource = "It reads the release's source, which is replaced here."

/** The tests that depend on the release's own source files. They fail here whatever today's code does. */
export const sourceTests: readonly ExpectedFailure[] = [
  {
    file: 'apps/cli/test/vary.slow.test.ts',
    tests: [
      'Ctrl-C prints the runs that have ended, and says that there are more',
      'an unknown figure is refused after one run, and an absent operation is named',
    ],
    reason: "It spies on a lab file, of which today's command loads a copy of its own.",
  },
  {
    file: 'apps/playground/test/explanations/deciding-code.test.ts',
    tests: ['raft', 'zab', 'zk', 'idgen', 'lock', 'tx', 'shop'].map(
      (lab) => `every declaration that a lesson of ${lab} names exists`,
    ),
    reason: readsSource,
  },
  {
    file: 'packages/patterns/test/creational/singleton-class.test.ts',
    tests: ['a second copy of the module finds the same instance'],
    reason: loadsTwice,
  },
  {
    file: 'packages/patterns/test/creational/singleton.test.ts',
    tests: ['two copies of the module share the registered instance, and have their own lazy ones'],
    reason: loadsTwice,
  },
  {
    file: 'packages/patterns/test/examples.slow.test.ts',
    tests: ['every exported class, function and constant has an example'],
    reason: readsSource,
  },
]
