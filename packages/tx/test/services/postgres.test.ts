import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import type { Decision } from '../../src/core/decision-log.ts'
import type { TxError } from '../../src/core/tx-error.ts'
import type { Effect } from '../cut.ts'
import { balance, transfer } from './bank.ts'
import { prepareIn, promisesHold } from './promises.ts'
import {
  banksOf,
  directConnectionsHold,
  losingAnswerTo,
  transactionsHold,
  withWest,
} from './suite.ts'

/** The number of transactions that the server can keep prepared. */
const places = 40

const losingCommits: Effect = (begin, statement) =>
  statement?.sql === 'commit' ? Promise.reject(new Error('the connection was closed')) : begin()

describe.skipIf(!hasServer('postgres'))('in two PostgreSQL databases', () => {
  const fixture = banksOf('postgres', { max_prepared_transactions: String(places), fsync: 'off' })
  const { withCoordinator, expectOnly } = fixture
  transactionsHold(fixture)
  directConnectionsHold(fixture)
  promisesHold(fixture)

  test.each([
    ['create temporary table scratch (id int) on commit drop', 'temporary'],
    ['listen news', 'LISTEN'],
    ['notify news', 'NOTIFY'],
    ['declare kept cursor with hold for select 1', 'WITH HOLD'],
  ])('trap: a transaction cannot be prepared after %s', (statement, reason) =>
    withCoordinator(async (coordinator) => {
      const running = coordinator.run(async (global) => {
        await transfer(global, 'unprepared')
        await (await global.on('west')).query(statement)
      })
      await expect(running).rejects.toMatchObject({ code: 'rolled-back', cause: { code: '0A000' } })
      await expect(running).rejects.toThrow(new RegExp(`'west'.*${reason}`))
      await expectOnly()
    }),
  )

  test.each(["select pg_notify('news', '')", 'notify news', 'select announce()'])(
    'a branch that only runs `%s` does not commit before the decision',
    (statement) =>
      withCoordinator(async (coordinator) => {
        const { west } = fixture.banks
        if (statement.includes('announce'))
          await west.query(
            'create function announce() returns void language sql as $$notify news$$',
          )
        const both = coordinator.run(async (global) => {
          await (await global.on('east')).query('update account set balance = balance')
          await (await global.on('west')).query(statement)
        })
        await expect(both).rejects.toThrow(/'west'.*NOTIFY/)
        await coordinator.run(async (global) => (await global.on('west')).query(statement))
        await west.query('drop function if exists announce')
      }),
  )

  test.each([
    'commit',
    ' End',
    'rollback',
    "prepare transaction 'own'",
    'select 1; commit; select 2',
    '-- now\ncommit',
  ])('trap: the work cannot end its part by %j, even if it ignores the refusal', (statement) =>
    withCoordinator(async (coordinator) => {
      const running = coordinator.run(async (global) => {
        await transfer(global, 'early')
        const ending = (await global.on('west')).query(statement)
        await expect(ending).rejects.toMatchObject({ code: 'invalid-option' })
      })
      await expect(running).rejects.toMatchObject({ code: 'rolled-back' })
      await expectOnly()
    }),
  )

  test('the work can go back to a savepoint of its own', () =>
    withCoordinator(async (coordinator) => {
      await coordinator.run(async (global) => {
        await transfer(global, 'kept')
        const west = await global.on('west')
        await west.query("savepoint own; insert into transfer values ('dropped')")
        await west.query('rollback work to own')
      })
      await expectOnly('kept')
    }))

  test('trap: a name of 200 bytes is refused, and nothing stays', async () => {
    const preparing = prepareIn(fixture.banks.west.resource, 'x'.repeat(200), 'delete from account')
    await expect(preparing).rejects.toThrow('is too long')
    expect(await fixture.banks.west.state()).toMatchObject({ balance, prepared: [] })
  })

  test('trap: a promise cannot end inside of a transaction, so its end has a statement of its own', async () => {
    const { west } = fixture.banks
    const key = await prepareIn(west.resource, 'block/west', "insert into transfer values ('a')")
    const inBlock = west.query(`select 1; commit prepared '${key.id}'`)
    await expect(inBlock).rejects.toMatchObject({ code: '25001' })
    expect(await west.resource.finish(key, 'commit')).toBe('committed')
  })

  test('trap: a promise cannot have an advisory lock that its session has too', () =>
    withCoordinator(async (coordinator) => {
      const running = coordinator.run(async (global) => {
        await transfer(global, 'session')
        const west = await global.on('west')
        await west.query('select pg_advisory_lock(8), pg_advisory_xact_lock(8)')
      })
      await expect(running).rejects.toMatchObject({ code: 'rolled-back', cause: { code: '0A000' } })
      await expectOnly()
    }))

  test('trap: after a failed statement, PREPARE succeeds and says ROLLBACK', async () => {
    const part = await fixture.banks.west.resource.begin({ id: 'failed/west', timeoutMs: 60_000 })
    await part.session.query('select 1 / 0').catch(() => undefined)
    await expect(part.prepare()).rejects.toMatchObject({ code: 'rolled-back' })
  })

  test('trap: a part that only read would get a name too, so it votes read-only', () =>
    withCoordinator(
      async (coordinator) => {
        await coordinator.run(async (global) => {
          await (await global.on('east')).query('select * from account')
          await (await global.on('west')).query("insert into transfer values ('alone')")
        })
        expect(await fixture.banks.west.state()).toMatchObject({
          transfers: ['alone'],
          prepared: [],
        })
      },
      { afterDecision: () => expect.unreachable('a single writer needs no decision') },
    ))

  test('trap: a select can write, and then its part promises too', () =>
    withCoordinator(
      async (coordinator) => {
        await coordinator.run(async (global) => {
          const insert = "insert into transfer values ('hidden')"
          await (await global.on('east')).query(insert)
          await (await global.on('west')).query(`with hidden as (${insert}) select 1`)
        })
        await expectOnly('hidden')
        expect.assertions(3)
      },
      { afterDecision: async ({ branches }) => expect(branches).toHaveLength(2) },
    ))

  test('trap: the server lists the parts of all databases, and only their own can end them', async () => {
    const { east, west } = fixture.banks
    const key = { id: 'elsewhere/west', evidence: '' }
    await west.query(`begin; prepare transaction '${key.id}'`)
    expect(await east.resource.prepared('elsewhere')).toEqual([])
    await expect(east.resource.finish(key, 'commit')).rejects.toMatchObject({ code: '0A000' })
    expect(await west.resource.finish(key, 'commit')).toBe('committed')
  })

  test('trap: a name that the server does not know is not a commit', async () => {
    const key = { id: 'never prepared', evidence: '' }
    expect(await fixture.banks.west.resource.finish(key, 'commit')).toBe('unknown')
  })

  test('trap: an advisory lock stays with the prepared part, until its end', () => {
    const locks = (): Promise<unknown> =>
      fixture.banks.west.query("select pid from pg_locks where locktype = 'advisory'")
    return withCoordinator(
      async (coordinator) => {
        await coordinator.run(async (global) => {
          await transfer(global, 'advisory')
          await (await global.on('west')).query('select pg_advisory_xact_lock(7)')
        })
        expect(await locks()).toMatchObject({ rows: [] })
      },
      { afterDecision: async () => expect(await locks()).toMatchObject({ rows: [{ pid: null }] }) },
    )
  })

  test('scenario 19: a server without a place for a promise leaves nothing behind', () =>
    withCoordinator(async (coordinator) => {
      const { west } = fixture.banks
      const names = Array.from({ length: places }, (_, index) => `somebody else ${index + 10}`)
      for (const name of names) await west.query(`begin; prepare transaction '${name}'`)
      try {
        await expect(coordinator.run((global) => transfer(global, 'full'))).rejects.toMatchObject({
          code: 'rolled-back',
          cause: { code: '53200' },
        })
        await coordinator.recover()
        // Recovery must not touch what others have prepared.
        expect((await west.state()).prepared.toSorted()).toEqual(names)
      } finally {
        for (const name of names) await west.query(`rollback prepared '${name}'`)
      }
      await expectOnly()
    }))

  const endInWest = ({ branches }: Decision, how: string): Promise<unknown> => {
    const id = branches.find(({ resource }) => resource === 'west')?.id
    return fixture.banks.west.query(`${how} prepared '${id}'`)
  }

  test('scenario 12: a commit whose answer was lost is no damage', () =>
    withCoordinator(
      async (coordinator) => {
        const { isComplete } = await coordinator.run((global) => transfer(global, 'lost'))
        expect(isComplete).toBe(true)
        await expectOnly('lost')
      },
      { afterDecision: (decision) => endInWest(decision, 'commit') },
    ))

  test('scenario 17: a part that an operator rolled back is reported until a person has seen it', () =>
    withCoordinator(
      async (coordinator) => {
        const { transaction, isComplete } = await coordinator.run((global) =>
          transfer(global, 'damaged'),
        )
        expect(isComplete).toBe(false)
        expect(coordinator.status.unfinished).toMatchObject([
          { transaction, ends: { east: 'committed', west: 'rolled-back' } },
        ])
        coordinator.forget(transaction)
        expect(coordinator.status.unfinished).toEqual([])
      },
      {
        afterDecision: async (decision) => {
          if (decision.ends === undefined) await endInWest(decision, 'rollback')
        },
      },
    ))
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL without prepared transactions', () => {
  const fixture = banksOf('postgres', { max_prepared_transactions: '0', fsync: 'off' })

  test('trap: two databases cannot commit, and the error says why', () =>
    fixture.withCoordinator(async (coordinator) => {
      const running = coordinator.run((global) => transfer(global, 'disabled'))
      await expect(running).rejects.toThrow('prepared transactions are disabled')
      await fixture.expectOnly()
    }))

  test.each([
    { lost: 'answer', effect: losingAnswerTo(/^commit/), end: 'committed', money: 0 },
    { lost: 'request', effect: losingCommits, end: 'rolled-back', money: balance },
  ])('one database commits in one phase, and a lost $lost means $end', ({ effect, end, money }) =>
    withWest(fixture, effect, async (coordinator) => {
      const told = await coordinator
        .run(async (global) => (await global.on('west')).query('update account set balance = 0'))
        .then(
          () => 'committed',
          (error: unknown) => (error as TxError).code,
        )
      expect([told, (await fixture.banks.west.state()).balance]).toEqual([end, money])
    }),
  )
})
