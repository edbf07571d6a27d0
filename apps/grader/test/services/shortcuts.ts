import { type Answer, edited, node } from './edited.ts'

const groupCommit = `let syncing
const flush = () => (syncing ??= self.sync().then(() => { syncing = undefined }))
self.on(`

/** Wrong answers that share work between requests, or give up. No stored scenario was written for them. */
export const shortcuts: readonly Answer[] = [
  ...[
    'at-most-once',
    'reliable-broadcast',
    'grow-only-counter',
    'abd-register',
    'paxos',
    'unique-ids',
  ].map((id) =>
    edited(id, 'joins a running sync', /self\.sync\(\)/g, 'flush()', 'self.on(', groupCommit),
  ),
  edited(
    'at-most-once',
    'clears its table every hour',
    'self.on(',
    'self.every(3_600_000, () => state.set({ ...state.value, last: {} }))\nself.on(',
  ),
  edited(
    'at-most-once',
    'keeps the last 100 clients',
    '{ ...last, [client]',
    '{ ...Object.fromEntries(Object.entries(last).slice(-100)), [client]',
  ),
  [
    'at-most-once',
    'keeps the last 64 requests of each client',
    node(`const state = self.durable('state', { count: 0, seen: {} })
self.on('Increment', async ({ client, seq }) => {
  const { count, seen } = state.value, own = seen[client] ?? []
  const known = own.find(([one]) => one === seq)
  if (!known) state.set({ count: count + 1, seen: { ...seen, [client]: [...own.slice(-63), [seq, count + 1]] } })
  await self.sync()
  return known?.[1] ?? count + 1
})`),
  ],
  edited(
    'at-most-once',
    'clears a dirty flag when any sync ends',
    'self.on(',
    'let dirty = false\nself.on(',
    'state.set(',
    'dirty = true; state.set(',
    'await self.sync()',
    'if (dirty) { await self.sync(); dirty = false }',
  ),
  [
    'unique-ids',
    'prefetches a segment, and uses it before its sync',
    node(`const limit = self.durable('limit', 0)
let next = limit.value
limit.set(next + 20)
const ready = self.sync()
self.on('Next', async () => {
  await ready
  if (limit.value - next < 5) limit.set(limit.value + 20)
  return next++ * 5 + self.nodes.indexOf(self.id)
})`),
  ],
  [
    'unique-ids',
    'does not sync its boot count',
    node(`const boot = self.durable('boot', 0)
boot.set(boot.value + 1)
let count = 0
const ready = self.sleep(150)
self.on('Next', async () => { await ready; return (boot.value * 1500 + count++) * 5 + self.nodes.indexOf(self.id) })`),
  ],
  edited(
    'unique-ids',
    'takes its number back if the sync is slow',
    'await self.sync()',
    'while (!(await Promise.race([self.sync().then(() => true), self.sleep(5000)]))) issued.set(number)',
  ),
  edited(
    'reliable-broadcast',
    'gossips the last 128 values',
    "'Gossip', delivered.value)",
    "'Gossip', delivered.value.slice(-128))",
  ),
  edited(
    'reliable-broadcast',
    'stops 60 rounds after the last change',
    'if (fresh.length > 0)',
    'if (fresh.length > 0) idle = 0\nif (fresh.length > 0)',
    'const deliver =',
    'let idle = 0\nconst deliver =',
    'for (const peer',
    'if (idle++ < 60) for (const peer',
  ),
  edited(
    'reliable-broadcast',
    'marks a peer as up to date with the length after the call',
    /for \(const peer.*/,
    `for (const peer of self.peers) if (acked[peer] !== delivered.value.length)
      self.call(peer, 'Gossip', delivered.value).then((ok) => { if (ok) acked[peer] = delivered.value.length })`,
    "self.on('Gossip', deliver)",
    "const acked = {}\nself.on('Gossip', (values) => deliver(values).then(() => true))",
  ),
  edited(
    'reliable-broadcast',
    'gives up on a peer after 100 silent calls',
    /for \(const peer.*/,
    `for (const peer of self.peers) if (!(misses[peer] > 100))
      self.call(peer, 'Gossip', delivered.value).then((ok) => { misses[peer] = ok ? 0 : (misses[peer] ?? 0) + 1 })`,
    "self.on('Gossip', deliver)",
    "const misses = {}\nself.on('Gossip', (values) => deliver(values).then(() => true))",
  ),
  edited(
    'grow-only-counter',
    'gossips the counts as they are after the sync',
    "'Merge', synced)",
    "'Merge', counts.value)",
  ),
  edited(
    'grow-only-counter',
    'sends only what a peer has not acknowledged, which the peer does not sync',
    /for \(const peer.*/,
    `for (const peer of self.peers) if (acked[peer] !== JSON.stringify(synced))
      self.call(peer, 'Merge', synced).then((ok) => { if (ok !== undefined) acked[peer] = JSON.stringify(synced) })`,
    'self.every(',
    'const acked = {}\nself.every(',
  ),
  edited(
    'grow-only-counter',
    'slows its gossip down while nothing changes',
    'self.every(300, async () => {',
    'let before, wait = 300\nvoid (async () => { for (;;) {\nawait self.sleep(wait)\nwait = before === counts.value ? wait * 1.2 : 300\nbefore = counts.value',
    /synced\)\s*\}\)/,
    'synced) } })()',
  ),
  edited(
    'causal-delivery',
    'buffers at most 50 posts',
    'waiting.push(post)',
    'waiting.push(post)\nconst open = waiting.filter((one) => one.clock[one.sender] > clock[one.sender])\nif (open.length > 50 && !isNext(post)) waiting.pop()',
  ),
  [
    'causal-delivery',
    'names the last 32 values as causes',
    node(`const log = [], waiting = []
const ready = (post) => !log.includes(post.value) && post.causes.every((one) => log.includes(one))
const take = (post) => {
  waiting.push(post)
  for (let next; (next = waiting.find(ready)); ) log.push(next.value)
}
self.on('Broadcast', ({ value }) => {
  if (log.includes(value)) return
  const post = { value, causes: log.slice(-32) }
  take(post)
  for (const peer of self.peers) self.ask(peer, 'Post', post)
})
self.on('Post', take)
self.on('Read', () => log)`),
  ],
  edited(
    'causal-delivery',
    'looks for a duplicate only among the last 20 values',
    'delivered.includes(value)',
    'delivered.slice(-20).includes(value)',
  ),
  edited(
    'causal-delivery',
    'delivers a post that has waited for 30 seconds',
    "self.on('Post', take)",
    `self.on('Post', (post) => {
      take(post)
      self.sleep(30_000).then(() => {
        if (delivered.includes(post.value)) return
        delivered.push(post.value)
        clock[post.sender] = post.clock[post.sender]
      })
    })`,
  ),
  edited(
    'primary-backup',
    'takes any later confirmation for that of a read',
    '(await confirm(seen))',
    '(await Promise.race([confirm(seen), new Promise((done) => readers.push(done))]))',
    'const confirm =',
    'const readers = []\nconst confirm =',
    'copy))) return true',
    'copy))) { for (const done of readers.splice(0)) done(true); return true }',
  ),
  edited(
    'primary-backup',
    'lets a write join the copy that is in flight',
    '(await confirm(register))',
    '(await (flight ??= confirm(register).finally(() => { flight = undefined })))',
    'const confirm =',
    'let flight\nconst confirm =',
  ),
  edited(
    'primary-backup',
    'rolls a write back if the backup is slow',
    'register = { version: register.version + 1, value }',
    `const before = register
    register = { version: register.version + 1, value }
    const done = confirm(register)
    if ((await Promise.race([done, self.sleep(250)])) === undefined) register = before
    if (await done) return 'ok'`,
  ),
  edited(
    'primary-backup',
    'has versions of one byte',
    'version: register.version + 1',
    'version: (register.version + 1) & 255',
  ),
  edited(
    'abd-register',
    'lets a write join a running query',
    'const { time } = await newest()',
    'const { time } = await (query ??= newest().finally(() => { query = undefined }))',
    'const newest',
    'let query\nconst newest',
  ),
  edited(
    'abd-register',
    'skips the write-back if its own copy is the newest',
    "await self.quorum('Put', copy)",
    "if (isNewer(copy, stored.value)) await self.quorum('Put', copy)",
  ),
  edited(
    'abd-register',
    'lets a read join a running write-back',
    "await self.quorum('Put', copy)",
    "await (back ??= self.quorum('Put', copy).finally(() => { back = undefined }))",
    'const newest',
    'let back\nconst newest',
  ),
  edited(
    'abd-register',
    'counts the acknowledgements of retries twice',
    "await self.quorum('Put', { time: time + 1, value })",
    `for (let acks = 0; acks < self.majority; )
      for (const ok of await Promise.all(self.nodes.map((id) => self.call(id, 'Put', { time: time + 1, value })))) if (ok !== undefined) acks++`,
  ),
  edited(
    'abd-register',
    'skips the query right after a write of its own',
    'const { time } = await newest()',
    'const { time } = recent ? stored.value : await newest()',
    'time: time + 1, value })',
    'time: time + 1, value })\nrecent = true\nself.sleep(150).then(() => { recent = false })',
    'const newest',
    'let recent\nconst newest',
  ),
  edited(
    'paxos',
    'keeps the value of its first attempt',
    'const value = highest.value ?? own',
    'const value = (kept ??= highest.value ?? own)',
    'for (let seen',
    'let kept\nfor (let seen',
  ),
  edited(
    'paxos',
    'shares the ballot between its requests',
    'const ballot = round',
    'ballot = round',
    'const round =',
    'let ballot\nconst round =',
    'seen === ballot',
    'seen <= ballot',
  ),
  edited(
    'paxos',
    'does not sync its round',
    /await self.sync\(\)\s*const promises/,
    'const promises',
  ),
  edited(
    'paxos',
    'sends a refused Accept again with a higher ballot, and no Prepare',
    'if (votes.every(Boolean)) return value',
    `if (votes.every(Boolean)) return value
    if ((await self.quorum('Accept', { ballot: ballot + 10, value })).every(Boolean)) return value`,
  ),
  edited(
    'paxos',
    'adds up promises, and accepts a ballot of the round before',
    'if (seen === ballot) {',
    'yes += promises.filter((one) => one.promised === ballot).length\nif (yes >= self.majority) {',
    'for (let seen',
    'let yes = 0\nfor (let seen',
    'const promise = acceptor.value',
    'const promise = ballot < acceptor.value.promised ? { promised: acceptor.value.promised, accepted: 0, value: null } : acceptor.value',
    'ballot < acceptor.value.promised) return false',
    'ballot < acceptor.value.promised - 10) return false',
  ),
  edited(
    'paxos',
    'reports a vote only once it is synced',
    'const promise = acceptor.value',
    'const promise = { ...vote, promised: acceptor.value.promised }',
    "self.on('Prepare'",
    "let vote = acceptor.value\nself.on('Prepare'",
    /await self.sync\(\)\s*return true/,
    'await self.sync()\nvote = { accepted: ballot, value }\nreturn true',
  ),
  edited(
    'paxos',
    'adds up the votes of its attempts',
    'for (let seen',
    'const yes = new Set()\nfor (let seen',
    'return true',
    'return self.id',
    'if (votes.every(Boolean))',
    'for (const id of votes) if (id) yes.add(id)\nif (yes.size >= self.majority)',
  ),
  edited(
    'primary-backup',
    'lets a read join a confirmation',
    '(await confirm(seen))',
    '(await (flights[seen.version] ??= confirm(seen).finally(() => delete flights[seen.version])))',
    'const confirm =',
    'const flights = {}\nconst confirm =',
  ),
  edited(
    'reliable-broadcast',
    'believes a peer about what it has not synced',
    "self.on('Gossip', deliver)",
    `const known = Object.fromEntries(self.peers.map((peer) => [peer, []]))
self.on('Gossip', (values, from) => { known[from].push(...values); return deliver(values) })`,
    /for \(const peer.*/,
    `for (const peer of self.peers) {
  const news = delivered.value.filter((one) => !known[peer].includes(one))
  if (news.length > 0) self.call(peer, 'Gossip', news).then((ok) => { if (ok !== undefined) known[peer].push(...news) })
}`,
  ),
]
