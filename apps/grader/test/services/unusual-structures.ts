import { type Answer, edited, node } from './edited.ts'

/** Right answers that batch, queue or wait long. */
export const unusualStructures: readonly Answer[] = [
  [
    'at-most-once',
    'commits requests in groups',
    node(`const log = self.durable('log', { count: 0, last: {} })
let queue = [], isRunning = false
const commit = async () => {
  for (isRunning = true; queue.length > 0; ) {
    await self.sleep(5)
    const batch = queue.splice(0), last = { ...log.value.last }
    let { count } = log.value
    for (const { client, seq } of batch) if (seq > (last[client]?.[0] ?? 0)) last[client] = [seq, ++count]
    log.set({ count, last })
    await self.sync()
    for (const { client, reply } of batch) reply(last[client][1])
  }
  isRunning = false
}
self.on('Increment', ({ client, seq }) => new Promise((reply) => { queue.push({ client, seq, reply }); if (!isRunning) commit() }))`),
  ],
  [
    'reliable-broadcast',
    'sends each peer batches of its log, with a backoff of up to a second',
    node(`const log = self.durable('log', [])
const append = (values) => {
  const fresh = values.filter((one) => !log.value.includes(one))
  if (fresh.length > 0) log.set([...log.value, ...fresh])
  return self.sync()
}
self.on('Broadcast', ({ value }) => append([value]))
self.on('Append', async (values) => { await append(values); return true })
self.on('Read', () => log.value)
self.peers.forEach(async (peer) => {
  for (let next = 0, waitMs = 150; ; await self.sleep(waitMs)) {
    const batch = log.value.slice(next)
    if (batch.length === 0) continue
    if (await self.call(peer, 'Append', batch)) { next += batch.length; waitMs = 150 }
    else waitMs = Math.min(1_000, 2 * waitMs)
  }
})`),
  ],
  edited(
    'abd-register',
    'shares a query between the requests that came before it began',
    'const { time } = await newest()',
    'const { time } = await batched()',
    'const copy = await newest()',
    'const copy = await batched()',
    "self.on('Write'",
    `let next
const batched = () => (next ??= self.sleep(15).then(() => { next = undefined; return newest() }))
self.on('Write'`,
  ),
  edited(
    'paxos',
    'has one proposer for all requests, and a backoff of up to two seconds',
    "self.on('Propose', async ({ value: own }: { value: string }) => {",
    "let outcome\nself.on('Propose', ({ value }) => (outcome ??= propose(value)))\nconst propose = (async (own) => {",
    'self.random() * 300 * tries',
    '(0.25 + 0.75 * self.random()) * Math.min(2_000, 200 * 2 ** tries)',
  ),
]
