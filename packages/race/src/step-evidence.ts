import type { Reply, Statement } from './statement.ts'

/** The Java code that sent a statement. */
export interface RaceSource {
  /** The service's own line, and then its callers. There are none where only a framework has called a proxy. */
  readonly lines: readonly {
    readonly file: string
    readonly line: number
    readonly method: string
  }[]
  /** The method of a MyBatis mapper or a Spring Data repository, such as `updateById`. */
  readonly mapper?: string
  /** The method whose Spring proxy sent it, as for `@Transactional` or `@Cacheable`, such as `OrderService.buy`. */
  readonly proxyOf?: string
}

/** The statement by which a timer found its work. */
interface Poll {
  readonly statement: Statement
  readonly reply: Reply
  /** The number of steps before it. */
  readonly after: number
}

/** The reply to the same read in a serial run, in which its request directly follows the request `after`. */
export interface SerialReply {
  readonly after: number
  readonly reply: Reply
  /** Its request went on to the same writes and the same response, so this reply made no difference. */
  readonly isUnused?: true
}

/** What helps to explain a statement of a finding. No verdict rests on it. */
export interface StepEvidence {
  /** On the decisive steps of a JVM, or without any, on those that conflict. */
  readonly source?: RaceSource
  /** If its actor's later statements overtook it: the number of steps before the first of them. */
  readonly sentAfter?: number
  /** On the step with which a worker gets a message from a queue, or in which a message expires. */
  readonly isDelivery?: true
  /** On the first statement of a job's worker, which is that poll. */
  readonly poll?: Poll
  /** On a read of a table or key that another actor writes. */
  readonly serialReplies?: readonly SerialReply[]
}
