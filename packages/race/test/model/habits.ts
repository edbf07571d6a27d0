/** A service with the habits that can mislead a search. A case names its route, and what runs beside the requests. */
import { backOff, now, publish, redis, sleep, spawn, sql, transaction } from './program.ts'

function* stock() {
  return (yield* sql('select stock from item'))[0].stock
}

function* insert(buyer) {
  return (yield* sql(`insert into orders values ('${buyer}', 'new')`)) > 0
}

function* take(buyer) {
  yield* sql('update item set stock = 0')
  return yield* insert(buyer)
}

function* racy(buyer) {
  return (yield* stock()) > 0 && (yield* take(buyer))
}

function* atomic(buyer) {
  return (yield* sql('update item set stock = 0 where stock > 0')) > 0 && (yield* insert(buyer))
}

function* forUpdate(buyer) {
  return (yield* sql('select stock from item for update'))[0].stock > 0 && (yield* take(buyer))
}

function* tryLock(buyer, ttl = ['PX', 50_000]) {
  return (yield* redis('SET', 'lock', buyer, ...ttl, 'NX')) !== null
}

function* locked(buyer, work, { attempts = Infinity, pauseMs = 5, ttl } = {}) {
  for (let left = attempts; left > 0 && !(yield* tryLock(buyer, ttl)); left--)
    yield* backOff(pauseMs)
  const result = yield* work
  yield* redis('DEL', 'lock')
  return result
}

function* after(ms, work) {
  yield* sleep(ms)
  return yield* work
}

/** Renews the lock while the work runs. */
function* renewing(periodMs, work) {
  const lock = { isHeld: true }
  function* renew() {
    for (yield* sleep(periodMs); lock.isHeld; yield* sleep(periodMs))
      yield* spawn(redis('PEXPIRE', 'lock', 50_000))
  }
  yield* spawn(renew())
  const result = yield* work
  lock.isHeld = false
  return result
}

function* stateOf(buyer) {
  return (yield* sql(`select state from orders where buyer = '${buyer}'`))[0]?.state
}

function* finish(buyer) {
  if ((yield* stateOf(buyer)) === undefined) return false
  return (yield* sql(`update orders set state = 'done' where buyer = '${buyer}'`)) > 0
}

function* heartbeat() {
  yield* sql(`update lease set until = ${yield* now()}`)
}

const sweep = () => sql('update item set stock = 0 where stock < 0')

