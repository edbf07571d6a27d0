import type { Identity } from '../../src/tree/acl.ts'
import type { TreeConfig } from '../../src/tree/config.ts'
import { TreeMachine } from '../../src/tree/machine.ts'
import type { DueOperation, TreeResponse, TreeOperation } from '../../src/tree/operation.ts'

/** A client without credentials. */
export const who: Identity = { digests: [], address: null, isSuper: false }

/** How a property is held against a planted mistake: long enough, the same every time, and not shrunk. */
export const planted = { seed: 1, numRuns: 2000, endOnFailure: true } as const

/** A leader without followers. It commits each operation at once. */
export class Solo {
  readonly machine: TreeMachine
  now = { wall: 0, elapsed: 0 }
  #primary: ReturnType<TreeMachine['lead']>
  #counter = 0

  constructor(config: Partial<TreeConfig> = {}) {
    this.machine = new TreeMachine(config)
    this.#primary = this.machine.lead(this.now)
  }

  carryOut(op: TreeOperation | DueOperation): TreeResponse | undefined {
    const zxid = { epoch: 1, counter: ++this.#counter }
    const change = this.#primary.prepare(op, zxid, this.now)
    return change && this.machine.apply(change, zxid).answer
  }

  /** Lets time pass, and carries out what is due then. The wall clock runs backwards. */
  pass(ms: number): void {
    this.now = { wall: this.now.wall - ms, elapsed: this.now.elapsed + ms }
    for (const op of this.#primary.due?.(this.now) ?? []) this.carryOut(op)
  }

  /** Another leader goes on from a snapshot, with a clock of its own. */
  succeed(): void {
    this.machine.restore(structuredClone(this.machine.snapshot()))
    this.now = { ...this.now, elapsed: 0 }
    this.#primary = this.machine.lead(this.now)
  }
}
