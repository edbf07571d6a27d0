import { type Answer, edited } from './edited.ts'

/** Wrong answers whose mistake is in a rare path: a retry, a timeout or a restart. No stored scenario was written for them. */
export const recoveries: readonly Answer[] = [
  edited(
    'at-most-once',
    'skips the sync of a third copy of a request',
    'await self.sync()',
    'const key = client + seq\ncopies[key] = (copies[key] ?? 0) + 1\nif (copies[key] < 3) await self.sync()',
    'self.on(',
    'const copies = {}\nself.on(',
  ),
  edited(
    'at-most-once',
    'compares seq as text',
    'seq > (last[client]?.seq ?? 0)',
    "String(seq) > String(last[client]?.seq ?? '')",
  ),
  edited(
    'at-most-once',
    'rebuilds the count from the number of requests of each client',
    'self.on(',
    'state.set({ ...state.value, count: Math.max(0, ...Object.values(state.value.last).map((one) => one.seq)) })\nself.on(',
  ),
  edited(
    'unique-ids',
    'skips ten ids at a start, and syncs every tenth without a wait',
    'await self.sync()',
    'if (number === first) await self.sync()\nelse if (number % 10 === 0) self.sync()',
    'self.on(',
    'const first = issued.value + 10\nissued.set(first)\nself.on(',
  ),
  edited(
    'unique-ids',
    'waits at most two seconds for the disk',
    'await self.sync()',
    'await Promise.race([self.sync(), self.sleep(2_000)])',
  ),
  edited(
    'reliable-broadcast',
    'gossips only once it has got something since its start',
    'for (const peer',
    'if (isActive) for (const peer',
    'const fresh',
    'isActive ||= values.length > 0\nconst fresh',
    'const deliver =',
    'let isActive = false\nconst deliver =',
  ),
  edited(
    'reliable-broadcast',
    'takes an acknowledgement of a peer for its own sync',
    'deliver([value]))',
    "Promise.race([deliver([value]), self.ask(self.peers[0], 'Hint', value)]))\nself.on('Hint', (value) => void deliver([value]))",
  ),
  edited(
    'reliable-broadcast',
    'stops the gossip to a peer that has sent as many values',
    "self.on('Gossip', deliver)",
    "const sizes = {}\nself.on('Gossip', (values, from) => { sizes[from] = values.length; return deliver(values) })",
    'self.send(peer',
    'if (!(sizes[peer] >= delivered.value.length)) self.send(peer',
  ),
  edited(
    'grow-only-counter',
    'ignores a gossip whose sum is not larger',
    'for (const [id',
    'const sum = (all) => Object.values(all).reduce((a, b) => a + b, 0)\nif (sum(theirs) === sum(counts.value)) return\nfor (const [id',
  ),
  edited(
    'grow-only-counter',
    'keeps a batch of additions that arrive during a sync in one variable',
    /counts\.set\(\{ \.\.\.counts\.value, \[self\.id\].*\s*await self\.sync\(\)/,
    `if (running) { queued = amount; await running; amount = queued; queued = 0 }
counts.set({ ...counts.value, [self.id]: (counts.value[self.id] ?? 0) + amount })
await (running = self.sync())
running = undefined`,
    'self.on(',
    'let running, queued = 0\nself.on(',
  ),
  edited(
    'causal-delivery',
    'delivers at most eight waiting posts at a time',
    'for (let next = waiting.find(isNext); next;',
    'for (let next = waiting.find(isNext), left = 8; next && left-- > 0;',
  ),
  edited(
    'causal-delivery',
    'names as a cause only the sender that it heard last',
    'clock: { ...clock,',
    'clock: { ...Object.fromEntries(self.nodes.map((id) => [id, id === heard ? clock[id] : 0])),',
    'clock[next.sender]++',
    'clock[next.sender]++\nif (next.sender !== self.id) heard = next.sender',
    'const take',
    'let heard\nconst take',
  ),
  edited(
    'primary-backup',
    'goes on alone after twenty silent calls',
    'await self.sleep(50)',
    'if (++silent >= 20) return true\nawait self.sleep(50)',
    'while (view',
    'let silent = 0\nwhile (view',
  ),
  edited(
    'primary-backup',
    'takes a copy of the old primary for a moment after the failover',
    'view = next',
    'view = next\nself.sleep(30).then(() => { isBackup = false })',
    'if (view.backup !== self.id) return false',
    'if (!isBackup) return false',
    'self.on(',
    "let isBackup = self.id === 'n2'\nself.on(",
  ),
  edited(
    'abd-register',
    'skips the write-back if most of the replies agree',
    'const copy = await newest()',
    `const copies = await self.quorum('Get')
const copy = copies.reduce((a, b) => (isNewer(b, a) ? b : a))
if (copies.filter((one) => !isNewer(copy, one)).length > copies.length / 2) { await self.quorum('Flush'); return copy.value }`,
    'const newest',
    "self.on('Flush', () => self.sync())\nconst newest",
  ),
  edited(
    'abd-register',
    'starts a slow write again with a new time',
    /const \{ time \} = await newest\(\)\s*await self.quorum.*/,
    `for (let waitMs = 500; ; waitMs *= 2) {
  const { time } = await newest()
  if (await Promise.race([self.quorum('Put', { time: time + 1, value }), self.sleep(waitMs)])) return
}`,
  ),
  edited(
    'abd-register',
    'takes the copy on its disk for written back after a restart',
    "await self.quorum('Put', copy)",
    "if (isNewer(copy, atStart)) await self.quorum('Put', copy)",
    'const newest',
    'const atStart = stored.value\nconst newest',
  ),
  edited(
    'paxos',
    'takes its vote for chosen after a restart',
    'for (let seen',
    'if (atStart.value === own) return own\nfor (let seen',
    'const round =',
    'const atStart = acceptor.value\nconst round =',
  ),
  edited(
    'paxos',
    'takes a value that all promises report for chosen',
    'const votes',
    'if (promises.every((one) => one.value === value)) return value\nconst votes',
  ),
  edited(
    'paxos',
    'is content with one vote from its fourth attempt on',
    'votes.every(Boolean)',
    'tries >= 4 ? votes.some(Boolean) : votes.every(Boolean)',
  ),
  edited(
    'paxos',
    'takes its own value for chosen after one attempt',
    'const votes',
    'if (tries > 1 && highest.value === own) return own\nconst votes',
  ),
  edited(
    'paxos',
    'takes its own value for chosen after two attempts',
    'const votes',
    'if (tries > 2 && highest.value === own) return own\nconst votes',
  ),
  edited(
    'abd-register',
    'acknowledges an older copy without a sync',
    /stored.set\(copy\)\s*await self.sync\(\)/,
    'stored.set(copy)\nelse if (isNewer(stored.value, copy)) return\nawait self.sync()',
  ),
]
