/** Jobs in the forms that services give them: behind a lock, on `setInterval`, with batches and with delays. */
import { describe, expect, test } from 'vitest'
import { nothingFound, outline, undecided, violated } from '../outcomes.ts'
import { searchModel } from './deployment.ts'
import { now, publish, redis, sleep, spawn, sql, transaction } from './program.ts'

const schema = [
  'create table item (stock int)',
  'create table outbox (buyer int, sent int, shop_id int, paid int, due bigint)',
  'create table mails (buyer int)',
  'create table locks (until bigint)',
  'insert into item values (1)',
  'insert into locks values (0)',
]
const halfHourMs = 1_800_000
const seldom = { firstMs: 0, periodMs: 60_000 }
const one = { requests: ['POST /go/1'], invariant: 'select count(*) = 1 from mails' }
/** It holds whatever a job does, so only a doubt keeps a search from being cleared. */
const harmless = { invariant: 'select count(*) < 9 from outbox', bound: 0 }

const mail = (buyer) => sql(`insert into mails values (${buyer})`)
const markSent = (buyer) => sql(`update outbox set sent = 1 where buyer = ${buyer} and sent = 0`)
const unsent = (suffix = '') => sql(`select buyer from outbox where sent = 0${suffix}`)

function* store(buyer) {
  yield* sql(`insert into outbox values (${buyer}, 0, 1, 0, ${(yield* now()) + halfHourMs})`)
}

function* send(rows) {
  for (const { buyer } of rows) {
    yield* mail(buyer)
    yield* markSent(buyer)
  }
}

function* relay(suffix) {
  yield* send(yield* unsent(suffix))
}

function* claimingRelay() {
  for (const { buyer } of yield* unsent()) if (yield* markSent(buyer)) yield* mail(buyer)
}

function* withKey(work) {
  if ((yield* redis('SET', 'lock', 1, 'PX', 30_000, 'NX')) === null) return []
  const result = yield* work
  yield* redis('DEL', 'lock')
  return result
}

/** As ShedLock does it. */
function* withRow(work) {
  const time = yield* now()
  if (!(yield* sql(`update locks set until = ${time + halfHourMs} where until <= ${time}`))) return
  yield* work
  yield* sql(`update locks set until = ${yield* now()}`)
}

/** Checks the stock once for all buyers. */
function* sell(buyers) {
  if ((yield* sql('select stock from item for update'))[0].stock <= 0) return
  for (const _ of buyers) yield* sql('update item set stock = stock - 1')
}

function search(work, { timer, go = store, ...file }) {
  const start = () => ({ routes: { go }, timers: [{ periodMs: 100, work, ...timer }] })
  return searchModel({ schema, start, file: { requests: ['POST /go/1', 'POST /go/2'], ...file } })
}

describe('a relay on two replicas', () => {
  function* unlocksEarly() {
    yield* send(yield* withKey(unsent()))
  }

  test.each([
    ['behind a lock in Redis', () => withKey(relay()), {}, nothingFound],
    ['behind a lock in a table', () => withRow(relay()), {}, nothingFound],
    ['whose lock expires', () => withKey(relay()), { faults: ['expire'] }, violated],
    ['whose lock covers only the poll', unlocksEarly, {}, violated],
    ['in a transaction', () => transaction(relay()), {}, violated],
    ['that locks its rows', () => transaction(relay(' for update')), {}, nothingFound],
  ])('%s', async (_, work, file, expected) => {
    expect(await search(work, { ...one, replicas: 2, ...file })).toMatchObject(expected)
  })

  test('does not take a heartbeat for its lock', async () => {
    const heartbeat = { periodMs: 20, work: () => redis('SET', 'alive', 1) }
    // The second replica sends many heartbeats while its poll is awaited.
    const periodsMs = [50, 1_700]
    const start = () => ({
      routes: { go: store },
      timers: [heartbeat, { periodMs: periodsMs.shift(), work: relay }],
    })
    const file = { ...one, replicas: 2, bound: 1 }
    expect(await searchModel({ schema, start, file })).toMatchObject(violated)
  })

  test('waits for no poll of a replica that is locked out', async () => {
    const invariant = 'select count(*) = 2 from mails'
    const result = await search(() => withKey(relay()), { invariant, bound: 1 })
    expect(result).toMatchObject(nothingFound)
    expect(result.elapsedMs).toBeLessThan(30_000 + 500 * result.coverage.schedules)
  })
})

test('a poll whose work cannot be counted comes again after a commit', async () => {
  function* work() {
    const [row] = yield* sql('select (select count(*) from outbox where sent = 0)')
    if (Object.values(row)[0] > 0) yield* claimingRelay()
  }
  const go = (buyer) => transaction(store(buyer))
  expect(await search(work, { ...one, go })).toMatchObject({
    ...nothingFound,
    coverage: { repaired: 0 },
  })
})

describe('a timer that does not wait for its last round', () => {
  const timer = { overlaps: true }

  test('races with itself in one process', async () => {
    expect(await search(relay, { ...one, timer })).toMatchObject(violated)
    expect(await search(relay, one)).toMatchObject(nothingFound)
  })

  test('does not use up the pool with its held polls', async () => {
    const file = { invariant: 'select count(*) = 2 from mails', timer }
    expect(await search(claimingRelay, file)).toMatchObject(nothingFound)
  })
})

