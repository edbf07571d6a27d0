import type { AreaWords } from '@lockstep/sim'

/** A replica takes over from its Redis. */
export const failover: AreaWords['experiments'] = {
  'lock-failover': {
    title: 'Failover: Sentinel promotes a replica without the lock',
    summary: 'The master crashes before the lock is replicated.',
    steps: {
      start: {
        text: 'The master replicates asynchronously to a [replica], here over a slow link. If the master fails, [Sentinel] promotes the replica.',
      },
      lock: {
        text: '{n1} holds the [lock]. The master has responded at once, and the copy is still in flight.',
      },
      crash: { text: 'The master crashes before the copy has arrived.' },
      over: {
        text: "The run does what Sentinel would: the master's address now serves the replica's data.",
        ask: 'Who holds the lock, as the new master sees it?',
        answer: "The replica's data is older than the lock.",
        choices: { nobody: 'Nobody' },
      },
      second: { text: 'So {n2} gets the lock, while {n1} still holds it.' },
      verdict: {
        text: 'Only the [fencing token] protects the seats. Move the crash, or let the holder wait for the replica.',
      },
    },
    knobs: {
      crash: { label: 'Time of the crash', unit: 'ms' },
      wait: { label: '`WAIT` for the replica', choices: ['Off', 'On'] },
    },
    remember: [
      'Redis replicates asynchronously.',
      'A failover can lose a lock that was granted.',
      'Sentinel gives availability, not mutual exclusion.',
    ],
    elsewhere: ['Redis: Sentinel and Redis Cluster both fail over like this'],
    topics: [
      {
        name: 'Failover',
        also: [
          'a lock lost in a failover',
          'master and replica',
          'master-slave',
          'asynchronous replication',
        ],
        step: 'over',
        isOnMap: true,
      },
      { name: 'Sentinel', also: ['Redis Sentinel'] },
    ],
  },
  'lock-failover-waits': {
    title: 'WAIT: use the lock only once it is replicated',
    summary: 'A lock counts only if the replica has it too.',
    steps: {
      wait: {
        text: 'The master has granted the [lock], but {n1} does not use it yet. `WAIT` returns once the [replica] has it.',
      },
      crash: {
        text: 'The master crashes first. {n1} gets no response, so it never holds the lock.',
      },
      second: { text: 'The new master grants the lock to {n2}, and the replica confirms it.' },
      end: {
        text: '{n2} was the only holder. The price is a round trip to the replica for each lock.',
      },
    },
    knobs: {
      crash: { label: 'Time of the crash', unit: 'ms' },
      wait: { label: '`WAIT` for the replica', choices: ['Off', 'On'] },
    },
    remember: [
      '`WAIT` blocks until enough replicas have the write.',
      'Wait for every replica that can be promoted.',
      'Without a replica, nobody gets a lock.',
    ],
    elsewhere: ['Redis: `WAIT numreplicas timeout`'],
    topics: [{ name: 'Redis WAIT', also: ['synchronous replication'] }],
  },
}
