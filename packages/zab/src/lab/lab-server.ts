import type { Message, NodeId } from '@lockstep/process'
import type { ZabConfig, ZabOptions } from '../core/config.ts'
import { ZabNode } from '../core/node.ts'
import type { NodeContext } from '../core/node-context.ts'
import type { Rules } from '../core/rules.ts'
import type { StateMachine } from '../core/state-machine.ts'
import { type LabView, labViewOf } from './shown-state.ts'

/** A write of a systematic search. It needs no connection, which would cost the search a round. */
export interface Submit extends Message {
  readonly type: 'Submit'
  readonly op: unknown
}

/** A machine that can show a part of its state. */
export type ShownMachine = StateMachine & { view?(): unknown }

/** A server of the lab. It holds no closure, so the fingerprints of a search see all of it. */
export class LabServer extends ZabNode {
  readonly incarnation: number
  readonly #machine: ShownMachine
  #isLooking = false
  #elections = 0

  constructor(
    context: NodeContext,
    config: ZabConfig & ZabOptions,
    rules: Rules,
    machine: ShownMachine,
  ) {
    super(context, config, rules, machine)
    this.incarnation = context.incarnation
    this.#machine = machine
  }

  /** How often this incarnation has looked for a leader. Its round does not tell, because it can go back. */
  get elections(): number {
    return this.#elections
  }

  override flush(): void {
    super.flush()
    const isLooking = this.zab.standing === 'looking'
    if (isLooking && !this.#isLooking) this.#elections++
    this.#isLooking = isLooking
  }

  override receive(from: NodeId, message: Message): void {
    if (message.type === 'Submit') this.zab.submit((message as Submit).op, 0)
    else super.receive(from, message)
  }

  override view(): LabView {
    return labViewOf(this, super.view(), this.#machine.view?.())
  }
}
