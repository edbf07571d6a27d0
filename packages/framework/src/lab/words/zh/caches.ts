import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/caches.ts`. */
export const caches: LessonWords = {
  'framework-two-caches': {
    title: 'MyBatis 缓存：一级缓存与二级缓存',
    summary: '两个 SQL 会话读取价格，其中一个修改了它。',
    steps: {
      problem: {
        text: '会话（session）a 和 b 读取茶的价格。每个会话有自己的一级缓存（first-level cache），图中画在同一列。两者共用二级缓存（second-level cache）。',
      },
      order: {
        text: '查询依次访问二级缓存、一级缓存和数据库。两级缓存都是空的，所以由数据库回答。',
      },
      first: {
        text: '会话 a 再次查询。它的一级缓存给出结果，没有访问数据库。',
      },
      other: {
        text: '会话 a 还没有提交。现在会话 b 执行同样的查询。',
        ask: '结果会来自哪里？',
        answer: '来自数据库。提交之前，一个会话的结果只属于它自己。',
        choices: { first: '一级缓存', second: '二级缓存', database: '数据库' },
      },
      publish: {
        text: '会话 b 提交。直到这时，它的结果才写入二级缓存。',
      },
      second: {
        text: '会话 b 把价格改成了 6，但还可能回滚。所以二级缓存给会话 a 的仍然是 5。',
      },
      clear: {
        text: '会话 b 提交，并清空二级缓存。数据库中的价格是 6。',
        ask: '会话 a 接下来会读到哪个价格？',
        answer: '读到 5。其他会话不能清空它的一级缓存，所以会话应当尽量短。',
      },
      fresh: {
        text: '会话 a 提交时清空了一级缓存，于是读到 6。MyBatis 会在这次提交时把旧的 5 写入二级缓存，Lockstep 则丢弃它。',
      },
    },
    remember: [
      '一级缓存属于单个会话，默认开启。',
      '二级缓存属于命名空间，用 `<cache/>` 开启，提交时才写入。',
      '查询顺序是二级缓存、一级缓存、数据库。',
    ],
    elsewhere: ['MyBatis：`BaseExecutor.localCache`、`CachingExecutor`、`TransactionalCache`'],
    topics: [
      { name: 'MyBatis 缓存', also: ['MyBatis', '两级缓存'], isOnMap: true },
      { name: '一级缓存', also: ['本地缓存', 'SqlSession'], step: 'first' },
      {
        name: '二级缓存',
        also: ['命名空间', 'namespace', '<cache/>', '提交时写入'],
        step: 'publish',
      },
    ],
  },
}
