/** A right and a wrong node for each workload. */
import type { TestSettings } from '@lockstep/maelstrom'
import type { Body, Peer } from './peer.ts'

export type NodeSetup = (peer: Peer, isWrong: boolean) => void

export const nodes: Readonly<Record<TestSettings['workload'], NodeSetup>> = {
  echo: (peer, isWrong) =>
    peer.on('echo', ({ echo }) => ({ echo: isWrong ? echo.toLowerCase() : echo })),
  'unique-ids': (peer, isWrong) => {
    let issued = 0
    peer.on('generate', () => ({ id: isWrong ? issued++ : [peer.id, issued++] }))
  },
  broadcast: growingSet('broadcast', 'message', 'messages'),
  'g-set': growingSet('add', 'element', 'value'),
  'g-counter': storedCounter,
  'pn-counter': storedCounter,
  'lin-kv': (peer, isWrong) => {
    const store = isWrong ? 'seq-kv' : 'lin-kv'
    for (const type of ['read', 'write', 'cas']) peer.on(type, (body) => peer.call(store, body))
  },
  'txn-list-append': transactions,
  'txn-rw-register': transactions,
  kafka,
}

/** The wrong one gossips a value only once. */
function growingSet(type: string, argument: 'message' | 'element', result: string): NodeSetup {
  return (peer, isWrong) => {
    const values = new Set<number>()
    const gossip = (value: readonly number[]): void => {
      for (const node of peer.nodes)
        if (node !== peer.id) peer.send(node, { type: 'gossip', value })
    }
    peer.on(type, (body) => {
      values.add(body[argument])
      gossip([body[argument]])
      return {}
    })
    peer.on('gossip', ({ value }) => {
      for (const one of value as readonly number[]) values.add(one)
      return {}
    })
    peer.on('read', () => ({ [result]: [...values] }))
    if (!isWrong) peer.onTick = () => gossip([...values])
  }
}

/** Changes the one value in `lin-kv`. A wrong node writes it without a compare-and-set, and so loses updates. */
async function update<State>(
  peer: Peer,
  isWrong: boolean,
  initial: State,
  change: (state: State) => object,
): Promise<object> {
  for (;;) {
    const { value: from = initial } = await peer.call('lin-kv', { type: 'read', key: 'state' })
    const to = structuredClone(from) as State
    const reply = change(to)
    if (JSON.stringify(to) === JSON.stringify(from)) return reply
    const request = isWrong
      ? { type: 'write', value: to }
      : { type: 'cas', from, to, create_if_not_exists: true }
    if ((await peer.call('lin-kv', { ...request, key: 'state' })).type !== 'error') return reply
  }
}

function storedCounter(peer: Peer, isWrong: boolean): void {
  const add = ({ delta = 0 }: Partial<Body>): Promise<object> =>
    update(peer, isWrong, { sum: 0 }, (state) => ({ value: (state.sum += delta) }))
  peer.on('add', (body) => add(body).then(() => ({})))
  peer.on('read', add)
}

function transactions(peer: Peer, isWrong: boolean): void {
  peer.on('txn', ({ txn }) =>
    update<Record<number, unknown>>(peer, isWrong, {}, (state) => ({
      txn: txn.map(([step, key, value]) => {
        if (step === 'r') return [step, key, state[key] ?? null]
        state[key] = step === 'w' ? value : [state[key] ?? [], value].flat()
        return [step, key, value]
      }),
    })),
  )
}

function kafka(peer: Peer, isWrong: boolean): void {
  const withLogs = (change: (logs: Record<string, number[]>) => object): Promise<object> =>
    update(peer, isWrong, {}, change)
  let committed = {}
  peer.on('send', ({ key, msg }) =>
    withLogs((logs) => ({ offset: (logs[key] ??= []).push(msg) - 1 })),
  )
  peer.on('poll', ({ offsets }) =>
    withLogs((logs) => ({
      msgs: Object.fromEntries(
        Object.entries(offsets).map(([key, from]) => [
          key,
          [...(logs[key] ?? []).entries()].slice(from, from + 5),
        ]),
      ),
    })),
  )
  peer.on('commit_offsets', ({ offsets }) => {
    committed = { ...committed, ...offsets }
    return {}
  })
  peer.on('list_committed_offsets', () => ({ offsets: committed }))
}
