import type { AreaWords } from '@lockstep/sim'

/** What the lab says to people in English. */
export const en: AreaWords = {
  experiments: {
    'zk-stale-read': {
      title: 'An old price, and how to get the new one',
      summary: 'Every server answers from its own memory. A slow server answers with old data.',
      steps: {
        reads: {
          text: 'c1 created the [node|znode] /price with the data 10. c2 reads it from {n2}, which answers from its own memory.',
        },
        slow: { text: 'From now on, {n2} hears from the leader 180 ms too late.' },
        writes: {
          text: 'c1 sets the price to 20. Two of three servers have the change, so it is saved.',
        },
        stale: {
          text: 'c2 asks {n2} for the price again. {n2} does not know the change yet.',
          ask: 'Which price does c2 get?',
          answer: '{n2} asks nobody. It answers with what it has.',
        },
        old: { text: 'c2 gets 10. The answer is old, but it was right a moment ago.' },
        synced: {
          text: 'c2 calls sync. {n2} asks the leader, and answers once it has everything that the leader knows of.',
        },
        fresh: {
          text: 'Now c2 reads 20. Most reads need no sync. Use it when somebody told you of a change.',
        },
      },
    },
    'zk-sync-hole': {
      title: 'An old price, even after sync',
      summary:
        'A sync asks only the leader. What if that leader was deposed, and does not know it?',
      steps: {
        reads: {
          text: 'The [node|znode] /price has the data 10. c3 reads it from {n3}, which is the leader.',
        },
        cut: {
          text: 'The network cuts {n3} off from the other servers. The clock of {n3} is slow, so {n3} notices this late.',
        },
        new: { text: 'The other two servers elect {leader}. {n3} still believes that it leads.' },
        writes: {
          text: 'c1 sets the price to 20. Two of three servers have the change, so it is saved.',
        },
        syncs: {
          text: 'c3 wants the newest price. It calls sync at {n3}, and then reads.',
          ask: 'Which price does c3 get?',
          answer:
            'A leader answers a sync alone. It does not check that a majority still follows it.',
        },
        old: {
          text: 'c3 gets 10, although 20 was saved before. ZooKeeper has this hole too (ZOOKEEPER-1675).',
        },
        latest: {
          text: 'c3 has asked again, with latest. This read needs a majority, as a write does. So c3 had to wait, and gets 20.',
        },
      },
    },
    'zk-session-moves': {
      title: 'A server dies, and a session lives',
      summary: 'A node disappears with the session of its client. When does a session end?',
      steps: {
        creates: {
          text: 'c1 creates the [ephemeral] node /worker. It says that c1 is alive. c1 uses {n1}.',
        },
        crash: {
          text: '{n1} crashes.',
          ask: 'Can the [session] of c1 go on?',
          choices: { yes: 'Yes', no: 'No' },
          answer: 'All servers know the session. So c1 can continue it at another server.',
        },
        moves: { text: '{n1} does not answer any more. c1 brings its session to another server.' },
        alive: { text: 'c2 looks for /worker, and the node is still there.' },
        away: {
          text: 'The network cuts c1 off. No server hears of c1, and after 1.5 seconds the leader ends the session.',
        },
        gone: {
          text: 'c2 looks again. The node has disappeared with the session, so c2 knows that c1 is gone.',
        },
        hears: {
          text: 'c1 comes back and hears that its session is over. It must not believe that it still has its node.',
        },
      },
    },
    'zk-watch-order': {
      title: 'The new data came before the event',
      summary:
        'A client trusts its memory until it hears of a change. So the event must come first.',
      steps: {
        creates: { text: 'c1 creates the [node|znode] /colour with the data red.' },
        watches: {
          text: 'c2 reads red and sets a [watch]. Now c2 may remember red until it hears of a change.',
        },
        changes: {
          text: 'c1 changes the data to blue.',
          ask: 'What must c2 get first?',
          choices: { event: 'the event', data: 'the new data' },
          answer: 'After the event, c2 no longer trusts what it remembers.',
        },
        sees: {
          text: 'This run breaks the rule: c2 sees blue, and no event came. Other parts of c2 still work with red.',
        },
      },
    },
  },
  glossary: {
    znode: {
      word: 'node',
      text: 'A place in the tree of ZooKeeper. It has data, and can have children.',
    },
    ephemeral: {
      word: 'ephemeral',
      text: 'An ephemeral node disappears with the session of the client that created it.',
    },
    session: {
      word: 'session',
      text: 'What the servers know of a client. A session ends when no server hears of the client for some time.',
    },
    watch: { word: 'watch', text: 'A request to hear of the next change of a node.' },
  },
}
