import type { Message } from '@lockstep/process'
import { modeOf, type TxLabConfig } from '../config.ts'
import { type Accounts, balanceOf, booking, handleInspection, undoing } from './accounts.ts'
import { type Branch, keyOf, type Result, type SeataRequest, tcId } from './messages.ts'
import { result, retryMs, type Role, type StoredNode } from './stored-node.ts'

/**
 * An open record is AT's undo log, XA's prepared branch, or TCC's reservation. An ended one rejects duplicate
 * requests.
 */
export interface BranchRecord extends Branch {
  readonly status: 'open' | 'committed' | 'rolled-back'
  /** The balance before the branch: AT's before image. */
  readonly before: number
}

/** The RM's durable state. */
export interface Database extends Accounts {
  readonly records: readonly BranchRecord[]
}

/** The RM's displayed state. */
export interface RmView extends Database {
  readonly is: 'rm'
  /** The branches that hold a row lock. */
  readonly locking: readonly Branch[]
  readonly hasAllModes: boolean
}

/** How many times AT requests a global lock before it rolls its local transaction back. */
const lockAttemptsMax = 8

/** Seata's resource manager with its database: one bank. */
export class ResourceManager implements Role {
  readonly #node: StoredNode<Database>
  readonly #config: TxLabConfig
  readonly #running = new Set<string>()
  /** The local transactions that have changed their row and not ended. */
  readonly #updating = new Set<Branch>()

  constructor(node: StoredNode<Database>, config: TxLabConfig) {
    this.#node = node
    this.#config = config
  }

  view(): RmView {
    return {
      is: 'rm',
      ...this.#node.state,
      locking: this.#locking(),
      hasAllModes: this.#config.mode === 'all',
    }
  }

  async handle(message: Message): Promise<Message | undefined> {
    const request = message as SeataRequest
    if (request.type === 'BusinessCall') return this.#call(request.branch)
    if (request.type === 'BranchCommit') return this.#commit(request.branch)
    if (request.type === 'BranchRollback') return this.#rollBack(request.branch)
    const prepared = this.#open().map(keyOf)
    const open = { prepared, reserved: this.#reserved() }
    return handleInspection(message, this.#node.state, modeOf('n1', this.#config.mode), open)
  }

  async #call(branch: Branch): Promise<Message | undefined> {
    const key = keyOf(branch)
    if (this.#running.has(key)) return undefined
    if (this.#record(branch) === undefined) {
      this.#running.add(key)
      const hasSucceeded = await this.#phaseOne(branch)
      this.#updating.delete(branch)
      if (!hasSucceeded) {
        this.#node.context.mark('failed a branch', branch)
        await this.#persist(branch, 'rolled-back', this.#node.state)
      }
      this.#running.delete(key)
    }
    return result(this.#record(branch)?.status === 'rolled-back' ? 'failed' : 'ok', branch.xid)
  }

  /** XA and TCC register first. AT registers between its update and its local commit, for the global lock. */
  async #phaseOne(branch: Branch): Promise<boolean> {
    const { mode, account, amount } = branch
    if ((mode === 'xa' || mode === 'tcc') && (await this.#register(branch)) !== 'ok') return false
    const isCovered = balanceOf(this.#node.state, account) - this.#reserved(account) + amount >= 0
    if (this.#config.closed === this.#node.context.id || this.#isLocked(account) || !isCovered)
      return false
    this.#updating.add(branch)
    if (mode === 'at' && (await this.#register(branch)) !== 'ok') return false
    // A rollback may have overtaken the response of the TC.
    if (this.#record(branch) !== undefined) return false
    const isVisible = mode === 'at' || mode === 'saga'
    await this.#persist(
      branch,
      mode === 'saga' ? 'committed' : 'open',
      isVisible ? booking(this.#node.state, branch) : this.#node.state,
    )
    this.#node.context.mark(`ran ${mode}`, branch)
    return true
  }

  async #register(branch: Branch): Promise<Result['is'] | undefined> {
    for (let attempt = 1; ; attempt++) {
      const is = (await this.#node.call(tcId, { type: 'BranchRegister', branch }))?.is
      if (is !== 'lock-conflict' || attempt === lockAttemptsMax) return is
      await this.#node.port.sleep(retryMs)
    }
  }

  async #commit(branch: Branch): Promise<Message> {
    if (this.#record(branch)?.status === 'open') {
      this.#node.context.mark(`committed ${branch.mode}`, branch)
      await this.#persist(
        branch,
        'committed',
        branch.mode === 'at' ? this.#node.state : booking(this.#node.state, branch),
      )
    }
    return result('ok', branch.xid)
  }

  async #rollBack(branch: Branch): Promise<Message> {
    const { mode, account, amount, xid } = branch
    const record = this.#record(branch)
    if (record === undefined) await this.#persist(branch, 'rolled-back', this.#node.state)
    if (record === undefined || record.status === 'rolled-back') return result('ok', xid)
    // To restore the row, AT needs its lock. A waiter for the global lock may have it, and will give up.
    if (mode === 'at' && this.#isLocked(account)) return result('lock-conflict', xid)
    const balance = balanceOf(this.#node.state, account)
    const restored = { at: record.before, saga: balance - amount, xa: balance, tcc: balance }[mode]
    this.#node.context.mark(`undid ${mode}`, branch)
    await this.#persist(branch, 'rolled-back', undoing(this.#node.state, branch, restored))
    return result('ok', xid)
  }

  /** One local transaction writes the accounts and the record of the branch. */
  #persist(
    branch: Branch,
    status: BranchRecord['status'],
    { balances, booked }: Accounts,
  ): Promise<void> {
    const before = this.#record(branch)?.before ?? balanceOf(this.#node.state, branch.account)
    const others = this.#node.state.records.filter((one) => keyOf(one) !== keyOf(branch))
    return this.#node.save({
      balances,
      booked,
      records: [...others, { ...branch, status, before }],
    })
  }

  #record(branch: Branch): BranchRecord | undefined {
    return this.#node.state.records.find((one) => keyOf(one) === keyOf(branch))
  }

  #open(): readonly BranchRecord[] {
    return this.#node.state.records.filter(({ status }) => status === 'open')
  }

  #locking(): readonly Branch[] {
    const prepared = this.#open().filter(({ mode }) => mode === 'xa')
    return [...new Map([...this.#updating, ...prepared].map((one) => [keyOf(one), one])).values()]
  }

  #isLocked(account: number): boolean {
    return this.#locking().some((one) => one.account === account)
  }

  /** The amount that TCC has frozen in one account, or in all. */
  #reserved(account?: number): number {
    const frozen = this.#open().filter(
      (one) => one.mode === 'tcc' && one.account === (account ?? one.account),
    )
    return frozen.reduce((sum, { amount }) => sum + Math.max(0, -amount), 0)
  }
}
