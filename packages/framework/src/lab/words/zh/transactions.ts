import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/transactions.ts`. */
export const transactions: LessonWords = {
  'framework-transactional': {
    title: '声明式事务：@Transactional',
    summary: '同一个转账方法：提交、回滚，以及事务失效。',
    steps: {
      problem: {
        text: '`transfer` 方法标注了 `@Transactional`，本身没有任何事务代码。这正是 Spring 的价值：IoC 提供代理对象，AOP 在调用前后管理事务。',
      },
      begin: {
        text: '代理已经开启事务。事务中 Ann 是 70，Bob 是 30，已提交的数据还没有变化。',
      },
      commit: {
        text: '方法正常返回，代理提交事务。',
      },
      fails: {
        text: '下一次转账从 Ann 扣除 50，还剩 20。随后入账时抛出异常。',
      },
      rollback: {
        text: '异常传到代理，事务回滚。Ann 仍然是 70。',
      },
      self: {
        text: '`pay` 方法没有注解。它调用 `this.transfer`，入账会再次抛出异常。',
        ask: '之后 Ann 还剩多少？',
        answer: '20。自调用不经过代理，事务根本没有开启。',
      },
      lost: {
        text: '没有任何回滚，总额只剩 50。应当从另一个 bean 调用事务方法，或者给外层方法也加上注解。',
      },
    },
    remember: [
      '代理在方法前后开启、提交或回滚事务。',
      '自调用绕过代理，事务不会生效。',
      'Spring 默认只在运行时异常和 `Error` 时回滚。',
    ],
    elsewhere: [
      'Spring：`TransactionInterceptor`、`PlatformTransactionManager`、`@Transactional(rollbackFor)`',
    ],
    topics: [
      {
        name: '声明式事务',
        also: ['@Transactional', 'Transactional', 'Spring 事务'],
        isOnMap: true,
      },
      { name: 'Spring 的好处', also: ['Spring 的优点', '使用 Spring 能带来什么', '面试题'] },
      { name: '事务失效', also: ['自调用'], step: 'self' },
    ],
  },
}
