/** Protocols in other styles than the solutions. Each has switches, and is right while all of them are off. */

const node = (body: string) => `export function node(self) {\n${body}\n}`
type Switches<Name extends string> = Partial<Record<Name, true>>

/** Tags of a number, the writer and a durable count of its writes. */
export const abd = (
  on: Switches<
    'twoValues' | 'skipsEqual' | 'volatileCount' | 'localTag' | 'writesBackLocally' | 'timed'
  > = {},
) =>
  node(`const both = self.durable('both', [[0, '', 0], 0]), tag = self.durable('tag', [0, '', 0]), data = self.durable('data', 0)
const own = ${on.volatileCount ? '{ value: 0, set(n) { this.value = n } }' : "self.durable('own', 0)"}
const get = () => ${on.twoValues ? '[tag.value, data.value]' : 'both.value'}
const order = ([a], [b]) => a[0] - b[0] || a[1].localeCompare(b[1]) || a[2] - b[2]
const keep = (copy) => {
  if (order(copy, get()) > 0) { ${on.twoValues ? 'tag.set(copy[0]); data.set(copy[1])' : 'both.set(copy)'} }
  return ${on.timed ? 'self.sleep(100)' : 'self.sync()'}
}
self.on('Query', get)
self.on('Store', keep)
self.on('Write', async ({ value }) => {
  const count = own.value + 1
  own.set(count)
  await self.sync()
  const [[n]] = ${on.localTag ? 'get()' : "(await self.quorum('Query')).sort(order).at(-1)"}
  await self.quorum('Store', [[n + 1, self.id, count], value])
})
self.on('Read', async () => {
  const copies = (await self.quorum('Query')).sort(order)
  ${on.skipsEqual ? 'if (order(copies[0], copies.at(-1)) < 0)' : ''} await ${on.writesBackLocally ? 'keep(' : "self.quorum('Store', "}copies.at(-1))
  return copies.at(-1)[1]
})`)

/** Textbook Paxos with refusals. `backoff` is the wait before attempt `tries + 1`. */
export const paxos = (
  on: Switches<
    | 'keepsPromise'
    | 'volatileRound'
    | 'twoValues'
    | 'unsyncedPromise'
    | 'learnsFromOne'
    | 'highestValue'
  > = {},
  backoff = 'self.random() * 300 * tries',
) =>
  node(`const promised = self.durable('promised', 0), vote = self.durable('vote', null), voted = self.durable('voted', 0)
const round = ${on.volatileRound ? '{ value: 0, set(n) { this.value = n } }' : "self.durable('round', 0)"}
self.on('Prepare', async (ballot) => {
  if (ballot < promised.value) return { ok: false, promised: promised.value }
  promised.set(ballot)
  const known = ${on.twoValues ? 'voted.value > 0 ? { ...vote.value, ballot: voted.value } : null' : 'vote.value'}
  ${on.unsyncedPromise ? '' : 'await self.sync()'}
  return { ok: true, promised: ballot, known }
})
self.on('Accept', async (proposal) => {
  if (proposal.ballot < promised.value) return false
  ${on.keepsPromise ? '' : 'promised.set(proposal.ballot)'}
  voted.set(proposal.ballot)
  vote.set(proposal)
  await self.sync()
  return true
})
self.on('Propose', async ({ value }) => {
  ${on.learnsFromOne ? 'if (vote.value !== null) return vote.value.value' : ''}
  for (let seen = 0, tries = 1; ; await self.sleep(${backoff}), tries++) {
    const next = Math.max(round.value, Math.floor(seen / 10)) + 1
    round.set(next)
    await self.sync()
    const ballot = next * 10 + self.nodes.indexOf(self.id)
    const replies = await self.quorum('Prepare', ballot)
    seen = Math.max(seen, ...replies.map((one) => one.promised))
    if (!replies.every((one) => one.ok)) continue
    const known = replies.flatMap((one) => one.known ?? [])
    const chosen = known.sort((a, b) => ${on.highestValue ? 'b.value.localeCompare(a.value)' : 'b.ballot - a.ballot'})[0]?.value ?? value
    if ((await self.quorum('Accept', { ballot, value: chosen })).every(Boolean)) return chosen
  }
})`)

/** Each node gossips only its own count, once that is on disk. */
export const counter = (on: Switches<'overwrites' | 'tellsUnsynced' | 'lostUpdate'> = {}) =>
  node(`const mine = self.durable('mine', 0), heard = {}
self.on('Add', async ({ amount }) => {
  const before = mine.value
  ${on.lostUpdate ? 'await self.sleep(1)' : ''}
  mine.set(before + amount)
  await self.sync()
})
self.on('Mine', (count, from) => { heard[from] = ${on.overwrites ? 'count' : 'Math.max(count, heard[from] ?? 0)'} })
self.on('Read', () => Object.values(heard).reduce((a, b) => a + b, mine.value))
self.every(250, async () => {
  const count = mine.value
  ${on.tellsUnsynced ? '' : 'await self.sync()'}
  for (const peer of self.peers) self.send(peer, 'Mine', count)
})`)

/** Each node pulls what the others have. */
export const broadcast = (on: Switches<'acksDuplicate' | 'givesUp'> = {}) =>
  node(`const all = self.durable('all', [])
const add = (values) => { const next = [...new Set([...all.value, ...values])]; if (next.length > all.value.length) all.set(next) }
self.on('Broadcast', ({ value }) => {
  ${on.acksDuplicate ? 'if (all.value.includes(value)) return' : ''}
  add([value])
  return self.sync()
})
self.on('Read', () => all.value)
self.on('Pull', () => all.value)
let pulls = 0
self.every(400, () => ${on.givesUp ? '++pulls < 5 &&' : ''} self.peers.forEach(async (peer) => add((await self.call(peer, 'Pull')) ?? [])))`)

export const rpc = (on: Switches<'twoValues' | 'keyedBySeq'> = {}) =>
  node(`const answers = self.durable('answers', {}), count = self.durable('count', 0)
self.on('Increment', async ({ client, seq }) => {
  const key = ${on.keyedBySeq ? 'seq' : "client + ':' + seq"}
  if (!(key in answers.value)) {
    count.set(count.value + 1)
    answers.set({ ...answers.value, [key]: ${on.twoValues ? 'count.value' : 'Object.keys(answers.value).length + 1'} })
  }
  await self.sync()
  return answers.value[key]
})`)

/** Blocks of ids, with one sync for each block. */
export const ids = (on: Switches<'onlyFirstWaits'> = {}) =>
  node(`const limit = self.durable('limit', 0)
let next = limit.value
self.on('Next', async () => {
  const own = next++
  const isFirst = own >= limit.value
  if (isFirst) limit.set(own + 50)
  ${on.onlyFirstWaits ? 'if (isFirst)' : ''} await self.sync()
  return own * 5 + self.nodes.indexOf(self.id)
})`)
