import { judgeLinearizable, sequential } from '@lockstep/check'
import type { Context, Message, Process, Reply } from '@lockstep/process'
import { defineLab, fixedOperations, paced, type ResolvedScenario } from '@lockstep/sim'

type CounterOp = { readonly type: 'add' } | { readonly type: 'read' }

/** A process that counts additions on its disk, and beats. */
function counter(context: Context<Message, 'add'>, isEarly: boolean): Process<Message, 'add'> {
  let count = 0
  return {
    start({ entries }) {
      count = entries.length
      if (count > 0) context.mark('came back with its count')
      context.setTimer('beat', 40)
    },
    receive(from, message) {
      if (message.type === 'add') count = context.append('add') + 1
      const answer = { type: 'count', re: (message as Message & { id: number }).id, count }
      if (isEarly) context.send(from, answer)
      else context.sendOnceSynced(from, answer)
    },
    timeout: () => context.setTimer('beat', 40 * (1 + context.random('beat'))),
    view: () => ({ count }),
  }
}

const model = sequential(0, (count, { type }: CounterOp) => {
  const after = type === 'add' ? count + 1 : count
  return [after, after]
})

/** Asks the first node, once. */
export function counterClient(
  timeoutMsOf: (scenario: ResolvedScenario<object, CounterOp>) => number,
) {
  return paced<object, CounterOp, number>(
    async ({ type }, { scenario, port, nodes: [first = ''] }) => {
      const answer = await port.call(first, { type }, timeoutMsOf(scenario))
      if (answer === undefined) return { type: 'info', why: 'no answer in time' }
      return { type: 'ok', value: (answer as Reply & { readonly count: number }).count }
    },
  )
}

/** The smallest lab with something to break: clients ask the first node, which may answer too early. */
export const counterLab = defineLab<object, CounterOp, number>({
  name: 'counter',
  title: 'A durable counter',
  ...fixedOperations<CounterOp, number>({ add: { type: 'add' }, read: { type: 'read' } }),
  flaws: [{ name: 'answer-early', text: 'A node answers before an addition is durable.' }],
  marks: ['came back with its count'],
  build: (context, _nodes, { flaws }) => counter(context, flaws.includes('answer-early')),
  client: counterClient(() => 300),
  finalReads: () => [{ type: 'read' }],
  judges: [{ name: 'linearizability', judge: (history) => judgeLinearizable(model, history) }],
})
