import { challengeOf } from '../../challenges/graded.ts'

type Answer = readonly [id: string, mistake: string, code: string]

const node = (body: string) => `export function node(self) {\n${body}\n}`

/** The solution with some of its text replaced. `edits` are pairs of the old text and the new one. */
function edited(id: string, mistake: string, ...edits: readonly (string | RegExp)[]): Answer {
  let code = challengeOf(id).solution
  for (let at = 0; at < edits.length; at += 2) {
    const next = code.replace(edits[at] ?? '', String(edits[at + 1]))
    if (next === code) throw new Error(`the solution of ${id} has no ${edits[at]}`)
    code = next
  }
  return [id, mistake, code]
}

/** Shortcuts and optimizations that look harmless, and that random faults rarely or never expose. */
export const nearMisses: readonly Answer[] = [
  edited(
    'at-most-once',
    'compares seq as text',
    'seq > (last[client]?.seq ?? 0)',
    'String(seq) > String(last[client]?.seq ?? 0)',
  ),
  [
    'unique-ids',
    'draws a prefix at each start',
    node(`const prefix = Math.floor(self.random() * 20)
let count = 0
self.on('Next', () => (prefix * 1000 + count++) * 5 + self.nodes.indexOf(self.id))`),
  ],
  edited(
    'abd-register',
    'skips the write-back of a timestamp that it has written back',
    "await self.quorum('Put', copy)",
    "if (copy.time > done) { await self.quorum('Put', copy); done = Math.max(done, copy.time) }",
    'const newest',
    'let done = 0\nconst newest',
  ),
  edited(
    'abd-register',
    'checks, syncs, and then sets',
    'stored.set(copy)',
    '{ await self.sync(); stored.set(copy) }',
  ),
  edited(
    'abd-register',
    'breaks a tie by the last digit',
    'a.value - b.value',
    '(a.value % 10) - (b.value % 10)',
  ),
  edited(
    'paxos',
    'compares accepted ballots as text',
    'b.accepted > a.accepted',
    'String(b.accepted) > String(a.accepted)',
  ),
  edited(
    'paxos',
    'compares promises as text',
    'ballot < acceptor.value.promised',
    'String(ballot) < String(acceptor.value.promised)',
  ),
  edited(
    'paxos',
    'gives up after five tries',
    'await self.sleep',
    'if (tries >= 5) return acceptor.value.value ?? own\nawait self.sleep',
  ),
  edited(
    'paxos',
    'checks an Accept, syncs, and then sets',
    'acceptor.set({ promised',
    'await self.sync(); acceptor.set({ promised',
  ),
  edited(
    'paxos',
    'checks a Prepare, syncs, and then sets',
    /acceptor.set\(\{ \.\.\..*/,
    '{ await self.sync(); $& }',
  ),
  edited(
    'causal-delivery',
    'compares clocks as text',
    'post.clock[id] <= clock[id]',
    'String(post.clock[id]) <= String(clock[id])',
  ),
  edited(
    'grow-only-counter',
    'merges only a larger sum, and not an equal one',
    'for (const [id, count]',
    `const sumOf = (all) => Object.values(all).reduce((sum, one) => sum + one, 0)
if (sumOf(theirs) > sumOf(counts.value)) $&`,
  ),
  edited(
    'reliable-broadcast',
    'gossips only the last 25 values',
    "'Gossip', delivered.value)",
    "'Gossip', delivered.value.slice(-25))",
  ),
  edited(
    'grow-only-counter',
    'pushes each addition once',
    /self.every[^]*\}\)/,
    '',
    'await self.sync()',
    "const c = counts.value; await self.sync(); for (const p of self.peers) self.ask(p, 'Merge', c)",
  ),
  edited(
    'primary-backup',
    'compares versions as text',
    'copy.version > register.version',
    'String(copy.version) > String(register.version)',
  ),
  edited(
    'abd-register',
    'sorts times as text',
    'const { time } = await newest()',
    "const time = (await self.quorum('Get')).map((c) => c.time).sort().at(-1)",
  ),
  edited(
    'abd-register',
    'marks a write-back as done when it begins',
    "await self.quorum('Put', copy)",
    "if (isNewer(copy, done)) { done = copy; await self.quorum('Put', copy) }",
    'const newest',
    'let done = { time: 0, value: 0 }\nconst newest',
  ),
  ...['abd-register', 'paxos'].map((id) =>
    edited(
      id,
      'waits a second for the disk',
      /await self.sync\(\)/g,
      'await Promise.race([self.sync(), self.sleep(1000)])',
    ),
  ),
  edited(
    'primary-backup',
    'goes on alone after three silent calls',
    'while (view.primary === self.id) {',
    'for (let t = 0; view.primary === self.id; t++) {\nif (t === 3) return true',
  ),
  edited(
    'primary-backup',
    'read returns the register as it is after the wait',
    '? seen.value',
    '? register.value',
  ),
  edited(
    'primary-backup',
    'read asks the backup for its role, and sends no state',
    '(await confirm(seen))',
    '(await confirm({ version: -1, value: 0 }))',
  ),
  edited(
    'primary-backup',
    'trusts a confirmation for 100 ms',
    'const seen = register',
    'const seen = register\nif (fresh && view.primary === self.id) return fresh.value',
    'const confirm = async',
    'let fresh\nconst confirm = async',
    'copy))) return true',
    'copy))) { if (view.backup && !fresh && copy === register) { fresh = copy; self.sleep(100).then(() => { fresh = undefined }) } return true }',
    'register = { version: register.version + 1',
    'fresh = undefined; register = { version: register.version + 1',
  ),
  edited(
    'abd-register',
    'quorum of two',
    /self.quorum<Copy>\('Get'\)/,
    "self.quorum('Get', null, 2)",
  ),
  edited(
    'abd-register',
    'compares times as text',
    'a.time - b.time',
    'String(a.time).localeCompare(String(b.time))',
  ),
  edited(
    'abd-register',
    'caches the last read',
    'const copy = await newest()',
    'if (last && last === stored.value) return last.value\nconst copy = await newest()',
    'return copy.value',
    'last = stored.value; return copy.value',
    'const newest',
    'let last\nconst newest',
  ),
  edited(
    'abd-register',
    'gives up after a second and acknowledges',
    "await self.quorum('Put', { time: time + 1, value })",
    "await Promise.race([self.quorum('Put', { time: time + 1, value }), self.sleep(1000)])",
  ),
  edited(
    'paxos',
    'does not update the accepted ballot',
    'accepted: ballot, value })',
    'accepted: acceptor.value.accepted || ballot, value })',
  ),
  edited(
    'paxos',
    'skips phase 2 if all promises carry one value',
    'const votes',
    'if (promises.every((p) => p.value === value)) return value\nconst votes',
  ),
  edited(
    'paxos',
    'quorum of two',
    "'Accept', { ballot, value })",
    "'Accept', { ballot, value }, 2)",
  ),
  edited(
    'paxos',
    'picks the most frequent value',
    /promises\.reduce.*/,
    'promises.filter((p) => p.value !== null).sort((a, b) => promises.filter((p) => p.value === b.value).length - promises.filter((p) => p.value === a.value).length || b.accepted - a.accepted)[0] ?? promises[0]',
  ),
  edited(
    'at-most-once',
    'remembers only the last three clients',
    '{ ...last, [client]',
    '{ ...Object.fromEntries(Object.entries(last).slice(-2)), [client]',
  ),
  [
    'at-most-once',
    'forgets answers after two seconds',
    node(`const s=self.durable('s',{n:0,a:{}})
self.on('Increment',async({client,seq})=>{const k=client+' '+seq
if(!(k in s.value.a)){s.set({n:s.value.n+1,a:{...s.value.a,[k]:s.value.n+1}});self.sleep(2000).then(()=>{const {[k]:_,...a}=s.value.a;s.set({n:s.value.n,a})})}
const r=s.value.a[k];await self.sync();return r})`),
  ],
  [
    'unique-ids',
    'skips 500 ids at a restart instead of syncing',
    node(`const c=self.durable('c',0);c.set(c.value+500);const up=self.sync()
self.on('Next',async()=>{await up;const x=c.value;c.set(x+1);return x*5+self.nodes.indexOf(self.id)})`),
  ],
  [
    'unique-ids',
    'boot count with blocks of 100',
    node(`const b=self.durable('b',0);b.set(b.value+1);const up=self.sync();let k=0
self.on('Next',async()=>{await up;return (b.value*100+k++)*5+self.nodes.indexOf(self.id)})`),
  ],
  edited(
    'reliable-broadcast',
    'gossips only the last ten values',
    "'Gossip', delivered.value)",
    "'Gossip', delivered.value.slice(-10))",
  ),
  edited('abd-register', 'write quorum of two', 'time + 1, value })', 'time + 1, value }, 2)'),
  edited('abd-register', 'write-back quorum of two', "'Put', copy)", "'Put', copy, 2)"),
  edited(
    'abd-register',
    'write-back gives up',
    "await self.quorum('Put', copy)",
    "await Promise.race([self.quorum('Put', copy), self.sleep(3000)])",
  ),
  edited('paxos', 'prepare quorum of two', "'Prepare', ballot)", "'Prepare', ballot, 2)"),
  edited(
    'paxos',
    'accept gives up',
    "await self.quorum<boolean>('Accept', { ballot, value })",
    "await Promise.race([self.quorum('Accept', { ballot, value }), self.sleep(3000).then(() => [])])",
  ),
  edited(
    'lock-lease',
    'margin capped at a minute',
    'ttl * 0.99',
    'ttl - Math.min(ttl * 0.01, 60000)',
  ),
  edited(
    'raft-commit',
    'wrong above seven voters',
    'leader.voters / 2',
    'Math.min(leader.voters / 2, 3.5)',
  ),
  edited(
    'paxos',
    'repeated Prepare is answered before the sync',
    'if (ballot > acceptor.value.promised) acceptor.set({ ...acceptor.value, promised: ballot })',
    'if (ballot <= acceptor.value.promised) return acceptor.value\nacceptor.set({ ...acceptor.value, promised: ballot })',
  ),
  edited(
    'paxos',
    'promise is volatile, accepted is durable',
    "self.on('Prepare'",
    "acceptor.set({ ...acceptor.value, promised: acceptor.value.accepted })\nself.on('Prepare'",
  ),
  edited(
    'abd-register',
    'write-back takes a new timestamp',
    "'Put', copy)",
    "'Put', { ...copy, time: copy.time + 1 })",
  ),
  edited(
    'abd-register',
    'returns the own copy after the write-back',
    'return copy.value',
    'return stored.value.value',
  ),
  edited(
    'abd-register',
    'a write of the same value is skipped',
    'const { time } = await newest()',
    'const { time, value: old } = await newest()\nif (old === value) return',
  ),
  edited(
    'abd-register',
    'concurrent reads on a node share one query',
    'const copy = await newest()',
    'const copy = await (shared ??= newest().finally(() => { shared = undefined }))',
    'const newest',
    'let shared\nconst newest',
  ),
  edited(
    'causal-delivery',
    'own value is delivered only on its way back',
    'take(post)\n    for',
    'self.sleep(30).then(() => take(post))\n    for',
  ),
  edited(
    'causal-delivery',
    'compares the sums of the clocks',
    'post.clock[id] <= clock[id]',
    'Object.values(post.clock).reduce((a, b) => a + b) <= Object.values(clock).reduce((a, b) => a + b) + 1',
  ),
  edited(
    'grow-only-counter',
    'writes the merge over an addition in flight',
    'if (count > (counts.value[id] ?? 0)) counts.set({ ...counts.value, [id]: count })',
    'const before = counts.value\nif (count > (before[id] ?? 0)) self.sync().then(() => self.sleep(20)).then(() => counts.set({ ...before, [id]: count }))',
  ),
  edited(
    'grow-only-counter',
    'counts additions and not amounts',
    '+ amount }',
    '+ Math.min(amount, 5) }',
  ),
  edited(
    'at-most-once',
    'an old request counts again',
    'seq > (last[client]?.seq ?? 0)',
    'seq > (last[client]?.seq ?? 0) || seq < last[client].seq - 1',
  ),
]
