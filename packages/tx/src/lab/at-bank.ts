import {
  type Context,
  type Message,
  type Milliseconds,
  type NodeId,
  type Process,
  type RecoveredState,
  unreachable,
} from '@lockstep/process'
import type { RowChange } from '../at/row-change.ts'
import type { AtRules } from '../at/rules.ts'
import { undoChanges } from '../at/undo.ts'
import type { BranchEnd } from '../core/resource.ts'
import type { BankView } from './bank.ts'
import { english, reasonOf } from './english.ts'
import type { BankReply, BankRequest, BranchRequest, Change, Deposit } from './messages.ts'
import { amountOf, NotedBook, type NotedEntry } from './at-ledger.ts'
import type { OtherModes } from './shared-accounts.ts'
import { Xids } from './xids.ts'

/** The decisions of a bank that undoes its changes. */
export interface NotingRules extends AtRules {
  /** Whether a transaction may change an account that another one has changed and may still undo. */
  mayOverwrite(): boolean
  /** Whether a transaction of another mode may do so. */
  mayOtherModesOverwrite(): boolean
}

/**
 * A bank that commits its part of a transaction at once, and undoes it after a rollback. It undoes by
 * the code of this package.
 */
export class NotingBank implements Process<Message, NotedEntry> {
  readonly leavesPromises = true
  readonly #context: Context<Message, NotedEntry>
  readonly #idleMs: Milliseconds
  readonly #rules: NotingRules
  /** The local transactions that have not committed. Nobody else may change their accounts. */
  readonly #open = new Map<string, readonly RowChange[]>()
  /** The parts that cannot be undone, because somebody else has changed their accounts. */
  readonly #disputed = new Set<string>()
  readonly #others: OtherModes
  readonly #xids: Xids
  #book: NotedBook

  constructor(
    context: Context<Message, NotedEntry>,
    idleMs: Milliseconds,
    rules: NotingRules,
    others: OtherModes,
  ) {
    this.#others = others
    this.#context = context
    this.#idleMs = idleMs
    this.#rules = rules
    this.#xids = new Xids(context.incarnation)
    this.#book = new NotedBook(context, [], others)
  }

  start({ entries }: RecoveredState<NotedEntry, unknown>): void {
    this.#book = new NotedBook(this.#context, entries, this.#others)
    this.#xids.recover(entries)
  }

  receive(from: NodeId, message: Message): void {
    void this.#reply(from, message as BankRequest)
  }

