import type { AreaWords } from '@lockstep/sim'

/** The lessons about sagas, in English. */
export const lessons: AreaWords['experiments'] = {
  'tx-saga': {
    title: 'Saga: local transactions with compensations',
    summary: 'Every step commits at once. There are no locks and no second phase.',
    steps: {
      start: {
        text: '{c1} transfers 10 as a [saga] of two steps: a debit and a credit. Each step has a [compensation] in case the saga fails.',
      },
      begun: {
        text: 'The orchestrator first records the saga in its log. These two steps do not depend on each other, so it starts both.',
      },
      moved: {
        text: 'Each step is a local transaction, and commits at once. Everybody sees 90 and 110, although the saga has not ended.',
        ask: 'What must the orchestrator still send to the banks?',
        answer: 'A saga has no second phase. Only a failure causes more messages.',
        choices: { commit: 'COMMIT', nothing: 'Nothing' },
      },
      done: {
        text: 'Both steps succeeded, and the saga ends. It took one round trip to each bank, and nothing was locked or reserved.',
      },
    },
    remember: [
      'A saga is a series of local transactions, each with a compensation.',
      'It holds no locks, so it suits long transactions.',
      'It has no isolation: others see every intermediate state.',
    ],
    elsewhere: ['Seata: Saga mode, a `StateMachineEngine` whose states name a `CompensateState`'],
    topics: [
      {
        name: 'Saga',
        also: ['saga pattern', 'Saga mode', 'long-running transaction', 'orchestration'],
        isOnMap: true,
      },
    ],
  },
  'tx-saga-forward': {
    title: 'Forward recovery: a saga retries its steps',
    summary: 'The orchestrator crashes without knowing what the banks did, so it retries.',
    steps: {
      start: { text: 'The orchestrator begins a transfer as a [saga].' },
      moved: { text: 'Both steps have committed: the balances are 90 and 110.' },
      crash: { text: 'The orchestrator crashes before the replies arrive.' },
      back: {
        text: 'The orchestrator restarts. Its log says that the saga began, but has no result of any step.',
        ask: 'What will it do?',
        answer: 'Nothing has failed, so it retries both steps. That is [forward recovery].',
        choices: { again: 'Retry the steps', undo: 'Compensate' },
      },
      repeated: {
        text: 'The retry has the same [idempotency key]. {east} finds its record, and replies without a second debit.',
      },
      done: { text: 'Both banks have replied, and the saga is complete. The money moved once.' },
    },
    remember: [
      'Forward recovery retries until every step has succeeded.',
      'A step may run again, so it must be idempotent.',
      'The saga log says where to continue.',
    ],
    elsewhere: ['Seata: `RecoverStrategy` set to `Forward`, and `StateMachineEngine.forward`'],
    topics: [
      { name: 'forward recovery', also: ['retry', 'saga retry'], step: 'back' },
      { name: 'idempotency key', step: 'repeated' },
    ],
  },
  'tx-saga-backward': {
    title: 'Backward recovery: a saga compensates its steps',
    summary: 'One step fails after the other has committed.',
    steps: {
      start: { text: 'The orchestrator begins a transfer of more money than {east} has.' },
      half: { text: '{west} commits its credit of 500, and has 600.' },
      refused: { text: '{east} has only 100, and refuses the debit. The [saga] cannot succeed.' },
      decision: {
        text: 'The orchestrator logs that it will compensate. Only then may it start the first [compensation].',
      },
      crash: {
        text: 'The orchestrator crashes. {west} still shows 600, and anybody could spend that money.',
      },
      back: {
        text: 'The orchestrator restarts and reads its log.',
        ask: 'What will it do?',
        answer: 'The log says to compensate. That is [backward recovery].',
        choices: { again: 'Retry the steps', undo: 'Compensate' },
      },
      undone: { text: '{west} compensates with a new local transaction, and has 100 again.' },
      ended: {
        text: 'The saga has rolled back. Unlike a database rollback, it could not hide the wrong balance in between.',
      },
    },
    remember: [
      'Backward recovery compensates every step that may have run.',
      'Steps that depend on each other are compensated in reverse order.',
      'A compensation is a new transaction, and is retried until it succeeds.',
    ],
    elsewhere: ['Seata: `CompensationTrigger`, and `StateMachineEngine.compensate`'],
    topics: [
      { name: 'backward recovery', also: ['rollback', 'saga rollback'], step: 'back' },
      { name: 'compensation', also: ['compensating transaction'], step: 'undone', isOnMap: true },
    ],
  },
  'tx-saga-lost-answer': {
    title: 'Missed compensation: a timeout is not a failure',
    summary: 'A reply is lost, and the orchestrator assumes that the step never ran.',
    steps: {
      start: {
        text: 'This run breaks a rule on purpose: a [saga] must compensate every step that may have run.',
      },
      moved: { text: '{west} commits its credit, and has 110. Its reply will be lost.' },
      decision: {
        text: 'The orchestrator times out. It plans a [compensation] only for the debit, whose reply it has.',
      },
      half: { text: '{east} is back at 100, but {west} keeps 110.' },
      verdict: {
        text: 'Money has appeared from nowhere. A missing reply does not mean that nothing happened.',
      },
    },
    knobs: { rule: { label: 'A step without a reply', choices: ['is skipped', 'is compensated'] } },
    outcomes: {
      compensated:
        'The orchestrator also compensates the step without a reply. {west} is back at 100.',
    },
    remember: [
      'After a timeout, the outcome of a step is unknown.',
      'Compensate it anyway.',
      'So a compensation must cope with a step that never ran.',
    ],
    elsewhere: ['Seata: such a state has the status `UN`, for unknown.'],
    topics: [{ name: 'unknown outcome', also: ['missed compensation'], step: 'decision' }],
  },
}
