import {
  type Message,
  type Milliseconds,
  type NodeId,
  ProcessPort,
  type Reply,
} from '@lockstep/process'
import { transactionOf } from '../core/transaction-id.ts'

export type Phase = 'work' | 'prepare' | 'commit' | 'rollback'

const phases: Readonly<Record<string, Phase>> = {
  Prepare: 'prepare',
  CommitAlone: 'commit',
  Commit: 'commit',
  Confirm: 'commit',
  Rollback: 'rollback',
  Cancel: 'rollback',
}

/** Far more than a coordinator of the lab has in flight. */
const rememberedMax = 64

/** A port that reads the phase of each transaction from the coordinator's requests, for the pictures. */
export class PhasePort extends ProcessPort {
  readonly #phases = new Map<string, Phase>()

  override call(to: NodeId, request: Message, timeout: Milliseconds): Promise<Reply | undefined> {
    const phase = phases[request.type]
    if (phase !== undefined && 'branch' in request && typeof request.branch === 'string') {
      this.#phases.set(transactionOf(request.branch), phase)
      const [oldest = ''] = this.#phases.keys()
      if (this.#phases.size > rememberedMax) this.#phases.delete(oldest)
    }
    return super.call(to, request, timeout)
  }

  phaseOf(transaction: string): Phase {
    return this.#phases.get(transaction) ?? 'work'
  }
}
