/** Generates small services. A `design` decides whether one is correct, and its `surroundings` must not matter. */
import * as fc from 'fast-check'
import { backOff, now, publish, redis, sleep, spawn, sql, transaction } from './program.ts'

const halfHourMs = 1_800_000

/** Sells the last item, with one look at the stock for all `buyers`. `scope` puts a transaction within the guard, or around it. */
function* sell({ guard, scope, write }, buyers) {
  function* take() {
    const [{ stock }] = yield* sql(
      `select stock from item${guard === 'row-lock' ? ' for update' : ''}`,
    )
    if (stock <= 0) return false
    const condition = write === 'conditional' ? ' where stock > 0' : ''
    for (const buyer of buyers) {
      if ((yield* sql(`update item set stock = stock - 1${condition}`)) === 0) return false
      yield* sql(`insert into orders values (${buyer}, 'new', 0)`)
    }
    return true
  }
  function* guarded(work) {
    if (guard === 'none' || guard === 'row-lock') return yield* work
    while ((yield* redis('SET', 'lock', buyers[0], 'PX', 30_000, 'NX')) === null) {
      if (guard === 'try-lock') return false
      yield* backOff(20)
    }
    const result = yield* work
    yield* redis('DEL', 'lock')
    return result
  }
  if (scope === 'around') return yield* transaction(guarded(take()))
  return yield* guarded(scope === 'within' ? transaction(take()) : take())
}

/** The ways in which a request gets `work` done: what it does with its buyer, and what each process runs for that. */
function carriersOf(work, { job, delayMs, prefetch }) {
  const outbox = (handle, claims) => ({
    hand: (buyer) => sql(`insert into outbox values (${buyer}, 0)`),
    timers: [
      {
        ...job,
        *work() {
          for (const { id } of yield* sql('select id from outbox where sent = 0'))
            if ((yield* sql(`update outbox set sent = 1 where id = ${id} and sent = 0`)) || !claims)
              yield* handle(id)
        },
      },
    ],
  })
  function* afterResponse(buyer) {
    yield* sleep(delayMs)
    yield* work(buyer)
  }
  function* poll() {
    const buyer = yield* redis('RPOP', 'jobs')
    if (buyer !== null) yield* work(buyer)
  }
  function* handOver(buyer) {
    yield* redis('INCR', 'accepted')
    yield* spawn(afterResponse(buyer))
  }
  const push = (buyer) => redis('LPUSH', 'jobs', buyer)
  const listeners = [{ queue: 'orders', work, prefetch }]
  const behindBroker = (queue, listener) => ({
    hand: (buyer) => publish(queue, buyer),
    listeners: [{ queue, work, prefetch, ...listener }],
  })
  function* pollBatch() {
    const buyers = []
    for (const { id } of yield* sql('select id from outbox where sent = 0'))
      if (yield* sql(`update outbox set sent = 1 where id = ${id} and sent = 0`)) buyers.push(id)
    if (buyers.length > 0) yield* work(...buyers)
  }
  return {
    request: { hand: work, answers: true },
    thread: { hand: handOver },
    list: { hand: push, consumers: [{ key: 'jobs', work }] },
    'polled-list': { hand: push, timers: [{ ...job, work: poll }] },
    broker: behindBroker('orders'),
    'single-consumer': behindBroker('single'),
    'thread-pool': behindBroker('single', { style: 'pool', prefetch: 10 }),
    'batch-listener': behindBroker('orders', { style: 'batch', prefetch: 10 }),
    'batch-job': { ...outbox(), timers: [{ ...job, work: pollBatch }] },
    outbox: outbox(work, true),
    'unclaimed-outbox': outbox(work, false),
    'outbox-to-broker': { ...outbox((id) => publish('orders', id), true), listeners },
  }
}

