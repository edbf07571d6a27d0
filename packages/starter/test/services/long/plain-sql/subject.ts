/** Runs a case through the starter. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ApplicationContext, component } from '@lockstep/framework/ioc'
import { Namespace, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { Transactions } from '@lockstep/framework/transactions'
import { memoryLocks } from '@lockstep/lock'
import { distributedService, locked, twoPhaseAction } from '../../../../src/index.ts'
import { memoryLog, modes } from '../../../one-service.ts'
import { poolAt } from '../../two-services.ts'
import { type Case, isCompensated, type Method, type Step } from './methods.ts'
import { startNeighbour } from './neighbour.ts'
import { linesOf, type StepResult } from './outcome.ts'

/** The points at which the schedule holds a method. */
interface Pauses {
  beforeStep?(sql: string): void
  afterStep?(): unknown
  beforeReturn?(): unknown
  beforeDecision?(): unknown
}

export interface Call {
  readonly method: Method
  readonly pauses: Pauses
  readonly results: StepResult[]
  error?: unknown
}

export const businessError = new Error('the payment has failed')
const calls = new Map<string, Call>()

async function runStep(sql: SqlSessionTemplate, step: Step, call?: Call) {
  const statements = new Namespace('drawn')
  call?.pauses.beforeStep?.(step.sql)
  // A plain connection has no first-level cache.
  const result = step.is.endsWith('read')
    ? linesOf(
        await sql.selectList(
          statements.select<object>('read', step.sql, { flushCache: true }),
          step.values,
        ),
      )
    : (await sql.update(statements.update<object>('write', step.sql), step.values)).rowCount
  call?.results.push(result)
  await call?.pauses.afterStep?.()
}

class Business {
  readonly #sql: SqlSessionTemplate
  constructor(sql: SqlSessionTemplate) {
    this.#sql = sql
  }
  async plain(name: string, steps: Step[], cancel: Step[]) {
    const call = calls.get(name) as Call
    for (const step of steps) await runStep(this.#sql, step, call)
    if (call.method.consumes) for (const list of [steps, cancel]) list.length = 0
    await call.pauses.beforeReturn?.()
    if (call.method.ends === 'throws') throw businessError
  }
  withLock(name: string, steps: Step[], cancel: Step[], _lock: string) {
    return this.plain(name, steps, cancel)
  }
  async cancel(_name: string, _steps: Step[], cancel: Step[]) {
    for (const step of cancel) await runStep(this.#sql, step)
  }
}
twoPhaseAction.on(Business, 'plain', { cancel: 'cancel' })
twoPhaseAction.on(Business, 'withLock', { cancel: 'cancel' })
locked.on(Business, 'withLock', { resource: (...given: string[]) => given[3] ?? [] })

/** Three services on one database: one for each kind of local transaction, and one with a coordinator. */
export async function startSubject(url: string, options: object) {
  const neighbour = startNeighbour(url)
  const common = { name: 'offers', ...options, locks: memoryLocks(), observer: { onEvent() {} } }
  const start = async (own: object) => {
    const database = neighbour.intercepted(poolAt(url))
    const context = new ApplicationContext({
      imports: [distributedService({ ...common, ...own, database })],
      beans: [component(Business, [SqlSessionTemplate])],
      closes: [database],
    })
    return await context.refresh().then(() => context)
  }
  const coordinator = { name: 'offers-1', log: memoryLog(), recoverEveryMs: 500 }
  const contexts = {
    global: await start({ modes, coordinator }),
    guarded: await start({ modes }),
    local: await start({}),
  }

  async function invoke(name: string, { lock, hasNeighbour }: Case, call: Call) {
    neighbour.actDuring('')
    if (hasNeighbour && name === 'first') call.pauses.beforeStep = neighbour.actDuring
    calls.set(name, call)
    const { mode, steps, callerSteps, cancel, ends } = call.method
    const isLocal = mode === 'local' || mode === 'guarded'
    const context = contexts[isLocal ? mode : 'global']
    const business = context.getBean(Business)
    const given: [string, Step[], Step[]] = [name, steps.slice(callerSteps), [...cancel]]
    const work = async () => {
      for (const step of steps.slice(0, callerSteps))
        await runStep(context.getBean(SqlSessionTemplate), step, call)
      if (lock === 'none') await business.plain(...given)
      else await business.withLock(...given, lock === 'own' ? name : lock)
      await call.pauses.beforeDecision?.()
      if (ends === 'caller throws') throw businessError
    }
    const beginsItself = (isLocal || mode === 'xa') && callerSteps === 0 && ends !== 'caller throws'
    await (beginsItself
      ? work()
      : context.getBean(Transactions).run(work, isLocal ? {} : { mode })
    ).catch((error: unknown) => (call.error = error))
  }

  return {
    run: (given: Case) => schedule(given, (name, call) => invoke(name, given, call)),
    unrelatedRollbacks: neighbour.rollbacks,
    close: () => Promise.all([neighbour, ...Object.values(contexts)].map((one) => one.close())),
  }
}

/** A method that makes no progress for this long is taken to wait. The verdict is the same if it was only slow. */
const stalledMs = 25

/** `overlap` statements of the second method had ended before the first one did. One more may have been in flight. */
async function schedule(given: Case, invoke: (name: string, call: Call) => Promise<void>) {
  const first: Call = { method: given.first, pauses: {}, results: [] }
  if (given.second === undefined)
    return await invoke('first', first).then(() => ({ calls: [first], overlap: 0 }))
  const second: Call = { method: given.second, pauses: {}, results: [] }
  const signal = () => Promise.withResolvers<void>()
  const [hasRun, mayEnd, hasEnded, isThrough] = [signal(), signal(), signal(), signal()]
  const meet = (reached: typeof hasRun, awaited: Promise<unknown>) => {
    reached.resolve()
    return awaited
  }
  first.pauses.beforeReturn = () => meet(hasRun, mayEnd.promise)
  second.pauses.beforeReturn = () => meet(isThrough, hasEnded.promise)
  const firstEnd = invoke('first', first).then(hasEnded.resolve)
  await Promise.race([hasRun.promise, firstEnd])
  const secondEnd = invoke('second', second)
  if (isCompensated(given.first) && given.lock !== 'shared')
    first.pauses.beforeDecision = () => meet(hasEnded, secondEnd)
  let overlap = -1
  while (overlap < second.results.length) {
    overlap = second.results.length
    await Promise.race([isThrough.promise, secondEnd, sleep(stalledMs)])
  }
  second.pauses.afterStep = () => hasEnded.promise
  await meet(mayEnd, Promise.all([firstEnd, secondEnd]))
  return { calls: [first, second], overlap }
}