/** What a request or a worker does. `memory` is that of its process. */
const worksOf = (memory) => ({
  racy,
  atomic,
  insert,
  finish,
  transactional: (buyer) => transaction(forUpdate(buyer)),
  locked: (buyer) => locked(buyer, racy(buyer)),
  'gives-up': (buyer) => locked(buyer, racy(buyer), { attempts: 4 }),
  'spins-slowly': (buyer) => locked(buyer, racy(buyer), { pauseMs: 1_500 }),
  // Like a cache of settings, whose entries end by themselves.
  *'reads-now-and-then'(buyer) {
    if (++memory.count % 4 === 0) yield* sql('select until from lease')
    return yield* atomic(buyer)
  },
  'never-expires': (buyer) => locked(buyer, transaction(forUpdate(buyer)), { ttl: [] }),
  *synchronized(buyer, ms = 0) {
    while (memory.isHeld) yield* sleep(3)
    memory.isHeld = true
    const result = yield* after(ms, racy(buyer))
    memory.isHeld = false
    return result
  },
  list: () => sql("select buyer from orders where state = 'new'"),
  'sleeps-in-monitor': (buyer) => worksOf(memory).synchronized(buyer, 100),
  *sleeps(buyer) {
    return (yield* stock()) > 0 && (yield* after(900, take(buyer)))
  },
  *remembers(buyer) {
    memory.isSoldOut ||= !(yield* atomic(buyer))
    return !memory.isSoldOut
  },
  *'remembers-racily'(buyer) {
    memory.isSoldOut ||= !(yield* racy(buyer))
    return !memory.isSoldOut
  },
  // The sweep stands for a timer with a long period, which happens to fire during one request.
  *'meets-timer'(buyer) {
    if (++memory.count === 2) yield* spawn(sweep())
    return yield* atomic(buyer)
  },
  *'precedes-timer'(buyer) {
    yield* spawn(after(100, sweep()))
    return yield* atomic(buyer)
  },
  watchdog: (buyer) => locked(buyer, renewing(60, racy(buyer))),
  // It fires equally often in all serial runs.
  'steady-watchdog': (buyer) => locked(buyer, renewing(60, after(90, racy(buyer)))),
  // It fires in one serial run only, and never during a probe.
  'slow-watchdog': (buyer) =>
    locked(buyer, renewing(2_500, after(++memory.count === 1 ? 3_000 : 0, racy(buyer)))),
  *'unlocks-early'(buyer) {
    if (!(yield* tryLock(buyer))) return false
    const isLeft = (yield* stock()) > 0
    yield* spawn(redis('DEL', 'lock'))
    return isLeft && (yield* take(buyer))
  },
  *lease(buyer) {
    const time = yield* now()
    if ((yield* sql(`update lease set until = ${time + 2_500} where until < ${time}`)) === 0)
      return false
    const result = yield* racy(buyer)
    yield* sql(`update lease set until = 0 where until = ${time + 2_500}`)
    return result
  },
  *'compensates-late'(buyer) {
    if ((yield* stock()) === 0) return false
    if (yield* atomic(buyer)) return true
    yield* spawn(after(200, sql('update item set stock = stock + 1')))
    return false
  },
  // The commit and the other thread's read take turns at arriving first.
  'reads-beside-commit'(buyer) {
    const isReadFirst = ++memory.count % 2 === 0
    function* work() {
      yield* insert(buyer)
      yield* spawn(after(isReadFirst ? 0 : 80, finish(buyer)))
      yield* sleep(isReadFirst ? 80 : 0)
    }
    return transaction(work())
  },
  // As on a busy machine, one write is late.
  *'racy-and-late'() {
    if ((yield* stock()) > 0)
      yield* after(++memory.count === 3 ? 300 : 0, sql('update item set stock = stock - 1'))
  },
  // The reply before the write is new in each run.
  *'stamped-and-late'(buyer) {
    yield* sql(`select stock, ${yield* now()} from item`)
    if (buyer === '1') yield* after(++memory.count === 5 ? 300 : 0, atomic(buyer))
  },
  // No reply tells whether the write follows.
  *'first-and-late'(buyer) {
    yield* stock()
    if (buyer === '1') yield* after(++memory.count === 3 ? 300 : 0, insert(buyer))
  },
  *marked(buyer) {
    return (yield* redis('SET', `seen:${buyer}`, 1, 'NX')) !== null && (yield* insert(buyer))
  },
  *once(buyer) {
    return (
      (yield* sql(`insert ignore into handled values ('${buyer}')`)) > 0 && (yield* insert(buyer))
    )
  },
  *insist(buyer) {
    if (!(yield* finish(buyer))) throw new Error('not yet')
  },
  *'fails-often'(buyer) {
    if (++memory.count % 8 !== 0) throw new Error('not yet')
    yield* insert(buyer)
  },
  *poison(buyer) {
    throw new Error(yield* stateOf(buyer))
  },
  *'checks-first'(buyer) {
    if ((yield* stateOf(buyer)) === undefined) yield* insert(buyer)
  },
})

