/** Locks in ZooKeeper: queues whose entries end with the session of their owner. */
export const sessions = {
  'lock-zookeeper': {
    title: 'Each one watches the one before',
    summary: 'ZooKeeper keeps a queue, and a release wakes one program.',
    steps: {
      start: {
        text: 'Here three servers of ZooKeeper keep the [lock]. Each program that wants it adds an entry at the end of a queue.',
      },
      first: { text: 'The entry of {n1} is the first one. So {n1} has the lock.' },
      second: {
        text: '{n2} is second. It asks ZooKeeper for a [watch] of the entry of {n1}, and waits.',
      },
      third: { text: '{n3} is third. It watches only the entry of {n2}.' },
      call: {
        text: '{n1} has sold its seat and removes its entry.',
        ask: 'How many programs does ZooKeeper call?',
        answer:
          'Only {n2} watched this entry. If all watched the first entry, each release would wake them all. That is called a herd.',
      },
      next: {
        text: 'The entry of {n2} is now the first one. {n3} has heard nothing, and needs to do nothing.',
      },
      end: { text: 'Three clients have three different seats.' },
    },
  },
  'lock-herd': {
    title: 'A release wakes the herd',
    summary: 'All programs watch the holder, and all but one wake up for nothing.',
    steps: {
      queue: {
        text: '{n2} and {n3} wait. A rule is broken here: both have a [watch] of the entry of {n1}.',
      },
      call: {
        text: '{n1} has sold its seat and removes its entry.',
        ask: 'How many programs does ZooKeeper call?',
        answer: 'ZooKeeper calls both, although only {n2} can get the [lock].',
      },
      woken: { text: '{n3} wakes up for nothing. It must read the queue and ask for a new watch.' },
      verdict: {
        text: 'With a thousand programs, each release would cause a thousand calls and a thousand reads.',
      },
    },
  },
  'lock-session': {
    title: 'A session ends',
    summary: 'ZooKeeper does not hear from the holder of a lock, and the next one gets it.',
    steps: {
      lock: {
        text: '{n1} has the [lock], and sells a seat. Its entry in ZooKeeper belongs to its [session].',
      },
      silence: {
        text: '{n2} waits. The network between {n1} and ZooKeeper breaks soon. {n1} still reaches the database.',
        ask: 'Which program learns first that the lock of {n1} is over?',
        answer:
          '{n1} counts the time since its last question that was answered. It stops a little before ZooKeeper does.',
      },
      lost: { text: '{n1} knows by its own clock that its lock is lost.' },
      next: {
        text: 'ZooKeeper has ended the session and removed the entry of {n1}. {n2} has the lock.',
      },
      refused: {
        text: '{n1} did not stop its sale, and writes now. The database knows the higher [fencing token] of {n2}, and refuses.',
      },
      end: { text: 'No seat was sold twice.' },
    },
  },
}
