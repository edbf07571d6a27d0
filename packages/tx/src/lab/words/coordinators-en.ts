/** The words of a coordinator that can be replaced. */
export const glossary = {
  lease: {
    word: 'lease',
    text: 'The right to coordinate for a short time. Its holder must renew it again and again.',
  },
}

/** What the experiments say. */
export const experiments = {
  'tx-four-modes': {
    title: 'Four modes side by side',
    summary: 'The same order runs as XA, AT, TCC and saga. What is locked, and for how long?',
    steps: {
      start: {
        text: 'Four programs get the same order: move 10 from {east} to {west}. {n1} uses XA, {n2} AT, {n3} TCC, and {n4} a saga. Each mode has accounts of its own.',
      },
      first: {
        text: 'XA and AT have [locked|lock] the account in {east}. TCC has reserved 10, and the other 90 are free. The saga has taken the money already.',
      },
      waiting: {
        text: 'All programs stand still for 150 ms. XA keeps its lock. AT has committed, and keeps only a [global lock].',
        ask: 'In which modes could a second transaction take money from the account now?',
        answer:
          'TCC holds back only the 10, and a saga holds back nothing. Both kinds of locks stop other transactions.',
        choices: { all: 'In all four', three: 'AT, TCC and saga', two: 'TCC and saga' },
      },
      decision: {
        text: 'The programs go on, and three of them decide to commit. The saga has nothing left to do.',
      },
      times: {
        text: 'In {east}, XA locked the row for 245 ms. AT locked it for 80 ms, and kept the global lock for 165 ms more. TCC reserved 10 for 245 ms.',
      },
      price: {
        text: 'All four transfers are whole. Shorter locks have a price: only XA hides everything that may still be undone.',
      },
    },
  },
  'tx-raft-failover': {
    title: 'Another coordinator takes over',
    summary:
      'The coordinator dies during a commit. Its log is in Raft, so nobody waits for its return.',
    steps: {
      start: {
        text: 'The programs keep no log on their own disks. {r1}, {r2} and {r3} hold one decision log for both, by Raft.',
      },
      lease: {
        text: '{n1} takes the [lease], and is the [coordinator]. {n2} stands by, and watches the lease.',
      },
      promise: {
        text: '{c1} wants to move 10. Both banks [promise], so {n1} will write its decision to the shared log.',
      },
      crash: {
        text: 'The log has the decision, but no bank has heard it. Now {n1} crashes, and {r1} crashes too.',
        ask: 'What happens to the transfer?',
        answer:
          '{r2} and {r3} are a majority, and they have the decision. The next coordinator reads it there.',
        choices: { commit: 'It commits', rollback: 'It is rolled back', wait: 'It waits for {n1}' },
      },
      takeover: {
        text: 'Nobody has renewed the lease, so {n2} takes it. From now on, the log would refuse every decision of {n1}.',
      },
      whole: { text: '{n2} finds the decision, and tells both banks to commit.' },
      again: { text: '{n1} is still away, and {c2} could move money from the same account.' },
    },
  },
}
