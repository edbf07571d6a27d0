import type { StepEvidence } from './step-evidence.ts'
import type { RaceFault, RaceResponse } from './file/settings.ts'
import type { RacePlan } from './schedule/plan.ts'
import type { Reply, Statement, Store } from './statement.ts'

/** One step of a schedule. `actor` is the index of a request; higher ones are background workers, such as a queue's consumer. */
export type RaceStep = { readonly actor: number } & (
  | ({
      readonly type: 'statement'
      readonly statement: Statement
      readonly reply: Reply
      /** The same number for all statements of one SQL transaction, including its end. */
      readonly transaction: number | undefined
      /** If it waited in the server: the index of the last step before its reply. */
      readonly waitedUntil: number | undefined
      /** After `disconnect`, the server never saw it. After `lost-reply`, the service never saw the reply. After `redeliver`, its message stayed in the queue. */
      readonly fault: 'lost-reply' | 'disconnect' | 'redeliver' | undefined
    } & StepEvidence)
  | { readonly type: 'response'; readonly response: RaceResponse }
  /** `start` is a step only where requests share a process. With `retry`, the client sends its request again. */
  | { readonly type: 'start' | 'crash' | 'restart' | 'retry' }
  | { readonly type: 'expire'; readonly keys: readonly string[] }
  | { readonly type: 'pause'; readonly ms: number }
)

export type StatementStep = Extract<RaceStep, { type: 'statement' }>

/** Something that a schedule left, beside what the serial orders leave. */
export interface RaceDifference {
  /**
   * `count` is a table's number of rows, and `rows` has the columns in which one row differs. A `duplicate` is a
   * generated value that two places share, and a `mismatch` one that they should share. With `ttl`, a key has lost its TTL.
   */
  readonly type: 'count' | 'rows' | 'duplicate' | 'mismatch' | 'key' | 'ttl' | 'response' | 'after'
  /** The table, the key or the request's line. */
  readonly name: string
  /** For a response: the index of its request, if another request has the same line. */
  readonly actor?: number
  /** For a generated value: the other place. Both have their column or field, as in `orders.no`. */
  readonly peer?: string
  /** The row's key, such as `id=1`. */
  readonly row?: string
  readonly found: string
  readonly serial: readonly string[]
  /** The requests of the nearest serial order, if the difference is only from that one. */
  readonly order?: readonly number[]
}

/** Why a table or key was not held to what the serial orders leave. */
export interface RaceExcuse {
  readonly name: string
  /**
   * - `cache`: the key was missing, or held the latest rows.
   * - `expired`: its TTL ended, or could have.
   * - `attempt`: a failed or repeated attempt left it, and it ends by itself.
   * - `heartbeat`: only the idle service writes it, so it was not reset either.
   */
  readonly reason: 'cache' | 'expired' | 'attempt' | 'heartbeat'
}

/** A queue that has lost a listener, or to which a message comes back for ever. */
export interface QueueFailure {
  readonly type: 'stopped-listener' | 'endless-requeue'
  readonly queue: string
}

/** A schedule that ended wrong, or did not end. */
export interface RaceFinding {
  /** With `failed-request`, the data is right, but a request failed as it does in no serial order. */
  readonly type: 'invariant' | 'not-serial' | 'failed-request' | 'stuck' | QueueFailure['type']
  /** With `stopped-listener` and `endless-requeue`. */
  readonly queue?: string
  /** Who failed without an injected fault, and the index of the step with the server's error, if there is one. */
  readonly failed?: { readonly actor: number; readonly step: number | undefined }
  /** Its number in the search, from 1. */
  readonly schedule: number
  readonly plan: RacePlan
  /** People count them from 1. */
  readonly steps: readonly RaceStep[]
  readonly preemptions: number
  readonly fault: RaceFault | undefined
  /** Whether the invariant also fails when the requests come one after the other. */
  readonly failsSerially: boolean
  readonly differences: readonly RaceDifference[]
  readonly replays: number
  readonly replaysFailed: number
  /**
   * Why steps lack their `source`.
   * - `no-jvm`: no process of the service is a JVM on Linux that accepts `jcmd`.
   * - `not-sought`: the schedule is stuck, a queue failed, there is a breakpoint, or no statement conflicts.
   * - `no-dump`: `jcmd` is missing, failed or took too long.
   * - `not-reached`: the replays for the thread dumps did not come to the step.
   * - `no-thread`: no single thread of the service's own code waited for the statement.
   */
  readonly sourceGap?: 'no-jvm' | 'not-sought' | 'no-dump' | 'not-reached' | 'no-thread'
}

