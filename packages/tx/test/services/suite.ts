import { inDirectory, type RunningServer, type ServerKind, startServer } from '@lockstep/servers'
import { openFileLog } from '@lockstep/tx/node'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import type { CoordinatorOptions } from '../../src/core/coordinator-options.ts'
import type { Decision } from '../../src/core/decision-log.ts'
import type { Effect } from '../cut.ts'
import {
  balance,
  type BankKind,
  type BankResources,
  type Banks,
  closeBanks,
  foundBanks,
  openBanks,
  resourcesOf,
  serverOf,
  transfer,
} from './bank.ts'
import type { Program } from './vanishing.ts'

/** What a test of a coordinator can do. */
export interface Fixture {
  readonly kind: BankKind
  readonly server: RunningServer
  readonly banks: Banks
  /** Gives both banks their first state. This happens before each test. */
  readonly reset: () => Promise<void>
  /** Opens a coordinator for one test. `afterDecision` runs when a decision is durable. */
  readonly withCoordinator: (
    body: (coordinator: Coordinator<BankResources>) => Promise<void>,
    options?: Partial<CoordinatorOptions<BankResources>> & {
      readonly afterDecision?: (decision: Decision) => Promise<unknown>
    },
  ) => Promise<void>
  /** Checks that both banks have these transfers and no other, and that nothing is prepared. */
  readonly expectOnly: (...transfers: readonly string[]) => Promise<void>
}

/** Starts a server for the tests of a suite. */
export function serving(
  kind: ServerKind,
  settings: Readonly<Record<string, string>>,
): () => RunningServer {
  let server: RunningServer
  beforeAll(async () => {
    server = await startServer(kind, { settings })
  })
  afterAll(() => server.stop())
  return () => server
}

/** Starts a server with two banks for the tests of a suite. */
export function banksOf(kind: BankKind, settings: Readonly<Record<string, string>>): Fixture {
  return banksIn(kind, serving(serverOf(kind), settings))
}

/** Founds two banks for the tests of a suite. After each test, all their connections must be back. */
export function banksIn(kind: BankKind, server: () => RunningServer): Fixture {
  let banks: Banks
  beforeAll(async () => {
    banks = await foundBanks(kind, server().url)
  })
  afterAll(() => closeBanks(banks))
  afterEach(() =>
    vi.waitFor(() => expect([banks.east.taken(), banks.west.taken()]).toEqual([0, 0]), {
      timeout: 20_000,
      interval: 5,
    }),
  )
  const reset = async (): Promise<void> => {
    for (const bank of [banks.east, banks.west]) {
      await bank.query('delete from transfer')
      await bank.query(`update account set balance = ${balance}`)
    }
  }
  beforeEach(reset)
  return {
    kind,
    reset,
    get server() {
      return server()
    },
    get banks() {
      return banks
    },
    withCoordinator: (body, { afterDecision, ...options } = {}) =>
      inDirectory(async (directory) => {
        const log = await openFileLog(directory)
        const save = async (decision: Decision): Promise<void> => {
          await log.save(decision)
          await afterDecision?.(decision)
        }
        const coordinator = await Coordinator.open({
          name: 'shop',
          resources: resourcesOf(banks),
          log: {
            begin: () => log.begin(),
            save,
            remove: (transaction) => log.remove(transaction),
            close: () => log.close(),
          },
          recoverEveryMs: 50,
          ...options,
        })
        try {
          await body(coordinator)
        } finally {
          await coordinator.close()
        }
      }),
    expectOnly: async (...transfers) => {
      const { east, west } = banks
      const names = transfers.toSorted()
      const states = () => Promise.all([east.state(), west.state()])
      expect(await states()).toMatchObject([{ transfers: names }, { transfers: names }])
      // Undo records go after the caller has heard of the commit.
      const nothingWaits = async (): Promise<void> =>
        expect(await states()).toMatchObject([{ prepared: [] }, { prepared: [] }])
      await (kind.endsWith('-at') ? vi.waitFor(nothingWaits, { timeout: 20_000 }) : nothingWaits())
    },
  }
}

/** What holds for the databases of every server. */
export function transactionsHold(fixture: Fixture): void {
  const { withCoordinator, expectOnly } = fixture

  test('a transaction commits in both, and then nothing is prepared', () =>
    withCoordinator(async (coordinator) => {
      const { isComplete } = await coordinator.run((global) => transfer(global, 'first', 10))
      expect(isComplete).toBe(true)
      await expectOnly('first')
    }))

  test('scenario 9: a failed statement that the program ignored stops the commit', () =>
    withCoordinator(async (coordinator) => {
      const running = coordinator.run(async (global) => {
        await transfer(global, 'ignored')
        const session = await global.on('west')
        await session.query("insert into transfer values ('ignored')").catch(() => undefined)
      })
      await expect(running).rejects.toMatchObject({
        code: 'rolled-back',
        message: expect.stringContaining("'west'"),
      })
      await expectOnly()
    }))

  test('more transactions than connections can wait for one row', () =>
    withCoordinator(async (coordinator) => {
      const names = Array.from({ length: 24 }, (_, number) => `crowd ${number + 10}`)
      await Promise.all(names.map((name) => coordinator.run((global) => transfer(global, name))))
      await expectOnly(...names)
    }))

  test('a session refuses everything after the end of its transaction', () =>
    withCoordinator(async (coordinator) => {
      const { value } = await coordinator.run(async (global) => await global.on('east'))
      await expect(value.query('select 1')).rejects.toMatchObject({ code: 'transaction-over' })
    }))

  test('scenario 20: a transaction gives up while it waits for a lock, and others go on', () =>
    withCoordinator(async (coordinator) => {
      const held = Promise.withResolvers<void>()
      const hasLock = Promise.withResolvers<void>()
      const holder = coordinator.run(async (global) => {
        await transfer(global, 'holder')
        hasLock.resolve()
        await held.promise
      })
      await hasLock.promise
      const waiting = coordinator.run((global) => transfer(global, 'waits'), { timeoutMs: 300 })
      await expect(waiting).rejects.toMatchObject({ code: 'timed-out' })
      held.resolve()
      await holder
      await coordinator.run((global) => transfer(global, 'later'))
      await expectOnly('holder', 'later')
    }))
}

