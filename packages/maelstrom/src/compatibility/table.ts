/**
 * What Maelstrom does, as read in its source at cb7f072, with Jepsen 0.3.7 and Elle 0.2.2. A row without `here`
 * is the same in this package. Each row has a test, and docs/reference/maelstrom.md lists those that differ.
 */
import type { TestSettings } from '../options.ts'
import * as when from './conditions.ts'
import type { CommandFacts, RunFacts } from './facts.ts'
import type { RowName } from './row-name.ts'

/** One behaviour of Maelstrom. */
interface Row {
  /** A clause that can follow 'In Maelstrom,'. */
  readonly maelstrom: string
  /** The difference, as a clause that can follow 'Here,'. Without a condition, a refusal or a departure tells of it. */
  readonly here?: string
  /** Whether a run gets the note. So does one that has recorded a departure under the row's name. */
  readonly inRun?: (run: RunFacts) => boolean
  /** Whether a run on the command line gets the note. */
  readonly inCommand?: (command: CommandFacts) => boolean
}

/** The flags of `maelstrom test`, each with its default as one would type it. `null` is none, and `false` is off. */
const flags = {
  '--workload': 'lin-kv',
  '--bin': null,
  '--nodes': 'n1,n2,n3,n4,n5',
  '--node': null,
  '--nodes-file': null,
  '--node-count': null,
  '--concurrency': '1n',
  '--time-limit': '60',
  '--test-count': '1',
  '--rate': '5',
  '--latency': '0',
  '--latency-dist': 'constant',
  '--nemesis': null,
  '--nemesis-interval': '10',
  '--topology': 'grid',
  '--availability': null,
  '--consistency-models': 'strict-serializable',
  '--key-count': '10',
  '--max-txn-length': '4',
  '--max-writes-per-key': '16',
  '--log-stderr': false,
  '--log-net-send': false,
  '--log-net-recv': false,
  '--leave-db-running': false,
  '--logging-json': false,
  '--username': 'root',
  '--password': 'root',
  '--ssh-private-key': null,
  '--strict-host-key-checking': false,
  '--no-ssh': false,
} as const

/** For each request, the fields of its reply besides `type`, `in_reply_to` and an optional `msg_id`. */
const replies: Readonly<
  Record<TestSettings['workload'], Readonly<Record<string, readonly string[]>>>
> = {
  echo: { echo: ['echo'] },
  'unique-ids': { generate: ['id'] },
  broadcast: { topology: [], broadcast: [], read: ['messages'] },
  'g-set': { add: [], read: ['value'] },
  'g-counter': { add: [], read: ['value'] },
  'pn-counter': { add: [], read: ['value'] },
  'lin-kv': { read: ['value'], write: [], cas: [] },
  'txn-list-append': { txn: ['txn'] },
  'txn-rw-register': { txn: ['txn'] },
  kafka: {
    send: ['offset'],
    poll: ['msgs'],
    commit_offsets: [],
    list_committed_offsets: ['offsets'],
  },
}

const rejected = 'so the request counts as one with an unknown outcome, which can fail the test'