/** A reason why finding nothing would decide nothing. `detail` is data, in no language. */
export interface RaceDoubt {
  readonly code: /** The same requests ran differently after a reset. Detail: the request or statement. See `restart` and `keep`. */
    | 'process-state'
    /** Detail: the `host:port` or the Unix socket of a connection past the proxies, which ended the search. See `otherPorts`. */
    | 'unseen-traffic'
    /** Detail: a setup request, and its response, which `refusal` describes. */
    | 'setup-refused'
    /** A given server isolates transactions more strictly than MySQL's default. Detail: its setting. */
    | 'server-isolation'
    /** Detail: why a proxy cut a connection. */
    | 'unreadable-traffic'
    /** Detail: a use of RabbitMQ that the search cannot order, such as `tx.select`, or why its traffic was unreadable. */
    | 'unordered-messages'
    /** A message waits for its TTL, but the file lacks the fault `expire`. Detail: its queue. */
    | 'delayed-message'
    /** A consumer works on several prefetched messages at once, but the schedules gave it one at a time. Detail: the queue. */
    | 'prefetched-message'
    /** A message can expire before its listener gets it, but the file has no invariant. Detail: its queue. */
    | 'expiring-message'
    /** A policy of the running broker has acted on a queue, or may act on a message that stays there. Detail: the queue. */
    | 'broker-policy'
    /** Detail: a request that sent no statement through the proxies. */
    | 'no-statements'
    /** Detail: a request, and its response. */
    | 'never-succeeds'
    /** Detail: a request that changed no data in any serial order, and its response. See `refusal`. */
    | 'no-effect'
    /** Detail: a statement that changed the requests' data outside of every schedule's order. See `settleMs` and `ignore`. */
    | 'unordered-write'
    /** Requests or workers in one process share a connection, so holding one held the other. Detail: the statement. See `replicas`. */
    | 'shared-connection'
    /** Detail: the number of schedules that could not be followed. */
    | 'left-plan'
    /** Detail: a request or a delivery that did not end. See `requestTimeoutMs`. */
    | 'stuck'
    /** Detail: a request that failed because the search held its statement for longer than its driver waits. */
    | 'client-timeout'
    /** The invariant gave NULL or no row. Detail: the invariant. */
    | 'invariant-unknown'
    /** Detail: the number of a schedule that failed, but in too few replays. */
    | 'not-replayed'
    /** The statements of a routine, a trigger or one query ran as one step, which could hide a race. Detail: the step. */
    | 'procedure'
    /** Requests update a value that varies by itself, so a lost update would not show. Detail: the column or key. */
    | 'uncompared'
    /** A key differs from the serial orders', as a count of attempts would too. Detail: the key. See `ignore`. */
    | 'unclear-key'
    /** A row that a job polls differs from the serial orders', as a count of attempts would too. Detail: the table. */
    | 'unclear-outbox'
    /** Only a race gives this response, which may be a refusal or a failure. Detail: the request and the response. See `tolerate`. */
    | 'unclear-response'
    /** A run left work for a job that runs too seldom, or that takes it only after a delay. Detail: the job's query. */
    | 'pending-work'
    /** No run wrote a table that the invariant reads. Detail: those tables. */
    | 'invariant-unreached'
    /** There is one request, and no fault applied. Detail: the request. */
    | 'nothing-to-order'
    /** Detail: the number of schedules known to be left. See `timeLimitMs` and `bound`. */
    | 'time-limit'
  readonly detail: string
  /** With `unseen-traffic`: the kind of server at that address, if it is known to be one of these. */
  readonly store?: Store
  /** With `unseen-traffic`: where the address stands. `place` is `env`, `start` or a file, whose key `variable` overrides. */
  readonly settings?: readonly {
    readonly key: string
    readonly place: string
    readonly variable?: string
  }[]
  /** For a request that did not work: its last statement that a server refused. */
  readonly failed?: { readonly statement: string; readonly error: string }
  /** Without such a statement: the exception that the service printed meanwhile, or else its last lines. */
  readonly output?: readonly string[]
}

/** The bounds and the counts of a search. */
export interface RaceCoverage {
  readonly replicas: number
  readonly bound: number
  readonly schedules: number
  readonly serialRuns: number
  /** For each fault of the file, the schedules in which it applied. */
  readonly faults: Readonly<Partial<Record<RaceFault, number>>>
  readonly expireMs: number
  readonly pauseMs: number
  readonly settleMs: number
  /** The schedules that ended wrong, until background work or a restart repaired the data. */
  readonly repaired: number
  /** The distinct errors of servers, such as deadlocks, after which a request failed in a schedule without a fault. */
  readonly errors: readonly string[]
  /** The refusals and tolerated failures that only a race gives, each with its request. */
  readonly refusals?: readonly string[]
  /** The tables and keys that were allowed to differ. */
  readonly excused?: readonly RaceExcuse[]
  /** The shapes of pollers' and watchdogs' statements, and of occasional reads of data that no request writes. They pass in no fixed order. */
  readonly background: readonly string[]
  /** Without an invariant: the columns and keys that vary by themselves, and were not compared. */
  readonly uncompared: readonly string[]
  /** Whether this system shows the connections that go past the proxies. */
  readonly seesOtherPeers: boolean
  /** Those of the file's `otherPorts` that the service was seen to use. */
  readonly otherPorts?: readonly number[]
  /** Whether the file names a running RabbitMQ, whose policies the search cannot see. */
  readonly hasRunningBroker?: boolean
  /** The queues of RabbitMQ in which a message stayed, because they have no listener. */
  readonly unconsumedQueues?: readonly string[]
  /** The server's settings that differ from MySQL's default isolation, such as `innodb_snapshot_isolation=ON`. */
  readonly isolation?: readonly string[]
  readonly servers: readonly string[]
  readonly searchMs: number
}

/** The outcome of a search or a replay. */
export interface RaceResult {
  readonly verdict: 'nothing-found' | 'violated' | 'undecided'
  readonly isReplay: boolean
  /** Such as `POST /buy/1`. */
  readonly requests: readonly string[]
  readonly invariant: string | undefined
  /** Whether the file describes its refusals. */
  readonly hasRefusal?: boolean
  /** The violation. With `undecided`, a schedule that was stuck, was unclear or did not replay. */
  readonly finding: RaceFinding | undefined
  readonly doubts: readonly RaceDoubt[]
  readonly coverage: RaceCoverage
}
