import { DatabaseSync } from 'node:sqlite'
import { setImmediate } from 'node:timers/promises'
import { libraryCases } from '@lockstep/process/testing'
import { describe, test } from 'vitest'
import {
  Coordinator,
  Outbox,
  PostgresAtResource,
  PostgresLog,
  RaftLog,
  RecordedDecisions,
  Saga,
  Sagas,
  TccParticipant,
  TccResource,
} from '../../src/index.ts'
import { Service } from '../../src/services/index.ts'
import { SqlSagas } from '../../src/sql-sagas/index.ts'
import { handlerOf, Network, secret } from '../across/network.ts'

/** A store of records that keeps nothing. */
const forgetful = () => ({
  saved: { snapshot: undefined, entries: [] },
  newLife: () => 'life',
  append: async () => {},
  compact: () => {},
  close: async () => {},
})

/** A server that counts its requests, and fails them all during an outage. */
function server() {
  let requests = 0
  let isAway = false
  return {
    ask: async (reply?) => {
      requests++
      if (isAway) throw new Error('the server is away')
      return reply
    },
    outage: async () => {
      isAway = true
      return () => requests
    },
  }
}

/** Keeps the fences of the branches that are open. Those that have ended are the program's to remove. */
function openFences(ask) {
  const open = new Map()
  return {
    open,
    async change(branch, _timeoutMs, work) {
      const { value, fence } = await work({}, open.get(branch) ?? { state: 'trying', calls: [] })
      if (fence?.state === 'trying') open.set(branch, fence)
      else open.delete(branch)
      return value
    },
    read: async (branch) => open.get(branch),
    trying: () => ask([...open.keys()]),
  }
}

function selling(heard: (signal: unknown) => void) {
  const nothing = async () => {}
  return {
    sell: {
      try: async (_session, _input, signal) => heard(signal),
      confirm: nothing,
      cancel: nothing,
    },
  }
}

const coordinator = {
  numbers: ['patienceMs', 'recoverEveryMs', 'unfinishedMax'],
  hasSignals: true,
  isObserved: true,
  hasEvents: true,
  async open({ clock, options, observe }) {
    const { ask, outage } = server()
    const signals = []
    const nothing = async () => {}
    const branch = { session: {}, changes: async () => '', prepare: nothing, rollback: nothing }
    const xa = {
      begin: async () => branch,
      prepared: () => ask([]),
      finish: async () => 'committed',
    }
    const tcc = new TccResource(
      openFences(ask),
      selling((signal) => signals.push(signal)),
    )
    const closable = await Coordinator.open({
      name: 'shop',
      resources: { east: xa, west: xa, tcc },
      log: new RecordedDecisions(forgetful()),
      clock,
      observer: { decided: observe, failed: observe },
      ...options,
    })
    return {
      closable,
      operate: () => closable.run((both) => both.on('east').then(() => both.on('west'))),
      async signals() {
        const { value } = await closable.run(async (transaction) => {
          await (await transaction.on('tcc')).sell(1)
          return transaction.signal
        })
        return [value, signals[0]]
      },
      outage,
      keys: () => closable.status.active.length + closable.status.unfinished.length,
    }
  },
}

const sagas = {
  numbers: ['patienceMs', 'runningMax'],
  hasSignals: true,
  isObserved: true,
  hasEvents: true,
  open({ clock, options, observe }) {
    const { ask, outage } = server()
    const signals = []
    const trip = Saga.named<string>('trip').step('hotel', {
      run: async ({ input, signal }) => {
        if (input === 'nobody') return
        signals.push(signal)
        throw new Error('no room is free')
      },
      undo: ({ signal }) => ask(signals.push(signal)),
    })
    const observer = { failed: observe, undoing: observe, ended: observe }
    const closable = new Sagas({
      name: 'shop',
      sagas: [trip],
      store: forgetful(),
      clock,
      observer,
      ...options,
    })
    const fail = () => closable.run(trip, 'Ada').catch(() => {})
    return {
      closable,
      operate: () => closable.run(trip, 'nobody'),
      signals: () => fail().then(() => [signals[0], signals[1]]),
      outage: () => outage().finally(() => void fail()),
      keys: () => closable.unfinished.length,
    }
  },
}

/** The relay ends by its signal, and is the program's to close. */
const relay = {
  hasSignals: true,
  numbers: ['pauseMs', 'attempts', 'publishTimeoutMs'],
  isObserved: true,
  hasEvents: true,
  async open({ clock, options, observe }) {
    const { ask, outage } = server()
    const rows = []
    let arrived = Promise.withResolvers<void>()
    let published = Promise.withResolvers()
    let hasFailed = false
    const stop = new AbortController()
    // An empty outbox answers late, so that the relay need not sleep between two operations.
    const run = async (sql, [id, topic, body] = []) => {
      if (sql.startsWith('insert')) {
        arrived.resolve(void rows.push({ position: id, id, topic, body }))
        return [{ topic }]
      }
      if (sql.startsWith('delete')) rows.shift()
      if (!sql.startsWith('select')) return []
      if (rows.length === 0) await (arrived = Promise.withResolvers()).promise
      return ask([...rows])
    }
    const dialect = { unlessExists: () => '' }
    const outbox = new Outbox({ dialect, builtOn: {}, transaction: (_, work) => work({}, run) })
    const publish = async (_message, signal) => {
      if (hasFailed) return published.resolve(signal)
      hasFailed = true
      throw new Error('the broker is starting')
    }
    const relaying = outbox.relay({
      publish,
      signal: stop.signal,
      failed: observe,
      clock,
      ...options,
    })
    await Promise.race([relaying, setImmediate()])
    const send = (id) => outbox.transaction(1_000, (_, add) => add({ id, topic: 'sales', body: 1 }))
    const operate = (count) => {
      published = Promise.withResolvers()
      return send(String(count)).then(() => published.promise)
    }
    const close = () => {
      stop.abort()
      arrived.resolve()
      return relaying
    }
    return {
      closable: { [Symbol.asyncDispose]: close },
      operate,
      signals: async () => [await operate(0)],
      outage: () => outage().finally(() => void send('late')),
      keys: () => rows.length,
    }
  },
}

