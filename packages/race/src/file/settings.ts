/** The faults that a search can inject. */
export const raceFaults = [
  'expire',
  'pause',
  'lost-reply',
  'disconnect',
  'crash',
  'retry',
  'redeliver',
] as const

/** A fault that a search can inject. */
export type RaceFault = (typeof raceFaults)[number]

/** Enough for four requests, and a worker for each. */
export const replicasMax = 8

/** The errors of MySQL that a race file can accept. */
export const tolerableErrors = ['deadlock', 'duplicate-key'] as const

/** A failure of a request that is no finding: an error of MySQL, or a status from 400 to 599 that has another cause. */
export type RaceTolerance = (typeof tolerableErrors)[number] | number

/** An HTTP request. Its path, headers and body may hold templates. */
export interface RequestSettings {
  readonly method: string
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  /** A string is sent as it is, and any other value as JSON. */
  readonly body: unknown
  /** The name under which templates find a setup request's response. */
  readonly name: string | undefined
  /** Sent beforehand to the same replica, such as a login. Their cookies are kept. */
  readonly setup: readonly RequestSettings[]
}

/** A response's status is 0 if none arrived. */
export interface RaceResponse {
  readonly status: number
  readonly body: string
  /** Where a redirect leads, without the replica's own address. */
  readonly location?: string
}

/** A checked race file, with its defaults. */
export interface Settings {
  readonly directory: string
  readonly build: string | undefined
  readonly start: string
  readonly env: Readonly<Record<string, string>>
  /** The paths of SQL files. */
  readonly schema: readonly string[]
  /** The Redis commands that make the initial keys. */
  readonly keys: readonly (readonly string[])[]
  /** The URLs of running servers. */
  readonly mysql: string | undefined
  readonly redis: string | undefined
  /** The URL of a running broker, or whether to start one. */
  readonly rabbitmq: string | boolean
  /** A harmless request that succeeds once the service is up, and makes a lazy pool connect. */
  readonly ready: RequestSettings | undefined
  readonly setup: readonly RequestSettings[]
  /** One to four. Request `i` goes to replica `i % replicas`. */
  readonly requests: readonly RequestSettings[]
  /** Sent after each schedule. The invariant has their bodies as `:after`, `:after2` and so on. */
  readonly after: readonly RequestSettings[]
  /** `1 <= replicas <= replicasMax` */
  readonly replicas: number
  /** A search may add replicas for workers, unless the file gives their number. */
  readonly replicasMax: number
  readonly invariant: string | undefined
  /** Recognizes the service's refusals, beside the statuses 400 to 499. */
  readonly refusal: ((response: RaceResponse) => boolean) | undefined
  readonly tolerate: readonly RaceTolerance[]
  /** Whether the body of a setup request's response has the form of the service's refusals. */
  readonly isSetupRefusal: (body: string) => boolean
  readonly faults: readonly RaceFault[]
  /** Whether a table or key is never reset, and so never compared. */
  readonly keep: (name: string) => boolean
  /** Whether a table, `table.column` or key is left out of comparisons. */
  readonly ignore: (name: string) => boolean
  /** The ports of other servers that the service may use without making the verdict undecided. */
  readonly otherPorts: readonly number[]
  /** Whether the replicas restart before each schedule. False by default. */
  readonly restart: boolean
  /** The most preemptions and faults of a schedule, together. 2 by default. */
  readonly bound: number
  /** For the start, the serial runs and the schedules. 300,000 by default. */
  readonly timeLimitMs: number
  /** 600,000 by default. */
  readonly buildTimeoutMs: number
  /** 120,000 by default. */
  readonly startTimeoutMs: number
  /** How long a request may make no progress. 15,000 by default. */
  readonly requestTimeoutMs: number
  /** How long the idle service is watched for pollers, and for work after a response. 2,000 by default. */
  readonly settleMs: number
  /** The longest TTL that `expire` ends. 60,000 by default. */
  readonly expireMs: number
  /** Without it, a pause lasts three seconds, and also ends the keys that `expire` would. */
  readonly pauseMs: number | undefined
}
