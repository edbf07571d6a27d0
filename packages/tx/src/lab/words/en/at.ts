import type { AreaWords } from '@lockstep/sim'

/** The lessons about AT mode, in English. */
export const lessons: AreaWords['experiments'] = {
  'tx-at': {
    title: 'AT mode: commit locally, and keep an undo log',
    summary: 'Each bank commits in phase one. Phase two only cleans up.',
    steps: {
      start: {
        text: '{c1} transfers 10 again, this time in **AT mode** (automatic transaction). The application writes the same SQL as for XA.',
      },
      work: {
        text: 'Each bank runs its `UPDATE` under a [row lock], and records the row before and after the change.',
      },
      local: {
        text: '**Phase one.** Here PREPARE makes each bank commit locally, together with an [undo log] record. The row lock is released, and only a [global lock] remains.',
        ask: 'Which balance does a plain `SELECT` see at {east} now?',
        answer:
          'The local transaction has committed. Globally this is read uncommitted, because a rollback could still follow.',
        choices: { old: 'The old one', 'new': 'The new one' },
      },
      decision: {
        text: 'The coordinator logs COMMIT. The data is already in place, so it answers {c1} without waiting for phase two.',
      },
      clean: {
        text: '**Phase two** deletes the undo log and releases the global lock. A rollback would have restored the before images instead.',
      },
    },
    remember: [
      'Phase one commits the data and the undo log in one local transaction.',
      'A commit cleans up asynchronously. A rollback restores the before image.',
      'Others can read changes that may still be rolled back.',
    ],
    elsewhere: [
      'Seata: `@GlobalTransactional`, `DataSourceProxy` and the table `undo_log`. Its RM commits each branch right away, without a PREPARE message.',
    ],
    topics: [
      {
        name: 'AT',
        also: ['AT mode', 'Seata AT', 'automatic transaction', '@GlobalTransactional'],
        isOnMap: true,
      },
      { name: 'undo log', also: ['undo_log', 'before image', 'after image'], step: 'local' },
    ],
  },
  'tx-global-lock': {
    title: 'Global lock: write isolation in AT mode',
    summary: 'The row is committed and unlocked, but a second transaction must still wait.',
    steps: {
      start: {
        text: '{n1} begins a transfer in AT mode. Soon {n2} will want the same account at {east}.',
      },
      noted: {
        text: '{east} has committed 90 locally. Its [undo log] says that the balance was 100.',
      },
      second: {
        text: '{n2} runs into the [global lock]. If it changed the row now, a rollback of the first transaction would overwrite its change.',
      },
      decision: {
        text: '{n1} logs COMMIT, but its message to {east} is delayed.',
        ask: 'When can {n2} change the account?',
        answer: '{east} keeps the global lock until it learns the outcome, so {n2} keeps retrying.',
        choices: { now: 'Now', after: 'Once COMMIT has arrived' },
      },
      free: {
        text: 'COMMIT arrives. {east} deletes the undo log record and releases the global lock.',
      },
      next: {
        text: 'The retry of {n2} has succeeded. Its own undo log record goes from 90 to 80.',
      },
    },
    remember: [
      'The row lock ends with phase one. The global lock ends with phase two.',
      'The global lock keeps the before image valid.',
      'Transactions on a hot row still run one at a time.',
    ],
    elsewhere: [
      'Seata keeps global locks in the TC, in `lock_table`. Here each bank keeps its own.',
    ],
    topics: [{ name: 'global lock', also: ['write isolation'], step: 'second' }],
  },
  'tx-dirty-write': {
    title: 'Dirty write: an AT rollback finds the row changed',
    summary: 'A local write bypasses the global lock, so the before image is out of date.',
    steps: {
      start: { text: 'The coordinator begins a transfer in AT mode.' },
      noted: {
        text: '{east} commits locally. Its [undo log] has the before image 100 and the after image 90.',
      },
      crash: {
        text: 'The coordinator crashes before it decides, so the transaction will roll back.',
      },
      deposit: {
        text: '{c2} makes a deposit outside of any global transaction, so it never checks the [global lock]. The balance is now 95: a [dirty write].',
      },
      back: {
        text: 'The coordinator restarts, and will roll back both branches.',
        ask: 'Which balance should {east} restore?',
        answer:
          'The before image would erase the deposit. Images record values, and not the operation that would correct them.',
        choices: { '100': '100', '105': '105', nobody: 'It cannot know' },
      },
      dirty: {
        text: '{east} compares the row with its after image: 95 is not 90. It changes nothing, and refuses the rollback.',
      },
      verdict: {
        text: 'Nothing was overwritten, but the branch stays open until an operator resolves it.',
      },
    },
    knobs: {
      rule: { label: 'A rollback', choices: ['restores blindly', 'checks the after image'] },
    },
    outcomes: {
      blind:
        '{east} restores its before image without looking at the row. The balance is 100, and the deposit is gone.',
    },
    remember: [
      'A global lock stops only those who check it.',
      'A rollback first compares the row with the after image.',
      'After a dirty write, an operator must decide.',
    ],
    elsewhere: ['Seata: `@GlobalLock` makes a local transaction check the global lock.'],
    topics: [{ name: 'dirty write', also: ['@GlobalLock'], step: 'deposit' }],
  },
  'tx-dirty-write-destroyed': {
    title: 'Lost update: an AT rollback skips the after-image check',
    summary: 'A bank restores the before image blindly, and erases a deposit.',
    steps: {
      start: {
        text: 'This run breaks a rule on purpose: a rollback may restore a row only if the row still equals its after image.',
      },
      deposit: {
        text: 'The coordinator has crashed. {c2} makes a deposit, and the balance at {east} goes from 90 to 95.',
      },
      undone: {
        text: 'The coordinator restarts and rolls back. {east} restores 100 from its [undo log].',
      },
      verdict: { text: 'The deposit of 5 is gone, and nobody got an error.' },
    },
    knobs: {
      deposit: { label: 'Time of the deposit', unit: 'ms' },
      rule: { label: 'A rollback', choices: ['restores blindly', 'checks the after image'] },
    },
    outcomes: {
      before:
        'The deposit came before the transfer, so the before image includes it. The rollback loses nothing.',
      locked:
        'The deposit meets the [row lock] of the local transaction, and fails. Nothing can be overwritten.',
      after: 'The deposit comes after the rollback, so nothing overwrites it.',
      checked:
        '{east} finds that the row differs from its after image, and refuses the rollback. The deposit survives.',
    },
    remember: [
      'A before image is valid only while nobody else writes the row.',
      'Restoring it blindly loses the other update.',
      'The danger lasts from the local commit to phase two.',
    ],
    elsewhere: ['Seata: `client.undo.dataValidation` is this check, and is on by default.'],
    topics: [{ name: 'lost update', also: ['data validation'], step: 'undone' }],
  },
}
