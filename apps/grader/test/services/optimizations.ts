import { type Answer, edited, node } from './edited.ts'

/** Wrong answers that cache, batch or bound something. No stored scenario was written for them. */
export const optimizations: readonly Answer[] = [
  edited(
    'at-most-once',
    'keeps 8 bits of seq',
    'seq > (last[client]?.seq ?? 0)',
    'seq % 256 > (last[client]?.seq ?? -1)',
    '{ seq, count: count + 1 }',
    '{ seq: seq % 256, count: count + 1 }',
  ),
  edited(
    'at-most-once',
    'answers a duplicate after a restart with the count',
    'const answer = state.value.last[client].count',
    'const answer = seq <= (atStart[client]?.seq ?? 0) ? count : state.value.last[client].count',
    'self.on(',
    'const atStart = state.value.last\nself.on(',
  ),
  edited(
    'at-most-once',
    'drops the clients of the start before the last one',
    'self.on(',
    `state.set({ ...state.value, last: Object.fromEntries(Object.entries(state.value.last).filter(([, one]) => !one.old).map(([id, one]) => [id, { ...one, old: true }])) })\nself.on(`,
  ),
  [
    'unique-ids',
    'marks the newest limit as synced',
    node(`const limit = self.durable('limit', 0)
let next = limit.value, safe = next
self.on('Next', async () => {
  const own = next++
  if (own >= limit.value) limit.set(own + 3)
  if (own >= safe) { await self.sync(); safe = limit.value }
  return own * 5 + self.nodes.indexOf(self.id)
})`),
  ],
  edited(
    'unique-ids',
    'returns unused ids when it is idle',
    'const number = issued.value',
    'const number = next++',
    'issued.set(number + 1)',
    'if (number >= limit) issued.set((limit = number + 50))',
    'self.on(',
    'let next = issued.value, limit = next\nself.every(10_000, () => issued.set(next))\nself.on(',
  ),
  edited(
    'reliable-broadcast',
    'compares only the sizes of the sets',
    /for \(const peer.*/,
    `for (const peer of self.peers) self.call(peer, 'Size').then((size) => { if (size !== delivered.value.length) self.send(peer, 'Gossip', delivered.value) })`,
    'self.every(',
    "self.on('Size', () => delivered.value.length)\nself.every(",
  ),
  [
    'reliable-broadcast',
    'clears its outbox once any peer has a value',
    node(`const state = self.durable('state', { all: [], out: [] })
const keep = (value, isOwn) => {
  const { all, out } = state.value
  if (!all.includes(value)) state.set({ all: [...all, value], out: isOwn ? [...out, value] : out })
  return self.sync()
}
const push = (value) => Promise.race(self.peers.map((peer) => self.ask(peer, 'Keep', value)))
  .then(() => state.set({ ...state.value, out: state.value.out.filter((one) => one !== value) }))
state.value.out.forEach(push)
self.on('Broadcast', async ({ value }) => { await keep(value, true); push(value) })
self.on('Keep', (value) => keep(value, false))
self.on('Read', () => state.value.all)`),
  ],
  edited(
    'grow-only-counter',
    'orders gossip by a number that starts anew',
    "'Merge', synced)",
    "'Gossip', [++sent, synced])",
    "self.on('Merge', (theirs: Counts) => {",
    "let sent = 0\nconst heard = {}\nself.on('Gossip', ([number, theirs], from) => {\nif (number <= (heard[from] ?? 0)) return\nheard[from] = number",
  ),
  edited(
    'grow-only-counter',
    'caches the sum, and renews it only in a merge',
    /self\.on\('Read'.*/,
    "let sum\nself.on('Read', () => (sum ??= Object.values(counts.value).reduce((all, one) => all + one, 0)))",
    'for (const [id',
    'sum = undefined\nfor (const [id',
  ),
  edited(
    'grow-only-counter',
    'gossips without a sync of its own if none is running',
    /const synced = counts.value\s*await self.sync\(\)/,
    'const synced = counts.value\nif (busy) await self.sync()',
    'await self.sync()',
    'busy = true\nawait self.sync()\nbusy = false',
    'self.on(',
    'let busy\nself.on(',
  ),
  edited(
    'causal-delivery',
    'drops a waiting post that is far ahead',
    'waiting.push(post)',
    'const at = waiting.findIndex((one) => one.sender === post.sender && one.clock[one.sender] > post.clock[post.sender] + 5)\nif (at >= 0) waiting.splice(at, 1)\nwaiting.push(post)',
  ),
  edited(
    'causal-delivery',
    'compares clocks modulo 128',
    'post.clock[id] <= clock[id]',
    'post.clock[id] % 128 <= clock[id] % 128 || post.clock[id] <= clock[id]',
  ),
  edited(
    'causal-delivery',
    'retries a post 200 times',
    "self.ask(peer, 'Post', post)",
    "void (async () => { for (let tries = 0; tries < 200 && (await self.call(peer, 'Post', post)) === undefined; tries++); })()",
  ),
  edited(
    'primary-backup',
    'takes a stale copy for a confirmation after the failover',
    'if (view.backup !== self.id) return false',
    'if (view.backup !== self.id) return copy.version === register.version && copy.version > 1',
  ),
  edited(
    'primary-backup',
    'skips a write of the value that it has',
    'register = { version: register.version + 1, value }',
    "if (value === register.value) return 'ok'\nregister = { version: register.version + 1, value }",
  ),
  edited(
    'primary-backup',
    'answers a read once a write in flight is confirmed',
    '(await confirm(seen))',
    '(await (writing ?? confirm(seen)))',
    '(await confirm(register))',
    '(await (writing = confirm(register).finally(() => { writing = undefined })))',
    'const confirm =',
    'let writing\nconst confirm =',
  ),
  edited(
    'abd-register',
    'keeps the copy of a read in a shared variable',
    'const copy = await newest()',
    'copy = await newest()',
    'const newest',
    'let copy\nconst newest',
  ),
  edited('abd-register', 'has times of one byte', 'time: time + 1,', 'time: (time + 1) & 255,'),
  edited(
    'abd-register',
    'counts itself before its own sync',
    "await self.quorum('Put', { time: time + 1, value })",
    `const copy = { time: time + 1, value }
if (isNewer(copy, stored.value)) stored.set(copy)
await new Promise((done) => { let acks = 1; for (const peer of self.peers) self.ask(peer, 'Put', copy).then(() => { if (++acks >= self.majority) done() }) })`,
  ),
  edited(
    'paxos',
    'keeps its promises for the next request',
    "const promises = await self.quorum<Acceptor>('Prepare', ballot)",
    `if (lead) { const held = lead; lead = undefined; if ((await self.quorum('Accept', { ballot: held, value: own })).every(Boolean)) return own }
const promises = await self.quorum('Prepare', ballot)`,
    'const value = highest',
    'lead = ballot\nconst value = highest',
    'if (votes.every',
    'lead = undefined\nif (votes.every',
    'const round =',
    'let lead\nconst round =',
  ),
  edited(
    'paxos',
    'lets a promise expire after ten seconds',
    "self.on('Prepare'",
    "self.every(10_000, () => acceptor.set({ ...acceptor.value, promised: acceptor.value.accepted }))\nself.on('Prepare'",
  ),
  edited(
    'paxos',
    'acknowledges a repeated value without the new ballot',
    'acceptor.set({ promised: ballot, accepted: ballot, value })',
    'if (value === acceptor.value.value) return true\nacceptor.set({ promised: ballot, accepted: ballot, value })',
  ),
]
