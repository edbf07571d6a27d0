/** For each protocol: an unusual right answer, and wrong ones with the result that they must get. */
import { cards } from '../src/cards.ts'

const node = (body: string) => `export function node(self) {\n${body}\n}`

/** The solution of a challenge with some of its text replaced. */
const editing =
  (id: string) =>
  (...edits: [from: string | RegExp, to: string][]) =>
    edits.reduce(
      (code, [from, to]) => {
        if (code.replace(from, to) === code) throw new Error(`the solution of ${id} has no ${from}`)
        return code.replace(from, to)
      },
      cards.find((card) => card.id === id)?.solution ?? '',
    )

const silent = (...types: string[]) =>
  node(types.map((type) => `self.on('${type}', () => new Promise(() => {}))`).join('\n'))

const rpc = editing('at-most-once')
const ids = editing('unique-ids')
const broadcast = editing('reliable-broadcast')
const counter = editing('grow-only-counter')
const causal = editing('causal-delivery')
const primary = editing('primary-backup')
const abd = editing('abd-register')
const paxos = editing('paxos')

const totals = (merge: string) =>
  node(`const count = self.durable('count', 0)
self.on('Add', async ({ amount }) => {
  count.set(count.value + amount)
  await self.sync()
  for (const peer of self.peers) self.ask(peer, 'Merge', { amount, total: count.value })
})
self.on('Merge', ({ amount, total }) => { count.set(${merge}); return self.sync() })
self.on('Read', () => count.value)`)

const lamport = (isReady: string) =>
  node(`let time = 0
const delivered = [], waiting = []
const ready = (post) => !delivered.includes(post.value) && ${isReady}
const take = (post) => {
  waiting.push(post)
  for (let next; (next = waiting.find(ready)); ) { delivered.push(next.value); time = Math.max(time, next.time) }
}
self.on('Broadcast', ({ value }) => {
  const post = { value, time: time + 1 }
  take(post)
  for (const peer of self.peers) self.ask(peer, 'Post', post)
})
self.on('Post', take)
self.on('Read', () => delivered)`)

