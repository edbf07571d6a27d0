import {
  type Context,
  type Message,
  type NodeId,
  type Port,
  type Process,
  ProcessPort,
  type RecoveredState,
} from '@lockstep/process'
import { Coordinator } from '../coordinator.ts'
import { labRules } from '../lab-rules.ts'
import type { LogRecord, LogSnapshot } from '../log-record.ts'
import type { TxObserver } from '../observer.ts'
import { RecordedDecisions } from '../recorded-decisions.ts'
import type { Resource } from '../resource.ts'
import type { TxRules } from '../rules.ts'
import { textOf, TxError } from '../tx-error.ts'
import type { TxLabConfig } from './config.ts'
import { contextStore } from './context-store.ts'
import type { Doubtful, Transfer, Transferred } from './messages.ts'
import type { BankSession } from './remote-bank.ts'

/** What a node of this lab needs besides its world. */
export interface TxNodeOptions {
  readonly banks: readonly NodeId[]
  /** How a bank takes part. */
  readonly resource: (port: Port, bank: NodeId) => Resource<BankSession>
  readonly config: TxLabConfig
  readonly rules: TxRules
  /** When a decision counts: once the disk holds it, or at once. */
  readonly whenToCommit: 'synced' | 'now'
}

type NodeContext = Context<Message, LogRecord, LogSnapshot>

/** A program that moves money between banks. The coordinator is the one of this package. */
export class TxNode implements Process<Message, LogRecord, LogSnapshot> {
  readonly leavesPromises = true
  readonly #context: NodeContext
  readonly #options: TxNodeOptions
  readonly #port: ProcessPort
  #opening: Promise<Coordinator<Readonly<Record<NodeId, Resource<BankSession>>>>> | undefined
  #coordinator: Coordinator<Readonly<Record<NodeId, Resource<BankSession>>>> | undefined
  #committed = 0
  #rolledBack = 0

  constructor(context: NodeContext, options: TxNodeOptions) {
    this.#context = context
    this.#options = options
    this.#port = new ProcessPort(context)
  }

  start(saved: RecoveredState<LogRecord, LogSnapshot>): void {
    this.#opening = this.#open(saved)
  }

  receive(from: NodeId, message: Message): void {
    if (this.#port.received(from, message)) return
    if (message.type === 'Transfer') void this.#transfer(from, message as Transfer)
  }

  timeout(timer: string): void {
    this.#port.timedOut(timer)
  }

  synced(position: number): void {
    this.#port.reached(position)
  }

  view(): TxNodeView {
    const { active = [], unfinished = [] } = this.#coordinator?.status ?? {}
    return {
      is: 'node',
      active,
      unfinished: unfinished.map(({ transaction }) => transaction),
      committed: this.#committed,
      rolledBack: this.#rolledBack,
    }
  }

  async #open(
    saved: RecoveredState<LogRecord, LogSnapshot>,
  ): Promise<Coordinator<Readonly<Record<NodeId, Resource<BankSession>>>>> {
    const { banks, resource, config, rules } = this.#options
    this.#coordinator = await Coordinator.open({
      name: this.#context.id,
      resources: Object.fromEntries(banks.map((bank) => [bank, resource(this.#port, bank)])),
      log: new RecordedDecisions(
        contextStore(this.#context, this.#port, saved, this.#options.whenToCommit),
      ),
      clock: this.#port,
      recoverEveryMs: config.recoverEveryMs,
      patienceMs: config.timeoutMs,
      observer: this.#observer(),
      [labRules]: rules,
    })
    return this.#coordinator
  }

  #observer(): TxObserver {
    const context = this.#context
    return {
      decided: (transaction) => context.mark('decided', { transaction }),
      recovered: (transaction, bank, end) => context.mark(recoveries[end], { transaction, bank }),
      damaged: (transaction, bank) => context.mark('found damage', { transaction, bank }),
    }
  }

  async #transfer(from: NodeId, request: Transfer): Promise<void> {
    const answer = await this.#answer(request)
    if (answer.type === 'Transferred') {
      if (answer.isCommitted) this.#committed++
      else this.#rolledBack++
    }
    this.#context.send(from, answer)
  }

  async #answer({ id: re, from, to, account, amount }: Transfer): Promise<Transferred | Doubtful> {
    let transaction = ''
    try {
      const coordinator = await this.#opening
      if (coordinator === undefined) throw new Error('the node has not started')
      await coordinator.run(
        async (global) => {
          transaction = global.id
          await (await global.on(from)).change(account, -amount)
          await (await global.on(to)).change(account, amount)
        },
        { timeoutMs: this.#options.config.timeoutMs },
      )
      return { type: 'Transferred', re, transaction, isCommitted: true, why: '' }
    } catch (error) {
      const why = textOf(error)
      if (error instanceof TxError && error.code === 'outcome-unknown') {
        return { type: 'Doubtful', re, why }
      }
      return { type: 'Transferred', re, transaction, isCommitted: false, why }
    }
  }
}

const recoveries = {
  committed: 'committed a part after a failure',
  'rolled-back': 'rolled back a part after a failure',
} as const

/** How a node stands, for people. */
export interface TxNodeView {
  readonly is: 'node'
  /** The transactions that it works on. */
  readonly active: readonly string[]
  /** Committed transactions in which a bank must still commit. */
  readonly unfinished: readonly string[]
  /** The transactions of this life, by their end. */
  readonly committed: number
  readonly rolledBack: number
}
