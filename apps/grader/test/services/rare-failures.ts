import { type Answer, edited, node } from './edited.ts'

/** A primary that reads under a lease of 250 ms, which its successor waits out. */
export const leased = (countsFrom: 'request' | 'reply'): Answer =>
  edited(
    'primary-backup',
    `counts a lease from the ${countsFrom}`,
    'view = next',
    'if (next.primary !== view.primary) takeover = self.sleep(300)\nview = next',
    /const confirm = [^]*?return true/,
    `let takeover, lease
const confirm = async (copy) => {
  await takeover
  while (view.primary === self.id) {
    if (view.backup === null || (lease?.copy === copy && !lease.isOver)) return true
    const next = { copy }, count = () => self.sleep(250).then(() => { next.isOver = true })
    ${countsFrom === 'request' ? 'count()' : ''}
    if (await self.call(view.backup, 'Copy', copy)) {
      ${countsFrom === 'reply' ? 'count()' : ''}
      lease = next
      return true
    }`,
  )

/** Ids from segments of 128. A waiter checks the limit again with `while`, and does not with `if`. */
export const segments = (check: 'if' | 'while'): Answer => [
  'unique-ids',
  `waits for a segment with ${check}`,
  node(`const reserved = self.durable('reserved', 0)
let next = 0, end = 0, loading
const load = async () => {
  reserved.set(reserved.value + 128)
  await self.sync()
  end = reserved.value, next = end - 128, loading = undefined
}
self.on('Next', async () => {
  ${check} (next >= end) await (loading ??= load())
  return 5 * next++ + self.nodes.indexOf(self.id)
})`),
]

const keyed = (key: string): Answer => [
  'at-most-once',
  `keys its replies by ${key}`,
  node(`const keys = self.durable('keys', [])
self.on('Increment', async ({ client, seq }) => {
  if (!keys.value.includes(${key})) keys.set([...keys.value, ${key}])
  await self.sync()
  return keys.value.indexOf(${key}) + 1
})`),
]

/** Wrong answers that need particular names, values or counts. */
export const carelessKeys: readonly Answer[] = [
  keyed('client + seq'),
  keyed("client.toLowerCase() + ' ' + seq"),
  segments('if'),
  edited('paxos', 'takes an empty value for none', 'highest.value ?? own', 'highest.value || own'),
  edited(
    'abd-register',
    'never writes 0 back',
    "await self.quorum('Put', copy)",
    "if (copy.value) await self.quorum('Put', copy)",
  ),
  edited(
    'reliable-broadcast',
    'joins its values with commas',
    "'Gossip', deliver)",
    "'Gossip', (text) => deliver(text.split(',').slice(1)))",
    "'Gossip', delivered.value)",
    "'Gossip', ['', ...delivered.value].join())",
  ),
  edited(
    'tx-recovery',
    'compares the start of a name',
    'branch.coordinator !== me.name',
    '!branch.coordinator.startsWith(me.name)',
  ),
  edited(
    'tx-at-undo',
    'takes an empty row for none',
    'now === after',
    "(now ?? '') === (after ?? '')",
  ),
  edited(
    'raft-commit',
    'keeps 16 bits of a term',
    'entry.term === leader.term',
    '(entry.term - leader.term) % 65536 === 0',
  ),
]

/** Wrong answers that need several faults at once. */
export const rareFailures: readonly Answer[] = [
  leased('reply'),
  edited(
    'paxos',
    'withdraws its own vote after a failed attempt',
    'return value',
    'return value\nif (acceptor.value.accepted === ballot) acceptor.set({ ...acceptor.value, accepted: 0, value: null })',
  ),
  [
    'reliable-broadcast',
    'gossips its log before the sync, and the longer log wins',
    node(`const logs = self.durable('logs', self.nodes.map(() => [])), own = self.nodes.indexOf(self.id)
self.on('Broadcast', ({ value }) => {
  if (!logs.value[own].includes(value)) logs.set(logs.value.with(own, [...logs.value[own], value]))
  return self.sync()
})
self.on('Logs', (theirs) => theirs.forEach((log, at) => {
  if (log.length > logs.value[at].length) logs.set(logs.value.with(at, log))
}))
self.on('Read', () => logs.value.flat())
self.every(300, () => self.peers.forEach((peer) => self.send(peer, 'Logs', logs.value)))`),
  ],
  edited(
    'causal-delivery',
    'makes two passes over its sorted buffer',
    /for \(let next.*/,
    `waiting.sort((a, b) => a.clock[a.sender] - b.clock[b.sender])
for (const next of waiting.concat(waiting)) {
  if (!isNext(next)) continue`,
  ),
]

export const slowGossip = edited('reliable-broadcast', 'gossips every two seconds', '300', '2000')