/** What holds for the databases of every server, without a pooler before it. */
export function directConnectionsHold(fixture: Fixture): void {
  const { withCoordinator, expectOnly } = fixture

  test('a transaction that is aborted while it waits for a lock frees its other rows', () =>
    withCoordinator(async (coordinator) => {
      const insert = (name: string) => async (global) =>
        (await global.on('east')).query(`insert into transfer values ('${name}')`)
      await coordinator.run(async (holder) => {
        await insert('held')(holder)
        const leaving = new AbortController()
        const waiting = coordinator.run(
          async (global) => {
            await insert('freed')(global)
            // In AT the first insert has committed, so this one fails at once.
            const blocked = insert('held')(global).catch(() => undefined)
            // This round trip gives the statement time to reach the server.
            await fixture.banks.east.query('select 1')
            leaving.abort(new Error('left'))
            await blocked
          },
          { signal: leaving.signal },
        )
        await expect(waiting).rejects.toThrow('left')
        await coordinator.run(insert('freed'), { timeoutMs: 20_000 })
      })
      expect((await fixture.banks.east.state()).transfers).toEqual(['freed', 'held'])
    }))

  test('more transactions than connections can take both banks in opposite orders', () =>
    withCoordinator(async (coordinator) => {
      const names = Array.from({ length: 36 }, (_, number) => `burst ${number + 10}`)
      const both = (name: string, at: number) =>
        coordinator.run(async (global) => {
          for (const bank of at % 2 === 0 ? ['east', 'west'] : ['west', 'east'])
            await (await global.on(bank)).query(`insert into transfer values ('${name}')`)
        })
      await Promise.all(names.map(both))
      await expectOnly(...names)
    }))

  test('scenario 11: a server that crashes after the decision commits when it is back', () =>
    withCoordinator(
      async (coordinator) => {
        const { isComplete } = await coordinator.run((global) => transfer(global, 'crashed'))
        // A part with undo records has committed before the decision.
        expect(isComplete).toBe(fixture.kind.endsWith('-at'))
        expect(coordinator.status.unfinished).toHaveLength(1)
        await fixture.server.restart()
        await expect.poll(() => coordinator.status.unfinished).toEqual([])
        await expectOnly('crashed')
      },
      { afterDecision: () => fixture.server.kill(), patienceMs: 500 },
    ))
}

/** Transfers by statements. Both banks must have the same ones, and all their money. */
export function transfersIn({ kind, server, banks }: Fixture): Program<BankResources> {
  const check = async (): Promise<readonly string[]> => {
    const [east, west] = await Promise.all([banks.east.state(), banks.west.state()])
    expect(east.balance + west.balance).toBe(2 * balance)
    expect(east.transfers).toEqual(west.transfers)
    return east.transfers
  }
  return { kind, server: server.url, banks, resourcesOf, transfer, check }
}

/** Runs a test in which each statement to the west passes the effect. */
export async function withWest(
  { kind, server, banks, withCoordinator }: Fixture,
  effect: Effect,
  body: (coordinator: Coordinator<BankResources>) => Promise<void>,
  resourcesIn: (banks: Banks) => BankResources = resourcesOf,
): Promise<void> {
  const disturbed = openBanks(kind, server.url, effect)
  try {
    const resources = resourcesIn({ east: banks.east, west: disturbed.west })
    await withCoordinator(body, { resources, patienceMs: 20_000 })
  } finally {
    await closeBanks(disturbed)
  }
}

/** Loses the answer to the first statement that fits, on a connection that has changed an account. */
export function losingAnswerTo(statement: RegExp): Effect {
  let writer: object | undefined
  let isLost = false
  return async (begin, { sql, connection } = { sql: '', connection: {} }) => {
    if (sql.startsWith('update account')) writer = connection
    const answer = await begin()
    if (isLost || connection !== writer || !statement.test(sql)) return answer
    isLost = true
    throw new Error('the connection was closed')
  }
}

/** What holds for the databases with undo records. */
export function undoesAfterLostAnswers(fixture: Fixture): void {
  test('a local commit whose answer was lost is found by its undo records, and undone', () =>
    withWest(fixture, losingAnswerTo(/commit$|@@autocommit = 1/), async (coordinator) => {
      await expect(coordinator.run((global) => transfer(global, 'lost'))).rejects.toThrow(
        'the connection was closed',
      )
      await fixture.expectOnly()
      expect(await fixture.banks.west.state()).toMatchObject({ balance })
    }))
}
