import {
  type Context,
  type Message,
  type NodeId,
  type Process,
  ProcessPort,
  type RecoveredState,
} from '@lockstep/process'
import { type BackoffOptions, messageOf } from '@lockstep/process/async'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import { Saga } from '../saga/definition.ts'
import { type SagaRules, soundSagaRules } from '../saga/rules.ts'
import type { SagaRecord, UnfinishedSaga } from '../saga/saga-log.ts'
import { retryBackoff } from '../saga/saga-run.ts'
import { Sagas } from '../saga/sagas.ts'
import { TxError } from '../core/tx-error.ts'
import { type BankConnection, connectBank } from './bank-server.ts'
import { defaultRequestTimeoutMs, type TxLabConfig } from './config.ts'
import { contextStore } from './context-store.ts'
import { unknownOutcomeFact } from './english.ts'
import type { Doubtful, FencedRequest, Found, Transfer, Transferred } from './messages.ts'
import type { TransferInput } from './postings.ts'
import { rejectionOf } from './reasons.ts'

export interface SagaNodeOptions {
  readonly config: TxLabConfig
  readonly rules: SagaRules
}

const backoff: BackoffOptions = { ...retryBackoff, longestMs: 1_200 }

/** Options of `Sagas` for a simulated run, whose quiet phase the production backoff of up to a minute would outlast. */
export function shortSagaBackoff(rules: SagaRules = soundSagaRules): WithLabRules<SagaRules> {
  return { [labRules]: { ...rules, backoff } }
}

type NodeContext = Context<Message, SagaRecord, readonly UnfinishedSaga[]>

/** Takes money from one bank and gives it to the other, at the same time. */
function transferBy(port: ProcessPort, config: TxLabConfig): Saga<TransferInput> {
  const { requestTimeoutMs = defaultRequestTimeoutMs, workMs = 0 } = config
  const bank = (id: NodeId): BankConnection => connectBank(port, id, 0, requestTimeoutMs)
  const transfer = Saga.named<TransferInput>('transfer')
    .step('take', {
      run: ({ key, input }) => bank(input.from).step(key).change(input.account, -input.amount),
      undo: ({ key, input }) => bank(input.from).compensate(key),
    })
    .step('give', {
      after: [],
      run: ({ key, input }) =>
        bank(input.to)
          .step(key)
          .change(input.toAccount ?? input.account, input.amount),
      undo: ({ key, input }) => bank(input.to).compensate(key),
    })
  if (workMs === 0) return transfer
  return transfer.step('work', { after: ['take', 'give'], run: () => port.sleep(workMs) })
}

/** An application that transfers money between banks with the library's saga engine. */
export class SagaNode implements Process<Message, SagaRecord, readonly UnfinishedSaga[]> {
  readonly leavesPromises = true
  readonly #context: NodeContext
  readonly #options: SagaNodeOptions
  readonly #port: ProcessPort
  readonly #transfer: Saga<TransferInput>
  #sagas: Sagas | undefined
  #done = 0
  #undone = 0

  constructor(context: NodeContext, options: SagaNodeOptions) {
    this.#context = context
    this.#options = options
    this.#port = new ProcessPort(context)
    this.#transfer = transferBy(this.#port, options.config)
  }

  start(saved: RecoveredState<SagaRecord, readonly UnfinishedSaga[]>): void {
    const context = this.#context
    const recovered = new Set<string>()
    this.#sagas = new Sagas({
      name: context.id,
      sagas: [this.#transfer],
      store: contextStore(context, this.#port, saved),
      clock: this.#port,
      patienceMs: this.#options.config.patienceMs ?? this.#options.config.timeoutMs,
      ...shortSagaBackoff(this.#options.rules),
      observer: {
        undoing: (transaction) => context.mark('decided to undo', { transaction }),
        ended: (transaction, end) => {
          if (end === 'done') this.#done++
          else this.#undone++
          if (recovered.has(transaction)) context.mark(`${end} after a crash`, { transaction })
        },
      },
    })
    for (const { id } of this.#sagas.unfinished) recovered.add(id)
  }

  receive(from: NodeId, message: Message): void {
    if (this.#port.received(from, message)) return
    if (message.type === 'Transfer') void this.#reply(from, message as Transfer)
    // An audit must know whether a saga is half done.
    if (message.type === 'FindPrepared') {
      const { id: re } = message as Extract<FencedRequest, { type: 'FindPrepared' }>
      const branches = this.#sagas?.unfinished.map(({ id }) => id) ?? []
      const found: Found = { type: 'Found', re, branches }
      this.#context.send(from, found)
    }
  }

  timeout(timer: string): void {
    this.#port.timedOut(timer)
  }

  hungUp(peer: NodeId): void {
    this.#port.hungUp(peer)
  }

  synced(position: number): void {
    this.#port.reached(position)
  }

  view(): SagaNodeView {
    const sagas = this.#sagas?.unfinished ?? []
    return {
      is: 'saga node',
      sagas: sagas.map(({ id, results, undoing }) => ({
        id,
        done: Object.keys(results),
        toUndo: undoing?.left ?? null,
      })),
      done: this.#done,
      undone: this.#undone,
    }
  }

  async #reply(from: NodeId, request: Transfer): Promise<void> {
    this.#context.send(from, await this.#handle(request))
  }

  async #handle(request: Transfer): Promise<Transferred | Doubtful> {
    const { id: re, from, to, account, toAccount = account, amount } = request
    const { timeoutMs } = this.#options.config
    try {
      if (this.#sagas === undefined) throw new Error('the node has not started')
      const input = { from, to, account, toAccount, amount }
      const { id } = await this.#sagas.run(this.#transfer, input, { timeoutMs })
      return { type: 'Transferred', re, transaction: id, isCommitted: true, why: '' }
    } catch (error) {
      const why = messageOf(error)
      const isUndone = error instanceof TxError && error.code === 'rolled-back'
      if (!isUndone) return { type: 'Doubtful', re, why, fact: unknownOutcomeFact(error) }
      return {
        type: 'Transferred',
        re,
        transaction: error.transaction,
        isCommitted: false,
        why,
        reason: rejectionOf(error),
      }
    }
  }
}

/** The orchestrator's displayed state. */
export interface SagaNodeView {
  readonly is: 'saga node'
  /** The unfinished sagas in the log. */
  readonly sagas: readonly {
    readonly id: string
    /** The steps that have succeeded. */
    readonly done: readonly string[]
    /** The steps that still need their compensation, once the saga has failed. */
    readonly toUndo: readonly string[] | null
  }[]
  /** This incarnation's sagas, counted by outcome. */
  readonly done: number
  readonly undone: number
}
