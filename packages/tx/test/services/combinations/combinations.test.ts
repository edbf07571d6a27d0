/** Features that are right alone must be right together. The table in `docs/guides/orms.md` says which ones work together. */
import { inspect } from 'node:util'
import { type SqlDriver, sqlDriver } from '@lockstep/drivers'
import { hasServer } from '@lockstep/servers'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { sharedServer } from '../shared-servers.ts'
import { cellOf, type Draw, draws, everyCell, manual, poolSizes } from './draw.ts'
import { openStage, type Stage } from './stage.ts'
import { type Outcome, Trial } from './trial.ts'

const isLong = process.env['LOCKSTEP_LONG'] === '1'
const search = isLong ? { numRuns: 1_500 } : { numRuns: everyCell.length + 20, seed: 2 }
/** A draw that hangs fails, and is shrunk like any other. */
const drawMs = 60_000
const soon = { timeout: 15_000, interval: 10 }

const refusal = /code: '(?:invalid-option|transaction-over|global-transaction|no-transaction)'/
const conflict = /row-locked|global lock|[Dd]eadlock|overloaded/
const textOf = (...errors: readonly unknown[]): string => inspect(errors, { depth: 8 })

/** Waits until nothing of the trial is prepared or unfinished, and every connection is back in the pool. */
async function settle({ db, driver }: Stage, trial: Trial, poolSize: number): Promise<void> {
  await vi.waitFor(async () => {
    const prepared = trial.names.flatMap((name) =>
      [...Object.values(db), trial.other].map((one) => one.prepared(`lockstep/${name}/`)),
    )
    const open = trial.coordinators.flatMap(({ status }) => [
      ...status.active,
      ...status.unfinished,
    ])
    expect([...open, ...(await Promise.all(prepared)).flat()]).toEqual([])
    const taking = Array.from({ length: poolSize }, () => driver.connect())
    const answers = taking.map(async (one) => (await one).query('select 1'))
    await Promise.allSettled(answers)
    for (const one of taking) (await one).release()
    await Promise.all(answers)
  }, soon)
}

function expectTruth(outcome: Outcome | undefined, hasEffect: boolean): void {
  if (outcome?.end !== 'unknown')
    expect(hasEffect, `The caller was told ${textOf(outcome)}`).toBe(outcome?.end === 'committed')
}

/** A transaction may fail only for a reason that the draw has given it. */
function expectReasons(draw: Draw, trial: Trial, own: Outcome, neighbour?: Outcome): void {
  const reason = textOf(own.error, trial.workError)
  const breaks = draw.failure === 'the connections break'
  if (own.end === 'unknown')
    expect(breaks || draw.failure === 'the log fails', `It is unknown because of ${reason}`).toBe(
      true,
    )
  if (!manual.get(cellOf(draw))?.includes(draw.mode)) {
    expect([own.end, trial.hasWritten], 'The manual says that this is refused').toEqual([
      'rolled-back',
      false,
    ])
    expect(textOf(trial.workError)).toMatch(refusal)
  } else if (trial.isDoomed) {
    expect(own.end).toBe('rolled-back')
  } else if (own.end !== 'committed' && !(neighbour !== undefined && conflict.test(reason))) {
    expect(trial.hasWritten && draw.failure, `It failed with ${reason}`).toBeOneOf([
      'a statement fails and is caught',
      'the connections break',
      'the log fails',
    ])
  }
  if (
    neighbour !== undefined &&
    neighbour.end !== 'committed' &&
    draw.neighbour?.commits &&
    !breaks
  )
    expect(textOf(neighbour.error)).toMatch(conflict)
}

async function holds(stage: Stage, draw: Draw): Promise<void> {
  await using trial = new Trial(stage, draw)
  const { own, neighbour, saga } = await trial.run()
  await settle(stage, trial, draw.poolSize)
  const { from, to, receipt, neighbours, inner } = trial.rows
  const { rows } = await stage.driver.query(
    `select id, amount from item where id between ${from} and ${inner} for update`,
  )
  const amounts = new Map(rows.map(({ id, amount }) => [Number(id), Number(amount)]))
  const [mine, theirs] = [amounts.has(receipt), amounts.has(neighbours)]
  const moved = Number(mine) + 100 * Number(theirs)
  expect([from, to, inner].map((id) => amounts.get(id))).toEqual([0 - moved, moved, undefined])
  expectTruth(own, mine)
  expectTruth(neighbour, theirs)
  if (saga !== undefined && own.end !== 'unknown') expectTruth(saga, mine)
  expect([...trial.other.ends.values()].includes('committed')).toBe(mine && !draw.isAlone)
  // No cache has kept a row that was rolled back.
  const { items } = trial.access
  expect(await items?.read(receipt)).toBe(items && amounts.get(receipt))
  expect(trial.damaged).toEqual([])
  expectReasons(draw, trial, own, neighbour)
}

/** Ends the connections to one database of this test's server. */
const disconnects = {
  postgres: async (admin: SqlDriver, name: string): Promise<void> => {
    await admin.query(
      `select pg_terminate_backend(pid) from pg_stat_activity where datname = '${name}'`,
    )
  },
  mariadb: async (admin: SqlDriver, name: string): Promise<void> => {
    const { rows } = await admin.query(
      `select id from information_schema.processlist where db = '${name}'`,
    )
    // A connection may have ended by itself.
    await Promise.allSettled(rows.map(({ id }) => admin.query(`kill ${id}`)))
  },
}

// The service logs each error of a handler.
beforeAll(() => void vi.spyOn(console, 'error').mockReturnValue())

test('the table of the manual has a cell for each combination, and no other', () => {
  expect([...manual.keys()]).toEqual(everyCell.map(cellOf))
})

for (const kind of ['postgres', 'mariadb'] as const) {
  describe.skipIf(!hasServer(kind))(`on ${kind}`, () => {
    const create = sharedServer(kind)
    const stages = new Map<number, Stage>()
    beforeAll(async () => {
      const admin = sqlDriver(await create('admin', 1))
      for (const size of poolSizes) {
        const name = `pool_of_${size}`
        stages.set(
          size,
          await openStage(await create(name, size), () => disconnects[kind](admin, name)),
        )
      }
    })
    afterAll(() => Promise.all([...stages.values()].map((stage) => stage.close())))

    test(
      'each combination is atomic and reports its true outcome, or is refused before any effect',
      async () => {
        const property = fc.property(draws, (draw) =>
          holds(stages.get(draw.poolSize) as Stage, draw),
        )
        await fc.assert(property, {
          ...search,
          timeout: drawMs,
          examples: everyCell.map((draw) => [draw]),
        })
      },
      isLong ? 3_600_000 : 300_000,
    )
  })
}
