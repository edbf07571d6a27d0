import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../src/core/resource.ts'
import type { Decision, DecisionLog, Remembered } from '../src/core/decision-log.ts'

/** What a test changes in a `MemoryResource`. */
export interface Behaviour {
  /** Called before each request, by its name. Whatever it throws is the answer. */
  before?: (request: string, id: string) => void | Promise<void>
}

/** A participant in memory. It notes every request, and how each branch ended. */
export class MemoryResource implements Resource<{ write(): void }> {
  readonly requests: string[] = []
  readonly open = new Set<string>()
  readonly ends = new Map<string, BranchEnd>()
  readonly #behaviour: Behaviour

  constructor(behaviour: Behaviour = {}) {
    this.#behaviour = behaviour
  }

  async begin({ id }: BranchOptions): Promise<Branch<{ write(): void }>> {
    await this.#request('begin', id)
    let hasWritten = false
    return {
      session: {
        write: () => {
          hasWritten = true
        },
      },
      changes: async () => {
        await this.#request('changes', id)
        return hasWritten ? `evidence of ${id}` : undefined
      },
      prepare: async () => {
        await this.#request('prepare', id)
        this.open.add(id)
      },
      commit: async () => {
        await this.#request('commit', id)
        this.ends.set(id, 'committed')
      },
      rollback: async () => {
        await this.finish({ id, evidence: '' }, 'rollback').catch(() => undefined)
      },
    }
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    await this.#request('prepared', prefix)
    return [...this.open].filter((id) => id.startsWith(prefix))
  }

  async finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    await this.#request(`finish with ${decision}`, branch.id)
    if (this.open.delete(branch.id)) {
      this.ends.set(branch.id, decision === 'commit' ? 'committed' : 'rolled-back')
    }
    return this.endOf(branch)
  }

  async endOf({ id }: BranchKey): Promise<BranchEnd> {
    return this.ends.get(id) ?? (this.open.has(id) ? 'open' : 'rolled-back')
  }

  async #request(request: string, id: string): Promise<void> {
    if (request !== 'prepared') this.requests.push(request)
    await this.#behaviour.before?.(request, id)
  }
}

/** A log in memory that outlives its coordinators. */
export class MemoryLog implements DecisionLog {
  readonly decisions = new Map<string, Decision>()
  readonly lives: string[] = []
  /** Called before a decision is saved. Whatever it throws is the answer. */
  onSave: (() => void) | undefined

  async begin(): Promise<Remembered> {
    const lives = [...this.lives]
    const life = `life${lives.length + 1}`
    this.lives.push(life)
    return { life, lives, decisions: [...this.decisions.values()] }
  }

  async save(decision: Decision): Promise<void> {
    this.onSave?.()
    this.decisions.set(decision.transaction, decision)
  }

  remove(transaction: string): void {
    this.decisions.delete(transaction)
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}
