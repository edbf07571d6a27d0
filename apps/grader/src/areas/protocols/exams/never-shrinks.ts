import { type CounterOperation, type Demand, Speaker } from '@lockstep/sim'

const english = new Speaker()

/** Monotonic reads: a node's count never decreases unless it crashes, which may lose gossiped state. */
export const neverShrinks: Demand<CounterOperation, number> = {
  judge(history, { faults = [] }) {
    const crashed = faults.flatMap((fault) => (fault.do === 'crash' ? [fault.node] : []))
    const highest = new Map<string, { readonly id: number; readonly value: number }>()
    const reads = new Map<number, { node: string; before: ReturnType<typeof highest.get> }>()
    for (const event of history) {
      if (event.type === 'invoke') {
        const { node, amount } = event.op
        if (amount !== undefined || crashed.includes(node)) continue
        reads.set(event.id, { node, before: highest.get(node) })
      }
      const read = reads.get(event.id)
      if (event.type !== 'ok' || read === undefined) continue
      const { node, before } = read
      const { id, value } = event
      if (before !== undefined && value < before.value) {
        const said = english.stated({ say: 'count-shrank', node, before: before.value, value })
        return { is: 'violated', by: 'growth', ...said, operations: [before.id, id] }
      }
      if (value >= (highest.get(node)?.value ?? value)) highest.set(node, { id, value })
    }
    return { is: 'holds', ...english.stated({ say: 'count-grew', count: reads.size }) }
  },
}
