import { judgeLinearizable, type RegisterOp, type RegisterValue, register } from '@lockstep/check'
import type { History } from '@lockstep/process'
import type { Judge, NodeOperation, OperationDraw } from '@lockstep/sim'
import type { ValueDraws } from '../../../generation/values.ts'
import { read } from '../../scenarios.ts'

/** Writes `value` to a register that starts at 0, or reads it. */
export interface RegisterOperation extends NodeOperation {
  readonly value?: number
}

export const write = (node: string, value: number) => ({ type: 'Write', node, value })

/** Later writes do not have higher values. */
export const readOrWrite = ({ index, node, draw }: OperationDraw): RegisterOperation =>
  draw('kind') < 0.5 ? write(node, ((index * 37) % 101) + 1) : read(node)

/** Values recur, and include the initial 0. A difference of two fits into Java's `int`. */
export const anyInteger =
  (values: ValueDraws) =>
  (op: RegisterOperation): RegisterOperation =>
    op.value === undefined ? op : { ...op, value: values.integer(-1e9, 1e9) }

export const linearizable: Judge<RegisterOperation, number> = {
  name: 'linearizability',
  judge(history) {
    const reads = new Set<number>()
    const events: History<RegisterOp, RegisterValue> = history.map((event) => {
      if (event.type === 'invoke') {
        const { value } = event.op
        if (value === undefined) reads.add(event.id)
        return { ...event, op: value === undefined ? { type: 'read' } : { type: 'write', value } }
      }
      if (event.type !== 'ok') return event
      const { id, value } = event
      return { ...event, value: reads.has(id) ? { type: 'value', value } : { type: 'done' } }
    })
    return judgeLinearizable(register(0), events)
  },
}
