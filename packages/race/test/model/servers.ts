/** MySQL and Redis, as the search and the proxies see them. */
import { redisStatement } from '../../src/proxy/redis/redis-statement.ts'
import { sqlStatement } from '../../src/proxy/sql/sql-statement.ts'
import { tokenize } from '../../src/proxy/sql/tokens.ts'
import { Footprint } from '../../src/stores/footprint.ts'
import { Definitions } from '../../src/stores/mysql/definitions.ts'
import { blocked, Database, ServerError } from './database.ts'
import { KeyStore } from './key-store.ts'

const latencyMs = 0.4
const statements = new Map()

export function redisCommandOf([name, ...args]) {
  return { name: name.toLowerCase(), args: args.map((word) => Buffer.from(word)) }
}

export function statementOf({ type, text, words }) {
  if (statements.size > 10_000) statements.clear()
  return statements.getOrInsertComputed(text ?? words.join(' '), () =>
    type === 'sql'
      ? sqlStatement(tokenize(text, true), false)
      : redisStatement(redisCommandOf(words)),
  )
}

/** What a proxy makes of a result. */
function replyOf(store, result) {
  if (result instanceof ServerError) return { type: 'error', text: result.message }
  if (result === undefined || result === 'OK') return { type: 'ok' }
  if (store === 'redis') {
    if (result === null || result.length === 0) return { type: 'nil' }
    return { type: 'value', text: Array.isArray(result) ? `[${result.join(', ')}]` : `${result}` }
  }
  if (typeof result === 'number') return { type: 'changed', count: result }
  const rows = result.map((row) => Object.values(row).map(String))
  const columns = Object.keys(result[0] ?? {}).map((name) => ({ name, origin: name, isKey: false }))
  return { type: 'rows', count: rows.length, first: rows[0] ?? [], rows, columns }
}

/** It implements `Stores`. */
export class Servers {
  versions = {}
  /** By connection, the retry of a statement that waits. */
  #waiting = new Map()
  #machine
  #clock
  #broker

  constructor({ schema, keys = [] }, machine, broker) {
    this.#machine = machine
    this.#clock = machine.clockOf('servers')
    this.#broker = broker
    this.database = new Database(schema)
    this.keys = new KeyStore(this.#clock, keys)
    const engines = new Map(this.database.columns.keys().map((table) => [table, 'InnoDB']))
    this.footprint = new Footprint(async () => new Definitions([], engines))
  }

  /** Resolves with the result and the reply, unless the connection closes first. */
  async execute(connection, effect) {
    await this.#roundTrip()
    return new Promise((resolve) => {
      const attempt = () => {
        if (connection.isClosed) return
        const result = this.#attempt(connection, effect)
        if (result === blocked) return void this.#waiting.set(connection, attempt)
        this.#waiting.delete(connection)
        resolve({ result, reply: replyOf(connection.store, result) })
        this.#retryWaiting()
      }
      attempt()
    })
  }

  onClose(connection) {
    this.#waiting.delete(connection)
    this.database.end(connection, 'rollback')
    this.#retryWaiting()
  }

  async snapshot() {
    await this.footprint.onSnapshot()
    const [{ rows }, entries, savedAt] = [
      this.database,
      [...this.keys.entries],
      this.#clock.elapsed(),
    ]
    const restoreMessages = this.#broker?.snapshot()
    const restore = async (keep) => {
      await this.#roundTrip()
      await this.footprint.onReset()
      for (const connection of this.database.transactions.keys()) connection.cut()
      this.database.rows = [
        ...rows.filter(({ table }) => !keep(table)),
        ...this.database.rows.filter(({ table }) => keep(table)),
      ]
      for (const key of this.keys.entries.keys()) if (!keep(key)) this.keys.entries.delete(key)
      const passedMs = this.#clock.elapsed() - savedAt
      for (const [key, entry] of entries.filter(([name]) => !keep(name)))
        this.keys.entries.set(key, { ...entry, expiresAt: entry.expiresAt + passedMs })
      restoreMessages?.()
    }
    return { restore }
  }

  async contents(skip) {
    await this.#roundTrip()
    const tables = [...this.database.columns].filter(([table]) => !skip(table))
    const textsOf = (row) => Object.fromEntries(Object.entries(row).map(([a, b]) => [a, String(b)]))
    const keys = [...this.keys.entries].filter(([key]) => !skip(key))
    return {
      tables: new Map(tables.map(([name]) => [name, this.database.rowsOf(name).map(textsOf)])),
      primaryKeys: new Map(
        tables.map(([table, all]) => [
          table,
          all.flatMap(({ name, isKey }) => (isKey ? name : [])),
        ]),
      ),
      keys: new Map(
        keys.map(([key, { value }]) => [key, value.trim ? value : JSON.stringify(value)]),
      ),
    }
  }

  async holds(invariant, [body]) {
    return (await this.count(invariant.replaceAll(':after', `'${body}'`))) === 1
  }

  async count(query) {
    await this.#roundTrip()
    return Object.values(this.database.execute(this, query)[0])[0]
  }

  async threads() {
    await this.#roundTrip()
    return new Map(this.#waiting.keys().map(({ threadId }) => [threadId, true]))
  }

  async blockedClients() {
    return [...this.#waiting.keys()].filter(({ store }) => store === 'redis').length
  }

  async expiring(ttlMsMax) {
    return this.keys.expiring(ttlMsMax)
  }

  async expire(keys) {
    for (const key of keys) this.keys.entries.delete(key)
  }

  /** For `RedisConsumers`. */
  async headOf({ keys }) {
    return keys.some((key) => this.keys.entries.has(String(key))) ? { rewind() {} } : 'empty'
  }

  findMissedWrites = async () => false
  hasSetupIds = () => false
  withSameIds = (_, setUp) => setUp()

  #attempt(connection, { type, text, words }) {
    try {
      return type === 'sql' ? this.database.execute(connection, text) : this.keys.execute(words)
    } catch (error) {
      if (error instanceof ServerError) return error
      throw error
    }
  }

  #retryWaiting() {
    for (const attempt of this.#waiting.values()) attempt()
  }

  #roundTrip() {
    return this.#clock.sleep(this.#machine.about(latencyMs))
  }
}
