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
    file: 'apps/grader/test/words.slow.test.ts',
    tests: [
      'the challenges of lock say ‘fencing token’ as the lessons do, and not ‘令牌’',
      'the challenges of lock say ‘持有者’ as the lessons do, and not ‘持锁者’',
      'the challenges of lock say ‘应用’ as the lessons do, and not ‘售票处’',
      'the challenges of idgen say ‘发号器’ as the lessons do, and not ‘生成器’',
      'the challenges of idgen say ‘机器号’ as the lessons do, and not ‘机器 ID’',
      'the challenges of idgen say ‘时间戳’ as the lessons do, and not ‘刻度’',
      'the challenges of idgen say ‘worker ID’ as the lessons do, and not ‘worker id’',
      'the challenges of idgen say ‘last timestamp’ as the lessons do, and not ‘last tick’',
      'the challenges of tx say ‘推定回滚’ as the lessons do, and not ‘中止’',
      'the challenges of tx say ‘空回滚’ as the lessons do, and not ‘空补偿’',
      'the challenges of tx say ‘empty rollback’ as the lessons do, and not ‘empty compensation’',
      'the challenges of tx say ‘冻结’ as the lessons do, and not ‘预留’',
      'the challenges of tx say ‘决议’ as the lessons do, and not ‘的决定’',
      'the challenges of raft say ‘取代’ as the lessons do, and not ‘废黜’',
    ],
    reason: readsSource,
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
