import type { Message, Milliseconds } from '@lockstep/process'
import { type Branch, keyOf, type SeataRequest } from './messages.ts'
import { result, type Role, type StoredNode } from './stored-node.ts'

/** A row of Seata's `global_table`, with the branches that phase two has not reached yet. */
interface GlobalSession {
  readonly xid: string
  readonly status: 'begun' | 'committed' | 'rolled-back'
  readonly branches: readonly Branch[]
}

/** The TC's durable state. */
export interface Sessions {
  readonly sessions: readonly GlobalSession[]
}

/** The TC's displayed state. */
export interface TcView {
  readonly is: 'tc'
  /** The branches that have a global lock. */
  readonly locks: readonly Branch[]
}

/** A transaction without a decision is rolled back after this time. */
const globalTimeoutMs: Milliseconds = 1_000

/** Seata's transaction coordinator: it keeps the sessions and AT's global locks, and drives phase two. */
export class TransactionCoordinator implements Role {
  readonly #node: StoredNode<Sessions>
  constructor(node: StoredNode<Sessions>) {
    this.#node = node
  }

  view(): TcView {
    return { is: 'tc', locks: this.#locks() }
  }

  resume(): void {
    for (const { xid, status, branches } of this.#node.state.sessions) {
      if (status === 'begun') void this.#expire(xid)
      else if (branches.length > 0) void this.#phaseTwo(xid)
    }
  }

  async handle(message: Message): Promise<Message | undefined> {
    const request = message as SeataRequest
    if (request.type === 'GlobalBegin') return this.#begin()
    if (request.type === 'BranchRegister') return this.#register(request.branch)
    if (request.type === 'GlobalCommit') return this.#decide(request.xid, 'committed')
    return request.type === 'GlobalRollback' ? this.#decide(request.xid, 'rolled-back') : undefined
  }

  async #begin(): Promise<Message> {
    const xid = String(this.#node.state.sessions.length + 1)
    void this.#expire(xid)
    await this.#node.save({
      sessions: [...this.#node.state.sessions, { xid, status: 'begun', branches: [] }],
    })
    return result('begun', xid)
  }

  async #expire(xid: string): Promise<void> {
    await this.#node.port.sleep(globalTimeoutMs)
    await this.#decide(xid, 'rolled-back')
  }

  /** A commit frees the global locks at once. A rollback needs each until its row is restored. */
  #locks(): readonly Branch[] {
    return this.#node.state.sessions.flatMap(({ status, branches }) =>
      status === 'committed' ? [] : branches.filter(({ mode }) => mode === 'at'),
    )
  }

  async #register(branch: Branch): Promise<Message> {
    const { xid, bank, account, mode } = branch
    const session = this.#session(xid)
    if (session?.status !== 'begun') return result('failed', xid)
    const isTaken = this.#locks().some(
      (lock) => lock.bank === bank && lock.account === account && lock.xid !== xid,
    )
    if (mode === 'at' && isTaken) {
      this.#node.context.mark('refused a global lock', branch)
      return result('lock-conflict', xid)
    }
    this.#node.context.mark(mode === 'at' ? 'granted a global lock' : 'registered a branch', branch)
    await this.#update(xid, { branches: [...without(session.branches, branch), branch] })
    return result('ok', xid)
  }

  async #decide(xid: string, decision: 'committed' | 'rolled-back'): Promise<Message> {
    const session = this.#session(xid)
    if (session?.status !== 'begun') return result(session?.status ?? 'rolled-back', xid)
    this.#node.context.mark(
      decision === 'committed' ? 'committed globally' : 'rolled back globally',
      {
        xid,
      },
    )
    await this.#update(xid, { status: decision })
    const phaseTwo = this.#phaseTwo(xid)
    // AT's data is in place already, so nobody waits for its cleanup.
    const isAsynchronous =
      decision === 'committed' && session.branches.every(({ mode }) => mode === 'at')
    if (!isAsynchronous) await phaseTwo
    return result(decision, xid)
  }

  async #phaseTwo(xid: string): Promise<void> {
    const { status, branches = [] } = this.#session(xid) ?? {}
    const type = status === 'committed' ? 'BranchCommit' : 'BranchRollback'
    for (const branch of status === 'committed' ? branches : branches.toReversed()) {
      await this.#node.retryUntilOk(branch.bank, { type, branch })
      void this.#update(xid, { branches: without(this.#session(xid)?.branches ?? [], branch) })
    }
  }

  #session(xid: string): GlobalSession | undefined {
    return this.#node.state.sessions.find((one) => one.xid === xid)
  }

  #update(xid: string, change: Partial<GlobalSession>): Promise<void> {
    return this.#node.save({
      sessions: this.#node.state.sessions.map((one) =>
        one.xid === xid ? { ...one, ...change } : one,
      ),
    })
  }
}

function without(branches: readonly Branch[], branch: Branch): readonly Branch[] {
  return branches.filter((one) => keyOf(one) !== keyOf(branch))
}
