import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/transactions.ts`. */
export const transactions: LessonWords = {
  'framework-transactional': {
    title: 'Declarative transactions: @Transactional',
    summary: 'A transfer commits, rolls back, and then loses its transaction.',
    steps: {
      problem: {
        text: 'The method `transfer` is marked `@Transactional`, and has no transaction code. This is what Spring gives: IoC hands out a proxy, and AOP runs the transaction around the call.',
      },
      begin: {
        text: 'The proxy has begun a transaction. Ann has 70 and Bob 30 within it, and the committed rows are unchanged.',
      },
      commit: {
        text: 'The method returns, so the proxy commits.',
      },
      fails: {
        text: 'The next transfer takes 50 from Ann, which leaves 20. Then the credit throws.',
      },
      rollback: {
        text: 'The exception reaches the proxy, which rolls back. Ann still has 70.',
      },
      self: {
        text: 'The method `pay` has no annotation. It calls `this.transfer`, and the credit will throw again.',
        ask: 'How much will Ann have afterwards?',
        answer: '20. A self-invocation bypasses the proxy, so no transaction begins.',
      },
      lost: {
        text: 'Nothing rolled back, and the total has dropped to 50. Call a transactional method from another bean, or annotate the outer method.',
      },
    },
    remember: [
      'A proxy begins, commits and rolls back around the method.',
      'A self-invocation bypasses the proxy, and gets no transaction.',
      'By default, Spring rolls back only for unchecked exceptions and errors.',
    ],
    elsewhere: [
      'Spring: `TransactionInterceptor`, `PlatformTransactionManager`, `@Transactional(rollbackFor)`',
    ],
    topics: [
      {
        name: 'Declarative transactions',
        also: ['@Transactional', 'Transactional', 'Spring transactions'],
        isOnMap: true,
      },
      {
        name: 'What Spring gives',
        also: ['advantages of Spring', 'why Spring', 'interview questions'],
      },
      { name: 'Self-invocation', also: ['transaction does not roll back'], step: 'self' },
    ],
  },
  'framework-propagation': {
    title: 'Transaction propagation: REQUIRED, NESTED and REQUIRES_NEW',
    summary: 'One transactional method calls another, and one of them fails.',
    steps: {
      problem: {
        text: 'The transactional method `place` calls `save`, a transactional method of another bean. The **propagation** of `save` decides which transaction it runs in.',
      },
      joins: {
        text: "`REQUIRED`, the default, joins the caller's transaction. `save` has inserted a coupon and thrown. `place` catches the exception and returns normally.",
        ask: 'What is committed?',
        choices: { order: 'The order', both: 'The order and the coupon', nothing: 'Nothing' },
        answer: 'Nothing. The failure has marked the shared transaction rollback-only.',
      },
      marked: {
        text: 'The whole transaction has rolled back, although the exception was caught. Spring tells the caller by an `UnexpectedRollbackException`.',
      },
      savepoint: {
        text: '`NESTED` stays in the same transaction, but sets a savepoint first. The failure has undone only the coupon.',
      },
      kept: {
        text: 'The order commits. Had the outer transaction rolled back, it would have taken all nested work with it.',
      },
      second: {
        text: '`REQUIRES_NEW` suspends the outer transaction and begins another one, on a second connection. Both are open now.',
      },
      stays: {
        text: 'The audit row committed by itself. Then the order failed and rolled back, and the audit row stays.',
      },
    },
    remember: [
      '`REQUIRED` joins, and a failure inside makes the whole transaction rollback-only.',
      '`NESTED` can roll back alone, and `REQUIRES_NEW` can also commit alone.',
      '`SUPPORTS` joins if it can, and `MANDATORY` must. `NOT_SUPPORTED` suspends a transaction, and `NEVER` refuses one.',
    ],
    elsewhere: ['Spring: `Propagation`, `AbstractPlatformTransactionManager.getTransaction`'],
    topics: [
      {
        name: 'Transaction propagation',
        also: ['propagation', 'REQUIRED', 'seven propagations'],
        isOnMap: true,
      },
      { name: 'Rollback-only', also: ['UnexpectedRollbackException'], step: 'marked' },
      { name: 'NESTED', also: ['nested transaction'], step: 'savepoint' },
      { name: 'REQUIRES_NEW', step: 'second' },
    ],
  },
}