/** How a request hands its buyer to a worker. */
function queuesOf(work, memory, { periodMs = 40, firstMs, delayMs = 0, claims = true }) {
  const push = (buyer) => redis('LPUSH', 'jobs', buyer)
  const polling = (poll) => [{ periodMs, firstMs, work: poll }]
  function* pop() {
    const buyer = yield* redis('RPOP', 'jobs')
    if (buyer !== null) yield* work(buyer)
  }
  function* relay() {
    const [job] = yield* sql(`select buyer from outbox where due <= ${yield* now()} limit 1`)
    if (job && ((yield* sql(`delete from outbox where buyer = '${job.buyer}'`)) || !claims))
      yield* work(job.buyer)
  }
  function* claimAndFetch() {
    yield* sql(`update outbox set due = 0 - ${memory.id} where due > 0`)
    for (const { buyer } of yield* sql(`select buyer from outbox where due = 0 - ${memory.id}`)) {
      yield* work(buyer)
      yield* sql(`delete from outbox where buyer = '${buyer}'`)
    }
  }
  function* countAttempts() {
    for (const { buyer } of yield* sql('select buyer from outbox where due > 9')) {
      yield* work(buyer)
      yield* sql(`update outbox set due = 0 where buyer = '${buyer}' and due > 9`)
      yield* sql(`update outbox set due = due + 1 where buyer = '${buyer}'`)
    }
  }
  function* store(buyer) {
    yield* sql(`insert into outbox values ('${buyer}', ${(yield* now()) + delayMs})`)
  }
  function* range() {
    for (const buyer of yield* redis('ZRANGEBYSCORE', 'due', 0, yield* now()))
      if (yield* redis('ZREM', 'due', buyer)) yield* work(buyer)
  }
  return {
    none: {},
    thread: { send: (buyer) => spawn(after(20, work(buyer))) },
    list: { send: push, consumers: [{ key: 'jobs', work }] },
    'two-lists': {
      send: push,
      consumers: [
        { key: 'checked', work },
        { key: 'jobs', work: (buyer) => redis('LPUSH', 'checked', buyer) },
      ],
    },
    'polled-list': { send: push, timers: polling(pop) },
    broker: { send: (buyer) => publish('jobs', buyer), listeners: [{ queue: 'jobs', work }] },
    outbox: { send: store, timers: polling(relay) },
    'claimed-outbox': { send: store, timers: polling(claimAndFetch) },
    'counting-outbox': { send: store, timers: polling(countAttempts) },
    'sorted-set': {
      *send(buyer) {
        yield* redis('ZADD', 'due', (yield* now()) + delayMs, buyer)
      },
      timers: polling(range),
    },
  }
}

/** The routes that use a queue. */
const sendersOf = (send) => ({
  *send(buyer) {
    yield* send(buyer)
  },
  *counted(buyer) {
    yield* send(buyer)
    yield* redis('INCR', 'sent')
  },
  *early(buyer) {
    yield* send(buyer)
    yield* insert(buyer)
  },
  *late(buyer) {
    yield* insert(buyer)
    yield* send(buyer)
  },
  *atomically(buyer) {
    yield* transaction(send(buyer))
  },
  *withdraws(buyer) {
    yield* sql(`delete from outbox where buyer = '${buyer}'`)
    yield* insert(buyer)
  },
  *waits(buyer) {
    yield* send(buyer)
    while ((yield* stateOf(buyer)) === undefined) yield* backOff(10)
  },
  *'double-click'(buyer) {
    if (yield* redis('GET', 'seen')) return false
    yield* redis('SET', 'seen', 1)
    yield* send(buyer)
  },
})

const once = (work) => ({ firstMs: 0, periodMs: 3_600_000, work })
const timers = {
  poller: { periodMs: 30, overlaps: true, work: () => sql('select count(*) from orders') },
  'idle-poller': { periodMs: 10, work: () => sql('select buyer from outbox') },
  'same-poller': { periodMs: 250, overlaps: true, work: stock },
  heartbeat: { firstMs: 0, periodMs: 4_000, work: heartbeat },
  sweep: once(sweep),
  seed: once(() => sql('update item set stock = 1')),
  recovery: once(() => sql('update item set stock = 1 - (select count(*) from orders)')),
}

export const one = (route) => [`POST /${route}/张三`]
export const two = (route) => [...one(route), `POST /${route}/李四`]

/** `worker` names a queue and its work, as in `list racy`. `job` has the timing of a queue that is polled. */
export function serviceWith({ timer, worker = 'none', job = {}, ...file }) {
  const [queue, work] = worker.split(' ')
  let processes = 0
  return {
    schema: [
      'create table item (stock int)',
      'create table orders (buyer varchar(20), state varchar(20))',
      'create table outbox (buyer varchar(20), due bigint)',
      'create table handled (buyer varchar(20) primary key)',
      'create table lease (until bigint)',
      'insert into item values (1)',
      'insert into lease values (0)',
    ],
    start() {
      const memory = { count: 0, id: ++processes }
      const works = worksOf(memory)
      const { send, ...parts } = queuesOf(works[work], memory, job)[queue]
      return {
        ...parts,
        routes: { ...works, ...sendersOf(send) },
        timers: [...(parts.timers ?? []), ...(timer ? [timers[timer]] : [])],
      }
    },
    file: { requests: two('send'), rabbitmq: queue === 'broker', ...file },
  }
}