const participant = {
  numbers: [],
  open() {
    const fences = openFences(server().ask)
    const tcc = new TccParticipant(
      fences,
      selling(() => {}),
    )
    return {
      async operate(count) {
        await tcc.try(`b${count}`, { number: 1, action: 'sell', input: 1 }, 1_000)
        await (count % 2 === 0 ? tcc.confirm(`b${count}`) : tcc.cancel(`b${count}`))
      },
      keys: () => fences.open.size,
    }
  },
}

const sharedLog = (logOf) => ({
  numbers: ['leaseMs', 'retryMs'],
  async open({ clock, options }) {
    const { ask, outage } = server()
    const given = Object.keys(options).length > 0 ? options : { leaseMs: 3_000 }
    const closable = logOf(ask, { name: 'shop', clock, ...given })
    await closable.begin()
    const operate = async (count) => {
      await closable.save({ transaction: `t${count}`, branches: [] })
      closable.remove(`t${count}`)
    }
    return { closable, operate, outage }
  },
})

const postgresLog = sharedLog((ask, options) => {
  const query = (sql) => ask({ rows: sql.startsWith('select') ? [] : [{ lives: '["life"]' }] })
  return new PostgresLog({ pool: { query }, ...options })
})

const raftLog = sharedLog((ask, options) => {
  const ok = (value) => () => ask({ type: 'ok', value })
  const store = {
    keyValue: ok(null),
    range: ok({ kvs: [] }),
    delete: ok(1),
    txn: ok({ succeeded: true }),
  }
  return new RaftLog({ store: { try: store }, ...options })
})

const atResource = {
  numbers: ['lockWaitMs'],
  open({ clock, options }) {
    const query = async () => ({ rows: [] })
    const resource = new PostgresAtResource({ query, connect: query }, { clock, ...options })
    return { operate: (count) => resource.finish({ id: `b${count}`, evidence: '' }, 'commit') }
  },
}

const sqlSagas = {
  hasSignals: true,
  numbers: ['leaseMs', 'pollMs', 'keepMs', 'runningMax'],
  isObserved: true,
  hasEvents: true,
  async open({ clock, options, observe }) {
    const { ask, outage } = server()
    const database = new DatabaseSync(':memory:')
    const query = async (sql, values = []) => {
      await ask()
      const rows = database.prepare(sql).all(...values)
      return { rows, insertId: '', changed: database.prepare('select changes() as n').get().n }
    }
    const signals = []
    const trip = Saga.named('trip').step('hotel', {
      run: async ({ signal }) => void (signals[0] = signal),
    })
    const closable = await SqlSagas.open({
      name: 'shop',
      sagas: [trip],
      database: { dialect: 'sqlite', query },
      clock,
      observer: { ended: observe },
      ...options,
    })
    const operate = () => closable.run(trip, null)
    return { closable, operate, outage, signals: () => operate().then(() => signals) }
  },
}

const service = {
  hasEvents: true,
  hasSignals: true,
  numbers: ['timeoutMs', 'orderTimeoutMs'],
  async open({ clock, options }) {
    const { ask, outage } = server()
    const signals = []
    const db = new TccResource(
      openFences(ask),
      selling((signal) => void (signals[0] = signal)),
    )
    const [own, callers] = Object.keys(options).some((name) => name.startsWith('order'))
      ? [{}, options]
      : [options, {}]
    const stock = new Service({
      name: 'stock',
      resources: { db },
      secrets: { shop: secret },
      clock,
      ...own,
    })
    const network = new Network()
    network.add(
      'stock',
      handlerOf(stock, async (joined) => (await joined.on('db')).sell(1)),
    )
    const resources = { stock: network.remote('stock', { clock, ...callers }) }
    const log = new RecordedDecisions(forgetful())
    const closable = await Coordinator.open({ name: 'shop', resources, log, clock })
    const operate = () =>
      closable.run(async (shop) => (await (await shop.on('stock')).fetch('/')).text())
    return { closable, operate, outage, signals: () => operate().then(() => signals) }
  },
}

const isLong = process.env['LOCKSTEP_LONG'] === '1'

describe.for([
  ['SqlSagas', sqlSagas, isLong ? 20_000 : 500],
  ['a service and its caller', service, isLong ? 20_000 : 300],
  ['Coordinator', coordinator, 100_000],
  ['Sagas', sagas, 100_000],
  ["an outbox's relay", relay, 100_000],
  ['TccParticipant', participant, 100_000],
  ['PostgresLog', postgresLog, 2_000],
  ['RaftLog', raftLog, 2_000],
  ['PostgresAtResource', atResource, 2_000],
] as const)('%s', ([, library, operations]) => {
  test.each(libraryCases(library, operations))('$name', ({ run }) => run(), 120_000)
})
