import type { ExperimentWords } from '@lockstep/sim'

const verdict = {
  text: 'Compare this run with the three other kinds. The work is the same, and the page counts messages and waits.',
}

/** The same sales and the same crash for each kind of lock. */
export const kinds: Readonly<Record<string, ExperimentWords>> = {
  'lock-kinds-zookeeper': {
    title: 'Four kinds: ZooKeeper',
    summary: 'The leader crashes while a program has the lock.',
    steps: {
      lock: { text: '{n1} has the [lock]. A majority of the servers has its entry on disk.' },
      crash: {
        text: 'The leader {server} crashes. Nobody gets a lock until the others have elected a new leader.',
      },
      next: {
        text: 'The new leader knew the entry of {n1}, so {n2} came after {n1}. Its [fencing token] is from a later epoch.',
      },
      verdict,
    },
  },
  'lock-kinds-raft': {
    title: 'Four kinds: Raft',
    summary: 'The lock of etcd is a key with a lease. It survives its leader.',
    steps: {
      lock: {
        text: '{n1} has the [lock], because its key is the oldest one. The key ends with a lease, as in etcd.',
      },
      crash: {
        text: 'The leader {server} crashes. The others have the key and its lease in their logs.',
      },
      next: {
        text: '{n1} has deleted its key, and {n2} has the lock. The revision that created its key is its [fencing token].',
      },
      verdict,
    },
  },
  'lock-kinds-redlock': {
    title: 'Four kinds: Redlock',
    summary: 'One of three independent servers crashes, and nobody needs an election.',
    steps: {
      lock: { text: '{n1} has the votes of all three servers of [Redlock].' },
      crash: { text: '{server} crashes. The two other votes are still a majority.' },
      next: {
        text: '{n2} has waited for {n1}. The servers never talk to each other, so safety rests on their clocks.',
      },
      verdict,
    },
  },
  'lock-kinds-replica': {
    title: 'Four kinds: Redis with a replica',
    summary: 'The cheapest kind gives the lock twice.',
    steps: {
      lock: {
        text: '{n1} has the [lock] after one question. The copy for the [replica] is still on its way.',
      },
      crash: { text: '{server} crashes, and a server with the data of the replica takes over.' },
      next: { text: '{n2} gets the lock at once, although {n1} still has it.' },
      verdict,
    },
  },
}
