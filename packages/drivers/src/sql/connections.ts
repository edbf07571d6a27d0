import { orAborted, type Signal } from '@lockstep/process'
import { Deadline, type Release, Semaphore } from '@lockstep/process/async'
import { DriverError } from '../driver-error.ts'
import type { SqlConnection, SqlDialect, SqlRunner } from './port.ts'

/** Makes a connection whose second `release` does nothing, because by then it may serve another caller. */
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

/** Waits for a connection of a pool. One that arrives after the signal was aborted goes back. */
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

/** Does work on a connection of its own. After a failure nobody knows the connection's state, so it is closed. */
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
export function lending(dialect: SqlDialect, connect: () => Promise<SqlConnection>): SqlRunner {
  return {
    dialect,
    query: (sql, values) => onConnection(connect, (runner) => runner.query(sql, values)),
    execute: (sql, values) => onConnection(connect, (runner) => runner.execute(sql, values)),
  }
}

const waitMsMax = 30_000

function keptTooLong(): DriverError {
  const text = `another transaction has kept the database's only connection for ${waitMsMax} ms. If this call is part of that transaction, give it a connection of its own`
  return new DriverError('timeout', text)
}

/** All drivers of one client take the same turns, whichever package has made them. */
const turnsByClient = new WeakMap<object, Semaphore>()

/** Lends the only connection of a database to one caller after the other. */
export class SingleConnection<Client> {
  readonly #runner: SqlRunner
  readonly #client: Client
  readonly #turns: Semaphore

  constructor(given: object, runner: SqlRunner, client: Client) {
    this.#turns = turnsByClient.get(given) ?? new Semaphore()
    turnsByClient.set(given, this.#turns)
    this.#runner = runner
    this.#client = client
  }

  async connect(signal: Signal | undefined): Promise<SqlConnection<Client>> {
    const endTurn = await this.#turn(signal)
    return connectionOf(this.#runner, this.#client, (isBroken) => {
      // The connection cannot be replaced, and the next caller must not join an old transaction.
      if (isBroken) void this.#runner.query('rollback').then(endTurn, endTurn)
      else endTurn()
    })
  }

  async #turn(signal: Signal | undefined): Promise<Release> {
    if (signal !== undefined || this.#turns.held === 0) return this.#turns.acquire(signal)
    const deadline = new Deadline({ timeoutMs: waitMsMax, late: keptTooLong })
    try {
      return await this.#turns.acquire(deadline)
    } finally {
      deadline.clear()
    }
  }
}
