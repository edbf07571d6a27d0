/**
 * The transactional outbox of a service.
 *
 * A local transaction or an XA branch stores a message with its rows. In the other modes those rows commit before
 * the decision, and a relay would publish the message at once. So it waits in a TCC branch of its own.
 */
import type { Lifecycle } from '@lockstep/framework/ioc'
import type { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import type { Transactions } from '@lockstep/framework/transactions'
import { Cancellation } from '@lockstep/process'
import {
  type Fences,
  type Outbox,
  type OutgoingMessage,
  type RelayOptions,
  type Resource,
  TccResource,
} from '@lockstep/tx'
import { currentGlobal } from './current-transaction.ts'
import { note } from './transaction-scope.ts'

/** The name of the waiting messages among a service's resources. Decision logs store it. */
export const messagesResource = 'db.mq'

/** The bean by which a service with the option `outbox` sends messages. */
export class Messages {
  readonly #outbox: Outbox<object>
  readonly #sql: SqlSessionTemplate
  readonly #transactions: Transactions<unknown>

  constructor(
    outbox: Outbox<object>,
    sql: SqlSessionTemplate,
    transactions: Transactions<unknown>,
  ) {
    this.#outbox = outbox
    this.#sql = sql
    this.#transactions = transactions
  }

  /**
   * Adds a message to the current transaction, in any mode. It is published only if that transaction commits.
   *
   * @throws {TransactionError} `no-transaction`.
   * @throws {TxError} `invalid-option`.
   */
  send(message: OutgoingMessage): Promise<void> {
    return this.#transactions.run(() => this.#store(message), { propagation: 'mandatory' })
  }

  async #store(message: OutgoingMessage): Promise<void> {
    note('mayHaveWritten')
    const global = currentGlobal()
    if (global === undefined || global.mode === 'xa')
      return await this.#sql.withTransaction((own) =>
        this.#outbox.sendBy((sql) => own.query(sql), message),
      )
    const checked = this.#outbox.checked(message)
    const waiting = (await global.on(messagesResource)) as OutgoingMessage[]
    waiting.push(checked)
  }
}

/**
 * A branch collects its messages, and stores them when it votes. Before that, a try or an AT branch holds a connection,
 * and a pool could fill up with those that wait for a second one.
 */
export function waitingMessages(
  outbox: Outbox<object>,
  fences: Fences<object>,
): Resource<OutgoingMessage[]> {
  const tcc = new TccResource(fences, {
    send: {
      try: (_session, _messages: readonly OutgoingMessage[]) => Promise.resolve(),
      async confirm(session, messages: readonly OutgoingMessage[]) {
        const client = session as { query(sql: string): Promise<unknown> }
        for (const message of messages) await outbox.sendBy((sql) => client.query(sql), message)
      },
      cancel: () => Promise.resolve(),
    },
  })
  return {
    kind: tcc.kind,
    async begin(options) {
      const branch = await tcc.begin(options)
      const session: OutgoingMessage[] = []
      const prepare = async (): Promise<void> => {
        await branch.session.send(session)
        await branch.changes()
      }
      return {
        session,
        changes: () => Promise.resolve(''),
        prepare,
        commit: () => prepare().then(() => branch.commit()),
        rollback: () => branch.rollback(),
      }
    },
    prepared: (prefix) => tcc.prepared(prefix),
    finish: (branch, decision) => tcc.finish(branch, decision),
    endOf: (branch) => tcc.endOf(branch),
  }
}

/** Runs a relay as long as the context. @throws {TxError} `invalid-option`. */
export function relayOf(outbox: Outbox<object>, options: Omit<RelayOptions, 'signal'>): Lifecycle {
  const signal = new Cancellation()
  let running: Promise<void> | undefined
  return {
    async start() {
      // A relay rejects only for its options, which one that is already stopped checks too.
      const stopped = new Cancellation()
      stopped.cancel()
      await outbox.relay({ ...options, signal: stopped })
      running = outbox.relay({ ...options, signal })
    },
    async stop() {
      signal.cancel()
      await running
    },
  }
}