export const protocolAnswers = {
  'at-most-once': {
    unusual: node(`const log = self.durable('log', [])
self.on('Increment', ({ client, seq }) => {
  const key = client + ' ' + seq
  if (!log.value.includes(key)) log.set([...log.value, key])
  return self.sync().then(() => log.value.indexOf(key) + 1)
})`),
    tempting: [
      node(`const count = self.durable('count', 0), answers = new Map()
self.on('Increment', async ({ client, seq }) => {
  const key = client + ' ' + seq
  if (!answers.has(key)) { count.set(count.value + 1); answers.set(key, count.value) }
  await self.sync()
  return answers.get(key)
})`),
      'unsafe',
    ],
    trivial: [silent('Increment'), 'no-progress'],
    others: [
      [rpc(['await self.sync()', '']), 'unsafe'],
      [rpc(['seq > (last', 'seq !== (last']), 'unsafe'],
      [rpc(['await self.sync()', 'if (state.value.count > count) await self.sync()']), 'unsafe'],
      [rpc(['state.value.last[client].count', 'state.value.count']), 'unsafe'],
    ],
  },
  'unique-ids': {
    unusual: node(`const reserved = self.durable('reserved', 0)
let next = reserved.value
self.on('Next', async () => {
  const own = next++
  if (own >= reserved.value) reserved.set(own + 100)
  await self.sync()
  return 20000 * (Number(self.id.slice(1)) - 1) + own
})`),
    tempting: [ids(['await self.sync()', '']), 'unsafe'],
    trivial: [silent('Next'), 'no-progress'],
    others: [
      [node("self.on('Next', () => Math.floor(self.random() * 100000))"), 'unsafe'],
      [ids(['return number *', 'return issued.value *']), 'unsafe'],
      [ids(['self.nodes.length', '3']), 'unsafe'],
      [
        ids([
          "self.on('Next', async () => {",
          "self.on('Hi', () => 1)\nself.on('Next', async () => {\nawait self.quorum('Hi')",
        ]),
        'no-progress',
      ],
    ],
  },
  'reliable-broadcast': {
    unusual: node(`const all = self.durable('all', []), own = self.durable('own', [])
const keep = (value) => { if (!all.value.includes(value)) all.set([value, ...all.value]); return self.sync() }
const push = (value) => self.peers.forEach((peer) => self.ask(peer, 'Keep', value))
own.value.forEach(push)
self.on('Broadcast', async ({ value }) => { own.set([...own.value, value]); await keep(value); push(value) })
self.on('Keep', keep)
self.on('Read', () => all.value)`),
    tempting: [
      broadcast(
        [/self\.every\([^]*\}\)/, ''],
        [
          'return self.sync()',
          "if (fresh.length > 0) for (const peer of self.peers) self.send(peer, 'Gossip', fresh)\nreturn self.sync()",
        ],
      ),
      'unsafe',
    ],
    trivial: [node("self.on('Broadcast', () => {})\nself.on('Read', () => [])"), 'unsafe'],
    others: [
      [broadcast(['return self.sync()', '']), 'unsafe'],
      [broadcast(['every(300', 'every(20']), 'no-progress'],
      [
        broadcast([
          /\(\{ value \}.*deliver\(\[value\]\)/,
          "({ value }) => self.quorum('Gossip', [value])",
        ]),
        'no-progress',
      ],
    ],
  },
  'grow-only-counter': {
    unusual: node(`const adds = self.durable('adds', {})
const merge = (more) => { if (Object.keys(more).some((id) => !(id in adds.value))) adds.set({ ...adds.value, ...more }) }
self.on('Add', ({ amount }) => { merge({ [self.random()]: amount }); return self.sync() })
self.on('Merge', merge)
self.on('Read', () => Object.values(adds.value).reduce((a, b) => a + b, 0))
self.every(1000, () => self.peers.forEach((peer) => self.send(peer, 'Merge', adds.value)))`),
    tempting: [totals('count.value + amount'), 'unsafe'],
    trivial: [node("self.on('Add', () => {})\nself.on('Read', () => 0)"), 'unsafe'],
    others: [
      [totals('Math.max(count.value, total)'), 'unsafe'],
      [counter(['await self.sync()', '']), 'unsafe'],
      [counter(['if (count > (counts.value[id] ?? 0)) ', '']), 'unsafe'],
    ],
  },
  'causal-delivery': {
    unusual: node(`const log = []
const merge = (values) => { for (const value of values) if (!log.includes(value)) log.push(value) }
self.on('Broadcast', ({ value }) => merge([value]))
self.on('Log', merge)
self.on('Read', () => log)
self.every(250, () => self.peers.forEach((peer) => self.send(peer, 'Log', log)))`),
    tempting: [lamport('post.time <= time + 1'), 'unsafe'],
    trivial: [node("self.on('Broadcast', () => {})\nself.on('Read', () => [])"), 'unsafe'],
    others: [
      [lamport('true'), 'unsafe'],
      [causal(['post.clock[id] <= clock[id]', 'true']), 'unsafe'],
      [causal(['self.ask(', 'self.send(']), 'unsafe'],
      [causal(['if (delivered.includes(value)) return', '']), 'unsafe'],
    ],
  },
  'primary-backup': {
    unusual: node(`let alone, value = 0, version = 0, queue = Promise.resolve()
self.on('NewView', (view) => { alone = view.primary })
self.on('Copy', (copy) => {
  if (alone) return false
  if (copy.version > version) ({ value, version } = copy)
  return true
})
const serve = (work) => (body) => (queue = queue.then(async () => {
  if ((alone ?? 'n1') !== self.id) return 'not-primary'
  const answer = work(body)
  while (!alone && !(await self.call('n2', 'Copy', { value, version }, 150))) await self.sleep(20)
  return (alone ?? 'n1') === self.id ? answer : 'not-primary'
}))
self.on('Write', serve((body) => { value = body.value; version++ }))
self.on('Read', serve(() => value))`),
    tempting: [primary(['(await confirm(seen))', 'view.primary === self.id']), 'unsafe'],
    trivial: [
      node(
        "self.on('NewView', () => {})\nself.on('Write', () => 'not-primary')\nself.on('Read', () => 'not-primary')",
      ),
      'no-progress',
    ],
    others: [
      [primary(['if (view.backup !== self.id) return false', '']), 'unsafe'],
      [primary(['if (copy.version > register.version) ', '']), 'unsafe'],
      [primary(['(await confirm(register))', '(confirm(register), true)']), 'unsafe'],
      [primary(['view = next', '']), 'no-progress'],
    ],
  },
  'abd-register': {
    unusual: abd(
      ['a.value - b.value', '(a.tag ?? 0) - (b.tag ?? 0)'],
      ['time: time + 1,', 'time: time + 7, tag: self.random(),'],
    ),
    tempting: [abd(["await self.quorum('Put', copy)", '']), 'unsafe'],
    trivial: [silent('Write', 'Read'), 'no-progress'],
    others: [
      [abd(['{ time } = await newest()', '{ time } = stored.value']), 'unsafe'],
      [abd([' || a.value - b.value', '']), 'unsafe'],
      [abd(['await self.sync()', '']), 'unsafe'],
      [abd([/quorum\('Put', (.*)\)/g, "quorum('Put', $1, self.nodes.length)"]), 'no-progress'],
    ],
  },
  paxos: {
    unusual: paxos(
      ['const round =', 'let chosen\nconst round ='],
      ['round.set(', 'if (chosen) return chosen\nround.set('],
      ['votes.every(Boolean)) return value', 'votes.every(Boolean)) return (chosen = value)'],
      ['+ self.nodes.indexOf(self.id)', '+ 9 - self.nodes.indexOf(self.id)'],
      ['300 * tries', '200'],
    ),
    tempting: [
      paxos([/promises\.reduce.*/, 'promises.find((one) => one.value !== null) ?? promises[0]']),
      'unsafe',
    ],
    trivial: [node("self.on('Propose', ({ value }) => value)"), 'unsafe'],
    others: [
      [
        paxos([
          /promises\.reduce.*/,
          'promises.findLast((one) => one.value !== null) ?? promises[0]',
        ]),
        'unsafe',
      ],
      [paxos(['if (ballot < acceptor.value.promised) return false', '']), 'unsafe'],
      [paxos(['await self.sync()\n    return true', 'return true']), 'unsafe'],
      [
        paxos([
          /self\.durable<Acceptor>\('acceptor', (.*)\)/,
          '{ value: $1, set(next) { this.value = next } }',
        ]),
        'unsafe',
      ],
      [node("self.on('Propose', () => 'A')"), 'unsafe'],
    ],
  },
}
