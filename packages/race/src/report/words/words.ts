import type { RaceFault } from '../../file/settings.ts'
import type {
  QueueFailure,
  RaceCoverage,
  RaceDifference,
  RaceDoubt,
  RaceExcuse,
  RaceFinding,
} from '../../result.ts'
import type { CauseWords, StatementWords } from './evidence.ts'
import type { QueueWords } from './queues.ts'
import type { ServiceWords } from './service.ts'

/** The lessons of the course that a report can link to. */
export const lessonIds = [
  'shop-oversold',
  'shop-unlock-before-commit',
  'lock-pause',
  'lock-wrong-release',
  'tx-confirm-twice',
  'framework-transactional',
] as const

export type LessonId = (typeof lessonIds)[number]

interface StaleReadFacts {
  readonly reader: string
  readonly writer: string
  /** The table or key that was read. */
  readonly name: string
  /** What the reader wrote afterwards. */
  readonly written: string
}

/** Everything that a report says in one language. No text may call a service safe, because no search shows that. */
export interface Words {
  /** The value of HTML's `lang`. */
  readonly tag: string
  /** What stands between two sentences. */
  readonly space: string
  readonly titles: Readonly<
    Record<
      | 'invariant'
      | 'not-serial'
      | 'only-responses'
      | 'failed-request'
      | QueueFailure['type']
      | 'undecided'
      | 'nothing-found'
      | 'not-repeated',
      string
    >
  >
  readonly headings: Readonly<
    Record<'afterwards' | 'cause' | 'steps' | 'doubts' | 'searched' | 'unseen', string>
  >
  readonly leads: {
    readonly nothingFound: (schedules: number) => string
    readonly notRepeated: string
    readonly undecided: string
    readonly stuck: string
    /** Where the schedule comes from, and how it replayed. */
    readonly origin: (finding: RaceFinding, isReplay: boolean) => string
  }
  readonly causes: CauseWords &
    QueueWords & {
      readonly failsSerially: string
      readonly readBeforeWrite: (facts: StaleReadFacts) => string
      readonly readBeforeCommit: (facts: StaleReadFacts) => string
      readonly unlockBeforeCommit: (actor: string, key: string) => string
      readonly expired: (actor: string, keys: string) => string
      readonly paused: (actor: string, ms: number) => string
      readonly deletedLock: (actor: string, holder: string, key: string) => string
      readonly lostReply: (actor: string, step: number) => string
      readonly disconnect: (actor: string, step: number) => string
      readonly crash: (actor: string, written: string | undefined) => string
      readonly retry: (actor: string) => string
      readonly wroteTwice: (actor: string, written: string) => string
    }
  readonly steps: Readonly<Record<'start' | 'crash' | 'restart' | 'retry', string>> & {
    readonly worker: string
    readonly noResponse: string
    readonly closed: string
    readonly disconnected: string
    readonly expire: (keys: string) => string
    readonly pause: (ms: number) => string
    readonly rows: (count: number) => string
    readonly changed: (count: number) => string
    readonly lost: (reply: string | undefined) => string
    readonly waited: (step: number, reply: string) => string
    readonly folded: (count: number) => string
  } & StatementWords &
    QueueWords
  readonly legend: Readonly<Record<'marked' | 'transaction' | 'wait', string>>
  readonly invariantFails: (invariant: string) => string
  readonly differences: Readonly<
    Record<RaceDifference['type'], (difference: RaceDifference) => string>
  >
  /** Names a decisive step by its source line, or else by its statement. */
  readonly decisive: (actor: string, step: number, text: string) => string
  readonly sourceGaps: Readonly<Record<NonNullable<RaceFinding['sourceGap']>, string>>
  readonly noSingleOrder: string
  readonly mayBeRefusal: string
  readonly mayBeLog: string
  readonly failed: {
    readonly response: (request: string, response: string) => string
    readonly error: (step: number, text: string) => string
    /** `tolerance` is what the file would list, as JSON. */
    readonly advice: (tolerance: string) => string
  }
  readonly lessons: Readonly<Record<LessonId, string>>
  /** What each doubt means, and what to do about it. */
  readonly doubts: Readonly<Record<RaceDoubt['code'], (detail: string) => string>>
  /** The doubt `left-plan` in a replay, whose usual cause is a repair. */
  readonly replayLeftPlan: string
  readonly coverage: {
    readonly bounds: (requests: number, coverage: RaceCoverage) => string
    readonly counts: (coverage: RaceCoverage) => string
    readonly stopped: string
    readonly wentOn: string
    readonly refusal: (text: string) => string
    readonly invariant: (invariant: string) => string
    readonly compared: string
    readonly noFaults: string
    readonly applied: (fault: RaceFault, schedules: number) => string
    readonly neverApplied: (fault: RaceFault) => string
    readonly expireMs: (ms: number) => string
    readonly pauseMs: (ms: number) => string
    readonly error: (text: string) => string
    readonly repaired: (schedules: number) => string
    readonly servers: (versions: readonly string[]) => string
    readonly replay: string
  }
  readonly service: ServiceWords
  readonly unseen: {
    readonly always: string
    readonly late: (settleMs: number) => string
    readonly otherPeers: string
    readonly background: (shape: string) => string
    readonly uncompared: (names: readonly string[]) => string
    readonly wrongRefusal: string
    readonly timesAndTtls: string
    readonly beyondInvariant: string
    readonly excused: Readonly<Record<RaceExcuse['reason'], (name: string) => string>>
    readonly timeouts: (pauseMs: number | undefined) => string
  }
}
