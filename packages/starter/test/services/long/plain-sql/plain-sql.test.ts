/**
 * A business method leaves the same rows as plain SQL, or is refused with nothing changed. The differences that this
 * test allows are those of the starter's table in docs/reference/limits.md.
 */
import { isDeepStrictEqual } from 'node:util'
import { sqlFailureOf } from '@lockstep/drivers'
import { hasServer, startServer } from '@lockstep/servers'
import * as fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import { newDatabase } from '../../two-services.ts'
import {
  type Case,
  casesOn,
  isCompensated,
  lastingOn,
  type Method,
  type Server,
  tablesOn,
} from './methods.ts'
import { connect, type Plain, resetRows, rowsIn, runPlainly } from './oracle.ts'
import type { MethodOutcome, Outcome } from './outcome.ts'
import { businessError, type Call, startSubject } from './subject.ts'

const runs = process.env['LOCKSTEP_LONG'] === '1' ? { numRuns: 2_500 } : { numRuns: 150, seed: 1 }

function causesOf(error: unknown): { code?: string; kind?: string }[] {
  return error instanceof Error ? [error as object, ...causesOf(error.cause)] : []
}

/** Any other refusal is a failure, or else refusing everything would pass. */
function mayBeRefused({ method, error, results }: Call, given: Case) {
  const isConflict = causesOf(error).some(
    (one) => one.kind === 'conflict' || one.code === 'LS001' || sqlFailureOf(one) === 'conflict',
  )
  return (
    (isConflict && method === given.second && given.first.mode === 'at') ||
    method.steps.some(({ values }) => Object.values(values).some(Number.isNaN)) ||
    (method.mode === 'at' && method.steps[results.length]?.sql.includes('journal') === true) ||
    (method.mode !== 'local' && method.steps.some(({ is }) => is === 'ddl'))
  )
}

/**
 * As with Seata's `@GlobalLock`, another mode in MySQL meets the global lock of a row that it has changed at its local
 * commit. A method that fails before that has only to change nothing.
 */
function missesLockCheck({ method, results }: Call, given: Case, server: Server) {
  const isBesideAt = method === given.second && given.first.mode === 'at' && given.lock !== 'shared'
  const hasChanged = results.some((one) => typeof one === 'number' && one > 0)
  const commitsLocally =
    results.length === method.steps.length &&
    (method.ends === 'commits' || (method.ends === 'caller throws' && isCompensated(method)))
  return server === 'mariadb' && isBesideAt && method.mode !== 'at' && hasChanged && !commitsLocally
}

function outcomeOf(call: Call, given: Case, server: Server): MethodOutcome {
  const { results, error } = call
  if (error === undefined) return { results, end: 'committed' }
  if (missesLockCheck(call, given, server)) return { results, end: 'refused' }
  if (causesOf(error).includes(businessError as object)) return { results, end: 'rolled back' }
  const duplicate = causesOf(error).find(({ code }) => code === 'ER_DUP_ENTRY' || code === '23505')
  return {
    results,
    end: duplicate?.code ?? (mayBeRefused(call, given) ? 'refused' : (error as Error).message),
  }
}

/** A refused method is one that has rolled back where it was refused. Its results have reached nobody. */
function asRun(method: Method, { end, results }: MethodOutcome): Method {
  if (end !== 'refused') return method
  // In a local transaction, MySQL's DDL has committed what came before it. No rollback undoes a lasting write.
  const hasLastingWrite = method.steps.some(({ sql }) => /journal|nextval/.test(sql))
  const steps =
    method.mode === 'local' || hasLastingWrite ? method.steps.slice(0, results.length) : []
  return { ...method, steps, ends: 'throws' }
}

/** Leaves out the results of refused methods, and the plain reads beside AT, which may see its undecided changes. */
function comparable({ methods, rows }: Outcome, found: Outcome, given: Case) {
  const isDirty = (method: number, step: number) =>
    method === 1 &&
    given.first.mode === 'at' &&
    given.lock !== 'shared' &&
    given.second?.steps[step]?.is === 'read'
  return {
    rows,
    methods: methods.map(({ results, end }, at) =>
      found.methods[at]?.end === 'refused'
        ? 'refused'
        : { end, results: results.filter((_, step) => !isDirty(at, step)) },
    ),
  }
}

async function untilPhaseTwoEnds(admin: Plain) {
  const changes = admin.isPostgres ? 'lockstep.change' : 'lockstep_change'
  const open = `select 1 from ${changes} union select 1 from lockstep_fence where state = 'trying'`
  await expect.poll(() => admin.query(open), { interval: 2 }).toEqual([])
}

async function bothSides(kind: Server, globalLockCheck: string) {
  const settings =
    kind === 'postgres'
      ? { max_prepared_transactions: '16', fsync: 'off' }
      : { innodb_flush_log_at_trx_commit: '2', sync_binlog: '0' }
  const server = await startServer(kind, { settings })
  onTestFinished(() => server.stop())
  const [ours, theirs] = [await newDatabase(server), await newDatabase(server)]
  const [admin, ...plain] = await Promise.all([
    connect(ours),
    connect(theirs),
    connect(theirs),
    connect(theirs),
  ])
  const tables = tablesOn(kind)
  for (const [name, columns] of Object.entries({ ...tables, audit: 'id integer primary key' }))
    for (const one of [admin, plain[0]]) await one.query(`create table ${name} (${columns})`)
  for (const one of [admin, plain[0]]) await one.query(lastingOn(kind))
  const subject = await startSubject(ours, { tables, globalLockCheck })
  onTestFinished(async () => {
    for (const one of [subject, admin, ...plain]) await one.close()
  })
  return { admin, plain, subject }
}

const kinds = ['postgres', 'mariadb'] as const

describe.skipIf(!kinds.every(hasServer)).for(kinds)('on %s', (kind) => {
  const timeout = runs.numRuns * 2_000
  const choices = ['conditions', 'keys']
  test.for(choices)('by %s, a method acts as plain SQL does', { timeout }, async (choice) => {
    const { admin, plain, subject } = await bothSides(kind, choice)
    const agrees = async (given: Case) => {
      await resetRows(admin)
      const { calls, overlap } = await subject.run(given)
      await untilPhaseTwoEnds(admin)
      const methods = calls.map((call) => outcomeOf(call, given, kind))
      const found = { methods, rows: await rowsIn(admin) }
      const [first = given.first, second] = calls.map((call) =>
        asRun(call.method, outcomeOf(call, given, kind)),
      )
      const actual = comparable(found, found, given)
      let expected
      for (const sent of given.lock === 'shared' ? [0] : [overlap, overlap + 1]) {
        const outcome = await runPlainly(plain, { ...given, first, second }, sent)
        expected = comparable(outcome, found, given)
        if (isDeepStrictEqual(actual, expected)) break
      }
      expect(actual).toEqual(expected)
    }
    await fc.assert(fc.property(casesOn(kind), agrees), runs)
    expect(subject.unrelatedRollbacks()).toBeGreaterThan(0)
  })
})