const behaviours: Readonly<Record<RowName, Row>> = {
  // Options
  'node-names': { maelstrom: 'the nodes are n1 to n5, but with `--node-count` they begin at n0' },
  latency: { maelstrom: 'only messages between servers are delayed, by whole milliseconds' },
  topology: { maelstrom: 'a node in a grid has the neighbours below, above, right and left' },
  timeout: { maelstrom: 'a client waits 5 s, but in `lin-kv` ten latencies and at least 1 s' },
  recovery: { maelstrom: 'the final reads begin 10 s after the faults and requests have ended' },
  'partition-times': {
    maelstrom: 'the first partition begins at once, and each phase lasts up to two intervals',
  },
  'partition-shapes': {
    maelstrom:
      'a partition of a third cuts off none of three nodes, and overlapping majorities of more than five nodes are a random graph',
    here: 'the first cuts off one node, and the second are a ring',
  },
  kill: {
    maelstrom: 'the only fault is `partition`',
    here: '`kill` ends a node with SIGKILL and starts it again, and only the services and its own files keep its state',
    inRun: ({ settings }) => settings.nemesis.includes('kill'),
  },
  'rate-zero': {
    maelstrom: 'a test without requests can pass',
    here: 'it is `unknown`, because nothing was checked',
    inRun: ({ settings }) => settings.rate === 0,
  },
  'slow-init': {
    maelstrom: 'a node must answer `init` within 10 s',
    here: 'it has 2 s more for each further node, or the time of `--init-timeout`',
  },
  'lww-kv': {
    maelstrom: 'the two replicas of `lww-kv` never merge, and `cas` creates no key',
    here: 'they converge, and `create_if_not_exists` works',
    inRun: ({ usedServices }) => usedServices.has('lww-kv'),
  },
  'consistency-models': {
    maelstrom: "`--consistency-models` takes all of Elle's models",
    here: 'one without a checker, such as `monotonic-atomic-view`, is refused with the nearest levels',
  },
  limits: {
    maelstrom: 'a test has any size',
    here: 'one with more than 100 nodes, 1,000 clients or 200,000 requests is refused',
  },
  'exit-code': {
    maelstrom: 'the exit code for `unknown` is 2',
    here: 'it is 4, and 2 is for a wrong call',
    inCommand: ({ verdict }) => verdict.is === 'unknown',
  },
  'network-log': {
    maelstrom: '`--log-net-send` and `--log-net-recv` log the messages of all participants',
    here: 'they log what the nodes print and get',
    inCommand: when.hasFlag('--log-net-send', '--log-net-recv'),
  },
  'ignored-flags': {
    maelstrom: '`--leave-db-running` keeps the nodes, and `--logging-json` changes the log',
    here: 'both have no effect, and `--json` prints the result as one document',
    inCommand: when.hasFlag('--leave-db-running', '--logging-json'),
  },
  serve: {
    maelstrom: '`serve` shows the plots and `results.edn` of each test',
    here: 'there are none, and `lockstep play` opens a run that did not pass',
  },

  // Generators
  'echo-requests': { maelstrom: '`echo` sends one of 128 strings' },
  'id-requests': { maelstrom: '`unique-ids` sends only `generate`' },
  'set-requests': { maelstrom: 'half of the requests to a set add 0, 1, 2 and so on' },
  'g-counter-requests': { maelstrom: 'a third of the requests to `g-counter` add 0 to 4' },
  'pn-counter-requests': { maelstrom: 'half of the requests to `pn-counter` add -5 to 4' },
  'lin-kv-requests': {
    maelstrom:
      'each key has two clients for each node, of which one reads, and one sends a write for two compare-and-sets',
  },
  'lin-kv-keys': {
    maelstrom:
      'a key is retired once 20 processes have used it, and an update with an unknown outcome ends a process',
  },
  'lin-kv-clients': {
    maelstrom: '`lin-kv` needs a `--concurrency` of 2n, 4n and so on',
    here: 'any number works, and every client then both reads and writes',
    inRun: ({ settings: { workload, concurrency, nodeCount } }) =>
      workload === 'lin-kv' && concurrency % (2 * nodeCount) !== 0,
  },
  'lin-kv-options': {
    maelstrom: '`lin-kv` ignores `--key-count` and `--max-writes-per-key`',
    here: 'with either of them, all clients share the keys, which retire after that many writes',
    inRun: ({ settings: { workload, keyCount, maxWritesPerKey } }) =>
      workload === 'lin-kv' && (keyCount ?? maxWritesPerKey) !== undefined,
  },
  'txn-requests': { maelstrom: 'a transaction has 1 to 4 steps, of which half are reads' },
  'active-keys': {
    maelstrom:
      'transactions and `kafka` use 10 keys, each twice as often as the next, for 16 writes',
  },
  'kafka-requests': {
    maelstrom:
      'a `kafka` client polls the few keys that it was assigned, commits as a part of each poll, and is replaced now and then',
    here: 'it polls all keys in use, and commits and listings are operations of their own, so the figures for each operation differ',
    inRun: ({ settings }) => settings.workload === 'kafka',
  },
  'busy-clients': {
    maelstrom: 'each request goes to a client that is free',
    here: 'each has its client, which skips it if it is a second late',
  },
  'final-reads': {
    maelstrom: 'each client makes a final read',
    here: 'a node without a client is read too',
    inRun: ({ settings, calls }) =>
      settings.concurrency < settings.nodeCount && calls.some(({ isFinal }) => isFinal),
  },

  // Replies
  'init-reply': { maelstrom: '`init_ok` may have any fields' },
  'error-reply': {
    maelstrom:
      'an error may have any fields, and the codes 1, 10, 11, 12, 14, 20, 21, 22 and 30 mean no effect',
  },
  'null-list': { maelstrom: '`null` is an empty list' },
  'extra-field': {
    maelstrom: `a reply must have no field outside its schema, ${rejected}`,
    here: 'the field is ignored',
  },
  'null-map': {
    maelstrom: `\`null\` is not an empty object, ${rejected}`,
    here: 'it is one',
  },
  'non-integer': {
    maelstrom: `\`1.0\` is not an integer and a \`msg_id\` must be one, ${rejected}`,
    here: 'the reply counts',
  },
  envelope: {
    maelstrom:
      'an empty line fails the test, and so does a message with more than `src`, `dest`, `body` and an integer `id`',
    here: 'both are tolerated',
  },
  'wrong-reply': {
    maelstrom:
      'a test goes on after a malformed reply, an error without a code, a `null` id, or an element of another type',
    here: 'the first such reply ends it',
  },
  'definite-errors': {
    maelstrom: 'every error leaves the outcome unknown in `g-set` and the counters',
    here: 'an addition with a definite error must have no effect',
    inRun: when.hasRefusedAddition,
  },

  // Checkers
  'echo-checker': { maelstrom: '`echo` fails unless every request is echoed' },
  availability: { maelstrom: '`--availability` is the share of all requests that must succeed' },
  'every-type': { maelstrom: 'a test fails if no request of some type succeeds' },
  'kafka-checker': {
    maelstrom:
      "an offset has one message, a client's sends to a log get rising offsets, and every acknowledged message is polled",
  },
  'only-errors': {
    maelstrom: '`lin-kv` fails if no `read` or no `cas` succeeds',
    here: 'errors 20 and 22 count as answers',
    inRun: when.passesWithOnlyErrors,
  },
  'more-types': {
    maelstrom:
      'no writing transaction and no `commit_offsets` or `list_committed_offsets` has to succeed by itself',
    here: 'one of each must',
    inRun: when.says(/^No (writing txn|commit_offsets|list_committed_offsets) request/),
  },
  'failed-final-read': {
    maelstrom: 'a final read that does not succeed is ignored',
    here: 'it fails the test',
    inRun: when.says(/^The final \w+ of /),
  },
  'comparable-ids': {
    maelstrom: 'the checker asks for ids that can be sorted',
    here: 'objects and ids of different types are checked too',
    inRun: when.hasUnsortableIds,
  },
  'set-checker': {
    maelstrom:
      'a value is lost only if the very last read lacks it, and a value that was never sent is ignored',
    here: 'each final read must have it, and no read may have such a value',
    inRun: when.failsDespiteCompleteRead,
  },
  'empty-set': {
    maelstrom: 'a set to which nothing was added is `unknown`',
    here: 'empty reads of it pass',
    inRun: when.passesWithoutAdditions,
  },
  'counter-checker': {
    maelstrom: 'only the final reads of a counter are checked',
    here: 'an earlier read must also be a sum of some additions',
    inRun: when.failsAtEarlyRead,
  },
  'lin-kv-checker': {
    maelstrom: 'errors 20 and 22 say nothing about a key, and a read of `null` fits any value',
    here: 'they must be linearizable too',
    inRun: when.citesErrorOrNull,
  },
  'register-checker': {
    maelstrom:
      '`txn-rw-register` infers only a part of the order of writes, and so misses some anomalies',
    here: 'every order is considered, and a key that was never written must read as `null`',
    inRun: when.violatesIsolation('txn-rw-register', /./),
  },
  'own-writes': {
    maelstrom: '`read-committed` allows a transaction to miss or foresee its own appends',
    here: 'it does not',
    inRun: when.violatesIsolation(
      'txn-list-append',
      /^Violates read-committed: (internal|future-read)/,
    ),
  },
  'kafka-polls': {
    maelstrom:
      "a message may be polled from any node, a poll is compared only with its client's last one, and listed offsets are not checked",
    here: "every node's final polls need each message, a poll must begin at its offset, and no listed offset may be past a message that nobody committed",
    inRun: when.says(
      /^Log .*(no final poll of|from offset \d+ (went back|skipped)|as the committed offset)/,
    ),
  },
  overload: {
    maelstrom: "the machine's load does not change a verdict",
    here: 'a missing reply or value on an overloaded machine is `unknown`, and so is a pass during which the runner stalled for a second',
    inRun: ({ verdict }) => verdict.is === 'unknown' && verdict.by === 'overload',
  },
}

/** Maelstrom's flags, reply schemas, generators and checkers. */
export const maelstromTable: {
  readonly flags: Readonly<Record<string, string | false | null>>
  readonly replies: typeof replies
  readonly behaviours: Readonly<Record<RowName, Row>>
} = { flags, replies, behaviours }