describe('a job that writes counters back', () => {
  const go = () => redis('INCR', 'views:1')
  const file = { invariant: 'select stock = 3 from item', bound: 1, go }
  const add = (count) => sql(`update item set stock = stock + ${count}`)
  function* readAndDelete(key) {
    yield* add((yield* redis('GET', key)) ?? 0)
    yield* redis('DEL', key)
  }
  function* take(key) {
    const count = yield* redis('GETDEL', key)
    if (count !== null) yield* add(count)
  }
  function* each(work) {
    for (const key of yield* redis('KEYS', 'views:*')) yield* work(key)
  }

  test.each([
    ['loses one before its DEL', () => each(readAndDelete), {}, violated],
    ['loses none with GETDEL', () => each(take), {}, nothingFound],
    ['may poll by GETDEL', () => take('views:1'), {}, nothingFound],
    ['is a doubt if it is slow', () => each(take), seldom, undecided('pending-work')],
  ])('%s', async (_, work, timer, expected) => {
    expect(await search(work, { ...file, timer })).toMatchObject(expected)
  })
})

describe('a batch', () => {
  const file = { invariant: 'select stock >= 0 from item', bound: 1 }

  test('is collected from a list', async () => {
    function* drain() {
      const buyers = []
      for (let buyer; (buyer = yield* redis('RPOP', 'jobs')) !== null;) buyers.push(buyer)
      if (buyers.length > 0) yield* transaction(sell(buyers))
    }
    const result = await search(drain, { ...file, go: (buyer) => redis('LPUSH', 'jobs', buyer) })
    expect(result).toMatchObject(violated)
    expect(outline(result.finding.steps).filter((step) => step === 'C RPOP')).toHaveLength(3)
  })

  test.each([
    ['is a doubt', (buyers) => buyers.splice(0), undecided('prefetched-message')],
    ['of one passes', (buyers) => buyers.splice(0, 1), nothingFound],
  ])('behind a listener that acknowledges first %s', async (_, take, expected) => {
    function start() {
      const buyers = []
      function* flush() {
        yield* sleep(50)
        const batch = take(buyers)
        if (batch.length > 0) yield* transaction(sell(batch))
      }
      function* work(buyer) {
        buyers.push(buyer)
        yield* spawn(flush())
      }
      const go = (buyer) => publish('jobs', buyer)
      return { routes: { go }, listeners: [{ queue: 'jobs', work }] }
    }
    const requests = ['POST /go/1', 'POST /go/2']
    expect(
      await searchModel({ schema, start, file: { ...file, requests, rabbitmq: true } }),
    ).toMatchObject(expected)
  })
})

describe('work that is left', () => {
  const pending = undecided('pending-work')
  const asking = (text) =>
    function* () {
      yield* sql(text.replace('NOW', yield* now()))
    }

  test.each([
    ['select buyer from outbox where paid = 0', pending],
    ['select buyer from outbox where shop_id = 1 and due < NOW', pending],
    ['select buyer from outbox where shop_id = 1', nothingFound],
    ['delete from outbox where due < NOW', pending],
  ])('for a first round of %s', async (text, expected) => {
    expect(await search(asking(text), { ...harmless, timer: seldom })).toMatchObject(expected)
  })

  test('for a cleanup of a table that the invariant does not read is none', async () => {
    function* go(buyer) {
      yield* store(buyer)
      yield* mail(buyer)
    }
    const file = { invariant: 'select count(*) = 2 from mails', go }
    expect(await search(asking('delete from outbox where due < NOW'), file)).toMatchObject(
      nothingFound,
    )
  })

  test('is not what a request adds to a key that the start has found missing', async () => {
    function* go(buyer) {
      yield* redis('INCR', 'visits')
      yield* store(buyer)
    }
    const result = await search(() => redis('GET', 'visits'), { ...harmless, timer: seldom, go })
    expect(result).toMatchObject(nothingFound)
    expect(result.coverage.background).toEqual([])
  })

  test.each([
    ['a time', 1, {}, pending],
    ['the score of BullMQ', 4_096, {}, pending],
    ['a key that is ignored', 4_096, { ignore: ['delayed'] }, nothingFound],
  ])("for a job queue's script, with %s", async (_, factor, file, expected) => {
    function* go(buyer) {
      yield* store(buyer)
      yield* redis('ZADD', 'delayed', ((yield* now()) + halfHourMs) * factor, buyer)
    }
    const work = () => redis('EVAL', 'next job', 1, 'delayed')
    expect(await search(work, { ...harmless, timer: seldom, go, ...file })).toMatchObject(expected)
  })

  test('accuses no service whose invariant needs that work', async () => {
    const file = { invariant: 'select count(*) = 2 from mails', timer: seldom }
    expect(await search(relay, file)).toMatchObject({ ...pending, finding: { type: 'invariant' } })
  })

  test('hides no race of the requests', async () => {
    function* go(buyer) {
      yield* store(buyer)
      if ((yield* sql('select stock from item'))[0].stock > 0)
        yield* sql('update item set stock = stock - 1')
    }
    const file = { invariant: 'select stock >= 0 from item', timer: seldom, go }
    expect(await search(relay, file)).toMatchObject(violated)
  })
})