function saleOf(design, surroundings) {
  const carriers = carriersOf((...buyers) => sell(design, buyers), surroundings)
  const { hand, answers, ...background } = carriers[design.carrier]
  function* buy(buyer) {
    const result = yield* hand(buyer)
    return answers ? result : 'accepted'
  }
  return {
    ...background,
    routes: { buy },
    requests: ['POST /buy/1', 'POST /buy/2'],
    invariant: 'select count(*) <= 1 from orders',
  }
}

/** An order is cancelled after half an hour, which puts its item back. Beside it comes its payment, or another order. */
function timeoutOf({ delay, write, second }, { job }) {
  function* cancel(id) {
    const [row] = yield* sql(`select state from orders where id = ${id}`)
    if (row?.state !== 'new') return
    const condition = write === 'conditional' ? " and state = 'new'" : ''
    if (yield* sql(`update orders set state = 'cancelled' where id = ${id}${condition}`))
      yield* sql('update item set stock = stock + 1')
  }
  function* place(id) {
    if ((yield* sql('update item set stock = stock - 1 where stock > 0')) === 0) return false
    const due = delay === 'table' ? (yield* now()) + halfHourMs : 0
    return (yield* sql(`insert into orders values (${id}, 'new', ${due})`)) > 0
  }
  function* settle(id) {
    if ((yield* sql(`update orders set state = 'paid' where id = ${id} and state = 'new'`)) === 0)
      return false
    return (yield* sql(`insert into payments values (${id})`)) > 0
  }
  function* order(id) {
    if (!(yield* transaction(place(id)))) return false
    if (delay === 'message') yield* publish('delay', id)
    if (delay === 'sorted-set') yield* redis('ZADD', 'due', (yield* now()) + halfHourMs, id)
    return true
  }
  function* pollTable() {
    for (const { id } of yield* sql(
      `select id from orders where state = 'new' and due <= ${yield* now()}`,
    ))
      yield* cancel(id)
  }
  function* pollSet() {
    for (const id of yield* redis('ZRANGEBYSCORE', 'due', 0, yield* now()))
      if (yield* redis('ZREM', 'due', id)) yield* cancel(id)
  }
  return {
    ...(delay === 'message'
      ? { listeners: [{ queue: 'orders', work: cancel }] }
      : { timers: [{ ...job, firstMs: 0, work: delay === 'table' ? pollTable : pollSet }] }),
    routes: { order, pay: (id) => transaction(settle(id)) },
    requests: ['POST /order/1', second === 'payment' ? 'POST /pay/1' : 'POST /order/2'],
    invariant:
      "select stock + (select count(*) from orders where state <> 'cancelled') = 1 and " +
      "(select count(*) from payments) = (select count(*) from orders where state = 'paid') from item",
  }
}

/** Timers that give the service no work. */
const bystanders = {
  'empty-table': () => sql('select id from mail where sent = 0'),
  'count-of-orders': () => sql('select count(*) from orders'),
  'same-statement': () => sql('select stock from item'),
  sweep: () => sql('update item set stock = 0 where stock < 0 - 9'),
  *heartbeat() {
    yield* sql(`update lease set until = ${(yield* now()) + 9_000}`)
  },
}

export function shopOf(design, surroundings = {}) {
  const { bystander, filterReads = 0, hasLogin, hasInvariant = true, file } = surroundings
  const parts = (design.delay ? timeoutOf : saleOf)(design, {
    job: { periodMs: 100 },
    delayMs: 20,
    ...surroundings,
  })
  const { routes, requests, invariant, timers = [], listeners } = parts
  const filtered = ([name, route]) => [
    name,
    function* (argument) {
      for (let id = 0; id < filterReads; id++) yield* sql(`select id from config where id = ${id}`)
      return yield* route(argument)
    },
  ]
  const login = () => redis('SET', 'limit:login', 1, 'PX', 60_000)
  return {
    schema: [
      'create table item (stock int)',
      'create table orders (id int, state varchar(20), due bigint)',
      'create table payments (id int)',
      'create table outbox (id int primary key, sent int)',
      'create table mail (id int primary key, sent int)',
      'create table config (id int primary key)',
      'create table lease (until bigint)',
      'insert into item values (1)',
      'insert into lease values (0)',
    ],
    queues: { delay: { ttlMs: halfHourMs, to: 'orders' }, single: { hasSingleConsumer: true } },
    invariant,
    start: () => ({
      ...parts,
      routes: { ...Object.fromEntries(Object.entries(routes).map(filtered)), login },
      timers: bystander ? [...timers, { ...bystander, work: bystanders[bystander.type] }] : timers,
    }),
    file: {
      requests,
      faults: design.expires ? ['expire'] : [],
      rabbitmq: listeners !== undefined,
      ...(hasInvariant && { invariant }),
      ...(hasLogin && { setup: ['POST /login'] }),
      ...file,
    },
  }
}

