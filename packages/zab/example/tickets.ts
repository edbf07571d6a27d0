import { type Context, type Process, ProcessPort } from '@lockstep/process'
import { composeLab, paced, uniqueAnswers } from '@lockstep/sim'
import { TreeClient } from '@lockstep/zab'
import { treeGroup, treeLab } from '@lockstep/zab/tree-lab'

const ensemble = ['z1', 'z2', 'z3']

/** Answers each request with the name of a new sequential znode. */
function ticketService(context: Context): Process {
  const port = new ProcessPort(context)
  let tree: TreeClient | undefined
  async function nextTicket(): Promise<string | null> {
    if (tree === undefined || tree.hasExpired)
      tree = new TreeClient(port, { nodes: ensemble, attemptTimeoutMs: 300, timeoutMs: 1000 })
    const created = await tree.create('/ticket-', '', { sequential: true })
    return created.type === 'ok' ? created.value.path : null
  }
  return {
    leavesPromises: true,
    start() {},
    timeout: (timer) => void port.timedOut(timer),
    receive(from, message) {
      if (port.received(from, message) || message.type !== 'Take' || !('id' in message)) return
      void nextTicket().then((ticket) => {
        const reply = { type: 'Ticket', re: message.id, ticket }
        context.send(from, reply)
      })
    },
    view: () => ({}),
  }
}

export default composeLab({
  name: 'tickets',
  labs: [treeLab],
  groups: ({ flaws }) => [
    {
      name: 'tickets',
      title: 'Ticket service',
      servers: ['t1', 't2'].map((id) => ({ id, build: ticketService })),
      calls: ['zookeeper'],
    },
    treeGroup({ name: 'zookeeper', members: ensemble, flaws }),
  ],
  client: paced<object, { type: 'request' }, string>(async (_, { port }) => {
    const reply = await port.call(port.random('node') < 0.5 ? 't1' : 't2', { type: 'Take' }, 1500)
    return reply && 'ticket' in reply && typeof reply.ticket === 'string'
      ? { type: 'ok', value: reply.ticket }
      : { type: 'info', why: 'no ticket' }
  }),
  judges: [uniqueAnswers],
  flaws: [{ name: 'leader-without-history', text: 'ZooKeeper may elect a stale server.' }],
  scenario: { work: { clients: 3, operations: 30, thinkMs: 200, timeoutMs: 20_000 } },
  messagesPerOperationMax: 60,
  live: { config: {} },
})
