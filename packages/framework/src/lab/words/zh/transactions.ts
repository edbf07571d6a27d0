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
  'framework-propagation': {
    title: '事务传播行为：REQUIRED、NESTED 和 REQUIRES_NEW',
    summary: '一个事务方法调用另一个事务方法，其中一个失败了。',
    steps: {
      problem: {
        text: '事务方法 `place` 调用另一个 bean 的事务方法 `save`。`save` 在哪个事务中执行，由它的**传播行为**决定。',
      },
      joins: {
        text: '默认的 `REQUIRED` 加入当前事务。`save` 插入优惠券后抛出异常，`place` 捕获异常并正常返回。',
        ask: '最终提交了什么？',
        choices: { order: '只有订单', both: '订单和优惠券', nothing: '什么也没有' },
        answer: '什么也没有。内层失败时，已经把整个事务标记为 rollback-only。',
      },
      marked: {
        text: '异常虽然被捕获，整个事务还是回滚了。Spring 会向调用方抛出 `UnexpectedRollbackException`。',
      },
      savepoint: {
        text: '`NESTED` 仍在同一个事务中，但会先设置保存点。失败后只回滚到保存点，撤销的只有优惠券。',
      },
      kept: {
        text: '订单正常提交。反过来，如果外层事务回滚，嵌套事务也会一起回滚。',
      },
      second: {
        text: '`REQUIRES_NEW` 挂起外层事务，用另一个连接开启新事务。现在两个事务都未结束。',
      },
      stays: {
        text: '审计记录已经独立提交。随后订单失败并回滚，审计记录不受影响。',
      },
    },
    remember: [
      '`REQUIRED` 加入当前事务，内层失败则整个事务只能回滚。',
      '`NESTED` 可以单独回滚，`REQUIRES_NEW` 还可以单独提交。',
      '`SUPPORTS` 有事务就加入，`MANDATORY` 必须有事务；`NOT_SUPPORTED` 挂起事务，`NEVER` 有事务就报错。',
    ],
    elsewhere: ['Spring：`Propagation`、`AbstractPlatformTransactionManager.getTransaction`'],
    topics: [
      {
        name: '事务传播行为',
        also: ['事务传播', '传播机制', '传播级别', '七种传播行为'],
        isOnMap: true,
      },
      { name: 'rollback-only', also: ['UnexpectedRollbackException'], step: 'marked' },
      { name: '嵌套事务', also: ['NESTED', '保存点'], step: 'savepoint' },
      { name: 'REQUIRES_NEW', step: 'second' },
    ],
  },
}
