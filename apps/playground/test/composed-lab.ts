/** A lab with two ensembles and a database behind one service, whose requests report their spans. */
import { type Context, type Message, type Process, ProcessPort } from '@lockstep/process'
import { StoreClient } from '@lockstep/raft'
import { raftGroup, raftLab } from '@lockstep/raft/lab'
import { composeLab, type Lab, paced, type RequestSpan, spread, uniqueAnswers } from '@lockstep/sim'
import { TreeClient } from '@lockstep/zab'
import { treeGroup, treeLab } from '@lockstep/zab/tree-lab'
import * as v from 'valibot'

interface Take {
  readonly name: string
}

type Request = Message & Take & { readonly id: number }

const zooKeeper = ['z1', 'z2', 'z3']
const raft = ['r1', 'r2', 'r3', 'r4', 'r5']

function service(context: Context): Process {
  const port = new ProcessPort(context)
  const tree = new TreeClient(port, { nodes: zooKeeper, timeoutMs: 1000 })
  const store = new StoreClient(port, { nodes: raft, timeoutMs: 1000 })
  const take = async ({ name: request }: Take): Promise<unknown> => {
    const timed = async <Result>(
      group: string,
      work: Promise<Result>,
    ): Promise<Result | undefined> => {
      const began = port.elapsed()
      const span: RequestSpan = { request, group, name: group, tookMs: 0 }
      context.mark('span', { ...span, isOpen: true })
      const result = await work.catch(() => undefined)
      context.mark('span', { ...span, tookMs: port.elapsed() - began })
      return result
    }
    await timed('zookeeper', tree.create(`/${request}`))
    await timed('raft', store.put(request, 'taken'))
    const count = { type: 'Count', name: request }
    const reply = await timed('counter', port.call('counter', count, 500))
    return reply && 'count' in reply ? reply.count : null
  }
  return {
    leavesPromises: true,
    start() {},
    timeout: (timer) => void port.timedOut(timer),
    receive(from, message) {
      if (port.received(from, message) || message.type !== 'Take') return
      const request = message as Request
      void take(request).then((count) => {
        const reply = { type: 'Taken', re: request.id, count }
        context.send(from, reply)
      })
    },
    view: () => ({}),
  }
}

/** It counts in memory, so a restart repeats its numbers. */
function counter(context: Context): Process {
  let count = 0
  return {
    start() {},
    timeout() {},
    receive(from, message) {
      const { id, name: request } = message as Request
      const span = { request, group: 'counter', name: 'counter', tookMs: 0, isOpen: true }
      context.mark(context.incarnation > 1 ? 'recount' : 'span', span)
      const reply = { type: 'Counted', re: id, count: ++count }
      context.send(from, reply)
    },
    view: () => ({ count }),
  }
}

export default composeLab<object, Take, number>({
  name: 'composed',
  labs: [raftLab, treeLab],
  groups: () => [
    {
      name: 'service',
      title: 'Service',
      servers: ['s1', 's2'].map((id) => ({ id, build: service })),
      calls: ['zookeeper', 'raft', 'counter'],
    },
    treeGroup({ name: 'zookeeper', members: zooKeeper }),
    raftGroup({ name: 'raft', members: raft }),
    {
      name: 'counter',
      title: 'Counter',
      note: 'in memory',
      servers: [{ id: 'counter', is: 'service', build: counter }],
    },
  ],
  op: v.object({ name: v.string() }),
  generate: (work, _, draw) => spread(work, draw, ({ index }) => ({ name: `t${index}` })),
  operation: ({ name }, value) => (value === undefined ? name : `${name} → ${value}`),
  console: { examples: ['mine'], parse: (name) => ({ name }) },
  client: paced(async (op, { port }) => {
    const request = { type: 'Take', ...op }
    const reply = await port.call(port.random('node') < 0.5 ? 's1' : 's2', request, 3000)
    return reply && 'count' in reply && typeof reply.count === 'number'
      ? { type: 'ok', value: reply.count }
      : { type: 'info', why: 'no answer' }
  }),
  judges: [{ name: 'silent', judge: () => undefined }, uniqueAnswers],
  views: {
    requestOf: ({ name }) => name,
    requestSpan: ({ kind, name, data }) =>
      kind === 'mark' && (name === 'span' || name === 'recount')
        ? (data as RequestSpan)
        : undefined,
    isHarm: ({ kind, name }) => kind === 'mark' && name === 'recount',
    portrait: (view) => {
      const { count } = view as { readonly count?: number }
      const rows = [{ name: 'count', value: `${count}` }]
      return count === undefined ? {} : { boxes: [{ title: 'counter', rows }] }
    },
  },
  scenario: {
    work: { clients: 2, operations: 12, thinkMs: 200, timeoutMs: 4000 },
    faults: [],
    healMs: 2000,
  },
  live: { config: {} },
}) as Lab