  timeout(branch: string): void {
    this.#open.delete(branch)
    if (this.#others.exist && this.#disputed.has(branch)) this.#resolve(branch)
  }

  view(): BankView {
    return {
      is: 'bank',
      accounts: Array.from(this.#book.balances, ([account, balance]) => ({
        balance: Number(balance),
        pending: amountOf([...this.#open.values()].flat().filter(({ key }) => key === account)),
        lockedBy: this.#changing(account)[0] ?? this.#noting(account)[0] ?? null,
      })),
      undoLog: [...this.#book.notes].flatMap(([branch, changes]) =>
        changes.map((change) => ({ ...change, branch, isDirty: this.#disputed.has(branch) })),
      ),
      promised: [...this.#book.notes.keys()],
      bookings: this.#book.bookings.length,
    }
  }

  /** Whether this mode keeps the others from changing an account. */
  locks(account: number): boolean {
    const globalLocks = this.#rules.mayOtherModesOverwrite() ? [] : this.#noting(`${account}`)
    return this.#changing(`${account}`).length + globalLocks.length > 0
  }

  async #reply(from: NodeId, request: BankRequest): Promise<void> {
    const { id: re } = request
    const answer = await this.#answer(request).catch(
      (error: unknown): BankReply => ({ type: 'Refused', re, ...reasonOf(error) }),
    )
    this.#context.sendOnceSynced(from, answer)
  }

  async #answer(request: BankRequest): Promise<BankReply> {
    const { id: re } = request
    switch (request.type) {
      case 'Change':
        return this.#change(request)
      case 'Deposit':
        return this.#deposit(request)
      case 'Prepare':
      case 'CommitAlone':
        return this.#commit(request)
      case 'Commit':
        if (this.#book.endOf(request.branch) === 'open') {
          this.#book.write({ type: 'kept', branch: request.branch })
          this.#context.mark('committed', { branch: request.branch })
        }
        return { type: 'Ended', re, end: this.#endOf(request.branch) }
      case 'Rollback':
        await this.#undo(request.branch)
        return { type: 'Ended', re, end: this.#endOf(request.branch) }
      case 'EndOf':
        return this.#xids.status(request, (branch) => this.#endOf(branch))
      case 'FindPrepared': {
        const branches = [...this.#book.notes.keys()]
        return {
          type: 'Found',
          re,
          branches: branches.filter((one) => one.startsWith(request.prefix)),
        }
      }
      case 'Read': {
        const balance = Number(this.#book.imageOf(`${request.account}`))
        return this.#book.statements.answer(request, balance)
      }
      case 'Count':
        return this.#count(re)
      default:
        return unreachable(request)
    }
  }

  /** Carries out a statement of a local transaction. */
  #change({ id: re, branch, statement, account, amount }: Change): BankReply {
    const changes = this.#open.get(branch) ?? []
    if (changes.length !== statement - 1 || this.#book.endOf(branch) !== undefined)
      return { type: 'Refused', re, ...english.stated({ say: 'why-rolled-back' }) }
    const key = `${account}`
    const holders = [
      ...this.#changing(key),
      ...(this.#rules.mayOverwrite() ? [] : this.#noting(key)),
    ]
    if (holders.some((holder) => holder !== branch) || this.#others.lock(account))
      return lockConflict(re, account)
    const before = changes.findLast((one) => one.key === key)?.after ?? this.#book.imageOf(key)
    const after = `${Number(before) + amount}`
    if (Number(after) < 0)
      return { type: 'Refused', re, ...english.stated({ say: 'why-no-money', n: account }) }
    this.#open.set(branch, [...changes, { table: 'account', key, before, after }])
    this.#context.setTimer(branch, this.#idleMs)
    if (statement === 1) this.#xids.assign(branch)
    return { type: 'Changed', re, xid: this.#xids.of(branch) }
  }

  /** A program that knows nothing of transactions waits only for those that have not committed here. */
  #deposit({ id: re, account, amount }: Deposit): BankReply {
    const key = `${account}`
    if (this.#isRowLocked(key)) return lockConflict(re, account)
    this.#book.write({ type: 'deposited', account: key, amount })
    this.#context.mark('deposited', { account, amount })
    return { type: 'Changed', re }
  }

  #commit({ id: re, type, branch, xid }: BranchRequest): BankReply {
    const changes = this.#open.get(branch)
    if (changes === undefined || !this.#xids.isCurrent(branch, xid))
      return { type: 'Refused', re, ...english.stated({ say: 'why-rolled-back' }) }
    this.#open.delete(branch)
    const isFinal = type === 'CommitAlone'
    this.#book.write({
      type: 'changed',
      branch,
      changes,
      isFinal,
      xid: this.#xids.of(branch).number,
    })
    this.#context.mark(isFinal ? 'committed' : 'committed for now', { branch })
    return { type: isFinal ? 'Committed' : 'Promised', re }
  }

  async #undo(branch: string): Promise<void> {
    this.#open.delete(branch)
    const end = this.#book.endOf(branch)
    if (end === 'committed' || end === 'rolled-back') return
    const notes = this.#book.notes.get(branch) ?? []
    const locked = notes.find(({ key }) => this.#isRowLocked(key))
    if (locked !== undefined) throw english.error({ say: 'why-locked', n: locked.key })
    const undo = this.#book.undo(branch)
    try {
      await undoChanges(undo, this.#rules)
    } catch (error) {
      if (this.#others.exist && !this.#disputed.has(branch))
        this.#context.setTimer(branch, this.#idleMs)
      this.#disputed.add(branch)
      this.#context.mark('found a dirty write', { branch })
      throw error
    }
    this.#book.write({ type: 'undone', branch, balances: [...undo.balances] })
    this.#context.mark(end === 'open' ? 'undone' : 'rolled back', { branch })
  }

  /**
   * What an operator does after a dirty write from outside: takes the branch's amounts back, and frees its global locks.
   * Until then they also hold up a Confirm or a compensation of another mode.
   */
  #resolve(branch: string): void {
    const { notes, deposits, balances } = this.#book
    const changes = notes.get(branch) ?? []
    if (!changes.some(({ key }) => deposits.has(key))) return
    const corrected = changes.map(({ key }) => {
      const amount = amountOf(changes.filter((one) => one.key === key))
      return [key, `${Number(balances.get(key)) - amount}`] as const
    })
    this.#book.write({ type: 'undone', branch, balances: corrected })
    this.#context.mark('undone', { branch })
  }

  /** How a branch ended. A branch that the bank does not know was rolled back. */
  #endOf(branch: string): BranchEnd {
    return this.#book.endOf(branch) ?? (this.#open.has(branch) ? 'open' : 'rolled-back')
  }

  #isRowLocked(account: string): boolean {
    return this.#changing(account).length > 0 || this.#others.lock(Number(account))
  }

  /** The local transactions that have changed an account and have not committed. */
  #changing(account: string): readonly string[] {
    return branchesWith(this.#open, account)
  }

  /** The transactions that may still undo a change of an account. */
  #noting(account: string): readonly string[] {
    return branchesWith(this.#book.notes, account)
  }

  /** Money that may still go back counts where it came from. */
  #count(re: number): BankReply {
    const { balances, notes, deposits, bookings } = this.#book
    const sumOf = (numbers: Iterable<number>): number =>
      Array.from(numbers).reduce((sum, one) => sum + one, 0)
    const disputed = [...notes].filter(([branch]) => this.#disputed.has(branch))
    return {
      type: 'Counted',
      re,
      money:
        sumOf(Array.from(balances.values(), Number)) - sumOf(Array.from(notes.values(), amountOf)),
      deposited: sumOf(deposits.values()),
      // A person must decide about a dirty write from outside. Every other one is a mistake of ours.
      overwritten: disputed.filter(([, changes]) => changes.every(({ key }) => !deposits.has(key)))
        .length,
      bookings: [...bookings],
      prepared: [...notes.keys()].filter((branch) => !this.#disputed.has(branch)),
    }
  }
}

function branchesWith(
  changed: ReadonlyMap<string, readonly RowChange[]>,
  account: string,
): readonly string[] {
  return [...changed].flatMap(([branch, changes]) =>
    changes.some(({ key }) => key === account) ? [branch] : [],
  )
}

function lockConflict(re: number, n: number): BankReply {
  return { type: 'Refused', re, ...english.stated({ say: 'why-locked', n }), isLocked: true }
}
