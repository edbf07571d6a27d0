import type { AreaWords } from '@lockstep/sim'

/** Locks in several Redis servers, and the times that they rest on. */
export const redlock: AreaWords['experiments'] = {
  'lock-redlock': {
    title: 'Redlock: a majority of independent Redis servers',
    summary: 'A majority grants the lock, so one server may crash.',
    steps: {
      start: {
        text: 'One Redis is a single point of failure. [Redlock] uses several masters that know nothing of each other.',
      },
      lock: {
        text: '{n1} has asked all three. It holds the [lock] once a majority has set the key.',
      },
      crash: {
        text: '{r1} crashes, and loses its key.',
        ask: 'Does {n1} still hold the lock?',
        answer: '{r2} and {r3} still have its key, so nobody else can reach a majority.',
        choices: { yes: 'Yes', no: 'No' },
      },
      sold: { text: '{n1} has sold its seat, and unlocks at all servers.' },
      second: { text: '{n2} gets the lock from {r2} and {r3}.' },
      end: { text: 'Both sales succeeded, although {r1} is still down.' },
    },
    remember: [
      'A lock needs more than half of the masters.',
      'Two majorities always share a server.',
      'Nothing is replicated, so no failover can lose the lock.',
    ],
    elsewhere: ['Redisson: `RedissonRedLock`, now deprecated'],
    topics: [
      {
        name: 'Redlock',
        also: ['red lock', 'majority of Redis servers'],
        step: 'lock',
        isOnMap: true,
      },
    ],
  },
  'lock-redlock-early': {
    title: 'Redlock: a server restarts without its keys',
    summary: 'A server forgets a lock in a crash, and grants it again at once.',
    steps: {
      start: { text: '{n1} cannot reach {r3}. The other two servers are enough for [Redlock].' },
      lock: { text: '{n1} holds the [lock], through {r1} and {r2}.' },
      crash: { text: '{r2} crashes and restarts. Its keys were only in memory.' },
      ask: {
        text: '{n2} asks for the same lock, and reaches all servers.',
        ask: 'How many will grant it?',
        answer: '{r1} refuses. {r3} never had the key, and {r2} has forgotten it.',
      },
      second: { text: '{n2} holds the lock too. {r2} was a part of both majorities.' },
      verdict: { text: 'Turn on the delayed restart: {r2} then waits before it grants anything.' },
    },
    knobs: { rule: { label: 'Delayed restart', choices: ['Off', 'On'] } },
    outcomes: {
      delayed:
        '{r2} grants nothing until its forgotten keys would have expired. {n2} finds no majority, and has to wait.',
    },
    remember: [
      'Majorities only exclude each other if servers remember.',
      'A restart without data breaks that.',
      'Use a sync for each write, or a delayed restart.',
    ],
    elsewhere: ['Redis documentation: crash recovery and fsync in Redlock'],
    topics: [{ name: 'Redlock and restarts' }],
  },
  'lock-redlock-late': {
    title: 'Delayed restart: Redlock waits out the TTL',
    summary: 'A server without its data grants nothing until all old locks have expired.',
    steps: {
      crash: { text: '{r2} crashes, and forgets the key of {n1}.' },
      ask: {
        text: '{n2} asks for the [lock]. {r2} knows that it has lost its data, so it refuses for 400 ms: the longest [TTL].',
      },
      sold: { text: '{n1} finishes its sale undisturbed.' },
      second: { text: 'Only then does {n2} get the lock.' },
    },
    knobs: { rule: { label: 'Delayed restart', choices: ['Off', 'On'] } },
    outcomes: {
      'at-once':
        '{r2} grants the [lock] again at once. {n2} has a majority, while {n1} still holds the lock.',
    },
    remember: [
      'After a restart, a server must sit out the longest TTL.',
      'By then, every lock that it forgot has expired.',
      'If a majority restarts, no lock is available for that long.',
    ],
    elsewhere: ['Redis documentation: delayed restarts'],
    topics: [{ name: 'Delayed restart' }],
  },
  'lock-redlock-clock': {
    title: 'Clock drift: Redlock trusts its clocks',
    summary: 'A clock jumps ahead, and a key expires early.',
    steps: {
      lock: {
        text: '{n1} holds the [lock] for 400 ms, through {r1} and {r2}. It cannot reach {r3}.',
      },
      jump: {
        text: 'The clock of {r2} jumps ahead by {knob.jump} ms. Redis expires keys by its wall clock.',
      },
      second: { text: '{r2} and {r3} grant the lock to {n2}. {n1} knows nothing of it.' },
      verdict: {
        text: 'No rule of [Redlock] was broken, and yet there are two holders.',
        ask: 'Was a seat sold twice?',
        answer: 'The [fencing token] of {n2} is higher, so the database rejected {n1}.',
        choices: { yes: 'Yes', no: 'No' },
      },
    },
    knobs: { jump: { label: 'Jump of the clock', unit: 'ms' } },
    outcomes: {
      small:
        'A jump of {knob.jump} ms is too small to expire the key on {r2}. {n2} finds no majority, and has to wait.',
    },
    remember: [
      'Redlock assumes that clocks drift little against the TTL.',
      'One clock that jumps can give two holders.',
      'Use Redlock together with fencing tokens.',
    ],
    elsewhere: ["Martin Kleppmann, 'How to do distributed locking'"],
    topics: [
      { name: 'Clock drift', also: ['clock jump', 'clock drift against the TTL'], step: 'jump' },
    ],
  },
}
