import type { ExpectedFailure } from './verdict.ts'

/** The tests of the last release that must fail today. README.md says which reasons are acceptable. */
export const expectedFailures: readonly ExpectedFailure[] = [
  {
    file: 'apps/cli/test/services/explore.test.ts',
    tests: [
      'explore > with --search votes --search two-voters ends with the code 0',
      'explore > with --flaw vote-twice --bound cuts=0 ends with the code 1',
    ],
    reason:
      "A bounded search said 'holds' even of a flawed protocol. It says 'no violation found', with the same exit code.",
  },
  {
    file: 'apps/cli/test/services/recover.test.ts',
    tests: ['a survivor founds a new cluster, and the old disks are put aside'],
    reason: "Only the wording differs: 'Say --accept-loss' is now 'Pass --accept-loss'.",
  },
  {
    file: 'apps/cli/test/services/run-traced.test.ts',
    tests: [
      'a traced experiment > prints its calls and holds',
      'a run whose calls are others than the expected is violated, and says where',
    ],
    reason: "Only the wording differs: 'the story' is now 'the expected trace'.",
  },
  {
    file: 'apps/cli/test/services/run.test.ts',
    tests: ['run > a verdict that is not the expected one ends with exit code 1 and the reason'],
    reason: "Only the wording differs: 'it should be' is now 'the expected verdict is'.",
  },
  {
    file: 'apps/cli/test/services/run.test.ts',
    tests: ['list names every experiment and every flaw, also as JSON'],
    reason:
      'The text for people lists flaws with `--flaws`. The output of `--json` still has them all.',
  },
  {
    file: 'apps/cli/test/services/zk.test.ts',
    tests: ['the tree of a cluster is used from another terminal, and outlives most disks'],
    reason: "Only the wording differs: 'Say --accept-loss' is now 'Pass --accept-loss'.",
  },
  {
    file: 'apps/cli/test/vary.slow.test.ts',
    tests: [
      'Ctrl-C prints the runs that have ended, and says that there are more',
      'an unknown figure is refused after one run, and an absent operation is named',
    ],
    reason:
      "They spy on a lab in the command's own thread. The runs now take place in worker threads.",
  },
  {
    file: 'apps/playground/test/search/lesson-search.test.ts',
    tests: [
      'each topic of the syllabus finds its lesson among the first three',
      'each other spelling finds its lesson among the first three',
    ],
    reason:
      "The ranking of lessons is not promised. A chapter's topic now finds its new opening lesson first.",
  },
  {
    file: 'packages/framework/test/transactions/limits.test.ts',
    tests: [
      'the limits of transactional work > the attributes {"timeout":5} would have no effect, and are refused',
      'the limits of transactional work > the attributes {"rollbackFor":[null]} would have no effect, and are refused',
      'the limits of transactional work > the attributes {"mode":"xa"} would have no effect, and are refused',
      'the limits of transactional work > the attributes {"propagation":"never","timeoutMs":5} would have no effect, and are refused',
    ],
    reason: 'These attributes ran in 0.2.0. They run again, with a warning instead of a refusal.',
  },
  {
    file: 'packages/patterns/test/creational/singleton-class.test.ts',
    tests: ['a second copy of the module finds the same instance'],
    reason: 'It loads a source file twice, but here both copies lead to the same module of today.',
  },
  {
    file: 'packages/patterns/test/creational/singleton.test.ts',
    tests: ['two copies of the module share the registered instance, and have their own lazy ones'],
    reason: 'It loads a source file twice, but here both copies lead to the same module of today.',
  },
  {
    file: 'packages/patterns/test/examples.slow.test.ts',
    tests: ['every exported class, function and constant has an example'],
    reason: "It checks the layout of the release's source, which is commented out here.",
  },
  {
    file: 'packages/process/test/async/options.test.ts',
    tests: ['{"clock":"redis://:secret@host"} is refused'],
    reason: 'Only the wording differs: the refusal now gives the length of the string.',
  },
  {
    file: 'packages/raft/test/lab/figures.test.ts',
    tests: [
      'a get by read index takes two round trips and no sync',
      'a far client of a far majority pays it twice',
    ],
    reason:
      "A blank scenario gave our library's figures for etcd's. Its client now goes through the nearest member, as etcd's does.",
  },
  {
    file: 'packages/tx/test/at/sqlite.test.ts',
    tests: ['of two wallets > a table that has changed is refused, until it has new triggers'],
    reason: 'A new column no longer makes AT refuse a statement that leaves this column alone.',
  },
  {
    file: 'packages/tx/test/at/sqlite.test.ts',
    tests: [
      'of two wallets > a table with a trigger of the program is refused',
      'of two wallets > a forged undo record does not become a statement',
    ],
    reason:
      'The test of the changed table fails before it drops its new column, so their inserts lack a value.',
  },
]
