import { orAborted, type Signal } from '@lockstep/process'
import { Deadline, type Release, Semaphore } from '@lockstep/process/async'
import { DriverError } from '../driver-error.ts'
import type { SqlConnection, SqlDialect, SqlRunner } from './port.ts'

/** Creates a connection whose `release` is idempotent, because it may already serve another caller. */
export function connectionOf<Client>(
  runner: SqlRunner,
  client: Client,
  release: (isBroken: boolean) => void,
): SqlConnection<Client> {
  let isReleased = false
  return {
    ...runner,
    client,
    release(isBroken = false) {
      if (isReleased) return
      isReleased = true
      release(isBroken)
    },
  }
}

/** Waits for a pooled connection. One that arrives after the abort is released. */
export function fromPool<Client>(
  connecting: Promise<SqlConnection<Client>>,
  signal: Signal | undefined,
): Promise<SqlConnection<Client>> {
  if (signal === undefined) return connecting
  return orAborted(connecting, signal).catch((error: unknown) => {
    connecting.then(
      (late) => late.release(),
      () => undefined,
    )
    throw error
  })
}

/** Runs `work` on a dedicated connection. After a failure its state is unknown, so it is closed. */
export async function onConnection<Client, Result>(
  connect: () => Promise<SqlConnection<Client>>,
  work: (connection: SqlConnection<Client>) => Promise<Result>,
): Promise<Result> {
  const connection = await connect()
  try {
    return await work(connection)
  } catch (error) {
    connection.release(true)
    throw error
  } finally {
    connection.release()
  }
}

/** Runs each statement on a connection of its own. */
export function perStatementRunner(
  dialect: SqlDialect,
  connect: () => Promise<SqlConnection>,
): SqlRunner {
  return {
    dialect,
    query: (sql, values) => onConnection(connect, (runner) => runner.query(sql, values)),
    execute: (sql, values) => onConnection(connect, (runner) => runner.execute(sql, values)),
  }
}

const waitMsMax = 30_000

function acquireTimeout(): DriverError {
  const text = `another transaction has kept the database's only connection for ${waitMsMax} ms. If this call is part of that transaction, give it a connection of its own`
  return new DriverError('timeout', text)
}

/** All drivers of one client share a mutex, whichever package created them. */
const mutexByClient = new WeakMap<object, Semaphore>()

/** Serializes access to a database's only connection. */
export class SingleConnection<Client> {
  readonly #runner: SqlRunner
  readonly #client: Client
  readonly #mutex: Semaphore

  constructor(given: object, runner: SqlRunner, client: Client) {
    this.#mutex = mutexByClient.get(given) ?? new Semaphore()
    mutexByClient.set(given, this.#mutex)
    this.#runner = runner
    this.#client = client
  }

  async connect(signal: Signal | undefined): Promise<SqlConnection<Client>> {
    const unlock = await this.#lock(signal)
    return connectionOf(this.#runner, this.#client, (isBroken) => {
      // The connection cannot be replaced, and the next caller must not join an old transaction.
      if (isBroken) void this.#runner.query('rollback').then(unlock, unlock)
      else unlock()
    })
  }

  async #lock(signal: Signal | undefined): Promise<Release> {
    if (signal !== undefined || this.#mutex.held === 0) return this.#mutex.acquire(signal)
    const deadline = new Deadline({ timeoutMs: waitMsMax, late: acquireTimeout })
    try {
      return await this.#mutex.acquire(deadline)
    } finally {
      deadline.clear()
    }
  }
}
