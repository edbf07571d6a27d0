/**
 * Transfers money until it kills itself, after a number of effects: statements in a database, and
 * writes to the decision log.
 */
import { randomInt } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import type { DecisionLog } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import { Coordinator } from '../../src/core/coordinator.ts'
import { withoutSearches } from '../cut.ts'
import { type BankKind, openBanks, transfer } from './bank.ts'

/** What the child tells its parent of a transfer that ended. */
export interface Told {
  readonly name: string
  readonly isCommitted: boolean
}

/** What the parent tells the child. */
export interface Order {
  readonly east: readonly [kind: BankKind, server: string]
  readonly west: readonly [kind: BankKind, server: string]
  readonly directory: string
  /** The beginning of the names of all transfers. The amount is their end. */
  readonly run: string
  readonly effects: number
  readonly callers: number
}

const { east, west, directory, run, effects, callers } = JSON.parse(process.argv[2] ?? '') as Order
let left = effects
let running = 0

/**
 * Lets the first effects through and withholds all others. The process dies once those that were let
 * through have ended. So a crash falls between any two effects, also between two that begin together.
 *
 * Several callers wait for each other's locks. Then the process dies at once.
 */
async function effect<Value>(begin: () => Promise<Value>): Promise<Value> {
  if (left === 0) {
    dieIfIdle()
    return new Promise(() => undefined)
  }
  left--
  running++
  try {
    return await begin()
  } finally {
    running--
    dieIfIdle()
  }
}

function dieIfIdle(): void {
  if (left === 0 && (running === 0 || callers > 1)) process.kill(process.pid, 'SIGKILL')
}

const log = await openFileLog(directory)
const countedLog: DecisionLog = {
  begin: () => log.begin(),
  // The write and its sync are two effects.
  save: async (decision) => {
    const { synced } = await effect(() => setImmediate({ synced: log.save(decision) }))
    await effect(() => synced)
  },
  remove: (transaction) => log.remove(transaction),
  close: () => log.close(),
}
const resources = {
  east: openBanks(...east, effect).east.resource,
  west: openBanks(...west, effect).west.resource,
}
const coordinator = await Coordinator.open({
  name: 'shop',
  resources: withoutSearches(resources),
  log: countedLog,
})
process.on('disconnect', () => process.exit())

async function work(caller: number): Promise<void> {
  for (let number = 1; ; number++) {
    const amount = randomInt(1, 50) * (randomInt(2) === 0 ? -1 : 1)
    const name = `${run} ${caller} ${number} ${amount}`
    const told = await coordinator
      .run((global) => transfer(global, name, amount))
      .then(
        (): Told => ({ name, isCommitted: true }),
        (): Told => ({ name, isCommitted: false }),
      )
    process.send?.(told)
  }
}

await Promise.all(Array.from({ length: callers }, (_, caller) => work(caller)))