/** Whether a search must be undecided, because it cannot run some of the code: a job that comes too late, or two messages in one consumer. */
export function isOutOfReach({ carrier, delay, expires }, { job }) {
  if (delay !== undefined) return delay !== 'message' || !expires
  if (carrier === 'thread-pool' || carrier === 'batch-listener') return true
  return /polled|outbox|job/.test(carrier) && job.periodMs > 2_000
}

const weighted = (weights) =>
  fc.oneof(...weights.map(([value, weight]) => ({ arbitrary: fc.constant(value), weight })))
const sometimes = (arbitrary, freq = 2) => fc.option(arbitrary, { nil: undefined, freq })
const plain = (model) => fc.record(model, { noNullPrototype: true })
const write = fc.constantFrom('blind', 'conditional')

/** A thread pool or a batch behind a broker is a doubt even if it is correct, and an outbox takes the most time. */
const carrierWeights = {
  request: 30,
  thread: 5,
  list: 5,
  'polled-list': 2,
  broker: 8,
  'single-consumer': 2,
  'thread-pool': 1,
  'batch-listener': 1,
  'batch-job': 1,
  outbox: 2,
  'unclaimed-outbox': 1,
  'outbox-to-broker': 1,
}

export const designs = fc.oneof(
  {
    weight: 5,
    arbitrary: plain({
      carrier: weighted(Object.entries(carrierWeights)),
      guard: fc.constantFrom('none', 'try-lock', 'spin-lock', 'row-lock'),
      scope: fc.constantFrom('none', 'within', 'around'),
      write,
      expires: weighted([
        [false, 4],
        [true, 1],
      ]),
    }),
  },
  {
    weight: 1,
    arbitrary: plain({
      delay: weighted([
        ['message', 14],
        ['sorted-set', 1],
        ['table', 1],
      ]),
      second: fc.constantFrom('payment', 'order'),
      write,
      expires: weighted([
        [true, 19],
        [false, 1],
      ]),
    }),
  },
)

export const surroundings = plain({
  hasInvariant: fc.boolean(),
  hasLogin: fc.boolean(),
  prefetch: fc.constantFrom(1, 10),
  filterReads: fc.nat(3),
  delayMs: fc.constantFrom(0, 20, 300),
  job: weighted([
    [{ periodMs: 100 }, 6],
    [{ periodMs: 300 }, 6],
    [{ periodMs: 1_000, firstMs: 0 }, 3],
    [{ periodMs: 30_000, firstMs: 0 }, 1],
  ]),
  bystander: sometimes(
    plain({
      type: fc.constantFrom(...Object.keys(bystanders)),
      periodMs: fc.constantFrom(250, 10, 50, 1_000, 5_000),
      firstMs: fc.constant(0),
      overlaps: fc.boolean(),
    }),
  ),
})

/** The conditions of `searchModel`, without a stall. */
export const machines = plain({
  seed: fc.nat(),
  thinkMs: fc.constantFrom(1, 0.2, 7),
  slowRequests: weighted([
    [0, 4],
    [1, 1],
    [2, 1],
  ]),
})
