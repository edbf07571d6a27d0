import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/states.ts`. */
export const states: LessonWords = {
  'pattern-command': {
    title: 'Command: undo is a command too',
    summary: 'An editor takes back two changes with one undo.',
    steps: {
      problem: {
        text: 'An editor must be able to undo every change. After a plain function call, the program no longer knows what changed.',
      },
      execute: {
        text: 'Here a change is a value: add 5, then add 7. For each one, apply also returns the opposite change, -5 and -7.',
      },
      undo: {
        text: 'The editor made both changes as one step. So one undo takes both back.',
        ask: 'Which change does undo take back first?',
        answer: 'The last one. The number goes from 22 to 15, and then to 10.',
        choices: { five: 'Add 5', seven: 'Add 7' },
      },
      replay: {
        text: 'The log has all changes in order, also those of undo and redo. The log alone gives the same number, 22.',
      },
      cost: {
        text: 'Changes that are values can also be saved and sent to other machines. If nothing is ever undone or replayed, call the function.',
      },
    },
    remember: [
      'A command turns a request into an object.',
      'It can be queued, logged, replayed and undone.',
      'The invoker does not know the receiver.',
    ],
    elsewhere: ['JDK: `Runnable`, `Callable`, `Executor.execute`'],
    topics: [
      { name: 'Command', also: ['command pattern', 'Runnable', 'undo and redo'], isOnMap: true },
    ],
  },
  'pattern-state': {
    title: 'State: the life cycle of an order',
    summary: 'An order cannot be delivered before it is shipped.',
    steps: {
      problem: {
        text: 'An order is created, paid, shipped and delivered. With a boolean for each of these, an order could be shipped and not paid.',
      },
      guarded: {
        text: 'The shop sends pay, but the money has not arrived. The guard says no, and the order stays in its state.',
      },
      paid: {
        text: 'Now the money is there. The order leaves the old state, runs the action and enters the new state, always in this order.',
      },
      refused: {
        text: 'The shop sends deliver, but the order is not shipped. The table has no such transition, so the order refuses.',
      },
      cost: {
        text: 'One table shows everything that can happen to an order. For two states, a boolean is enough.',
      },
    },
    remember: [
      'The current state decides what an event does.',
      'An event without a transition is refused.',
      'A state changes by events, while a strategy is chosen from outside.',
    ],
    elsewhere: ['Spring Statemachine: `StateMachine`, `Guard`, `Action`'],
    topics: [{ name: 'State', also: ['state pattern', 'order state machine'], isOnMap: true }],
  },
  'pattern-memento': {
    title: 'Memento: a snapshot that only its owner can read',
    summary: 'A caretaker keeps the state of an account and cannot read it.',
    steps: {
      problem: {
        text: 'A caretaker wants to bring an account back to an earlier state. But it must not see or change the data of the account.',
      },
      snapshot: {
        text: 'First the account gave the caretaker a snapshot. For the caretaker, this is an empty object.',
      },
      savepoint: {
        text: 'A savepoint marks a state on the way. The account goes back to it, so the fee is gone and the earlier change stays.',
      },
      restore: {
        text: 'The account takes its snapshot back. So it has 10 again, as at the beginning.',
      },
      cost: {
        text: 'Another account refuses this snapshot, so the data stays private. But no snapshot brings back a closed file or connection.',
      },
    },
    remember: [
      'The originator creates a snapshot of its own state.',
      'The caretaker keeps it, and cannot read it.',
      'Only the originator can restore it.',
    ],
    elsewhere: ['JDBC: `Savepoint`', 'Spring Web Flow: `StateManageableMessageContext`'],
    topics: [{ name: 'Memento', also: ['memento pattern', 'snapshot pattern'] }],
  },
}
