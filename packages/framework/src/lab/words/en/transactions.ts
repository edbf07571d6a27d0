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
}
