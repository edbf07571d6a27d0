import type { SqlDriver } from '@lockstep/drivers'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { type Plan, type PlanCatalog, planOf } from './plan.ts'
import type { SentStatement, Shape, UndoLog } from './undo-log.ts'

/** What is read from the catalog is reused for this time. */
const catalogMs: Milliseconds = 1_000
const plansMax = 256
const cachedLengthMax = 4_096

interface Known {
  readonly until: Milliseconds
  exists?: boolean
  readonly shapes: Map<string, Shape | undefined>
  readonly routines: Map<string, readonly string[]>
  readonly plans: Map<string, Plan | undefined>
}

let byDriver = new WeakMap<SqlDriver, Known>()

/** Lets this process notice at once that tables were enabled. */
export function forgetPlans(): void {
  byDriver = new WeakMap()
}

function knownOf({ driver }: UndoLog): Known {
  const [last, now] = [byDriver.get(driver), systemClock.elapsed()]
  if (last !== undefined && now < last.until) return last
  const known: Known = {
    until: now + catalogMs,
    shapes: new Map(),
    routines: new Map(),
    plans: new Map(),
  }
  byDriver.set(driver, known)
  return known
}

/** Whether AT is set up in the database. */
export async function cachedExists(log: UndoLog): Promise<boolean> {
  return (knownOf(log).exists ??= await log.exists())
}

/** The log's catalog, of which each part is read once a second. */
export function cachedCatalog(log: UndoLog): PlanCatalog {
  const { shapes, routines } = knownOf(log)
  return {
    dialect: log.driver.dialect,
    async shapeOf(name) {
      const key = name.join('.')
      if (!shapes.has(key)) shapes.set(key, await log.shapeOf(name))
      return shapes.get(key)
    },
    async routines(names) {
      const bodies = routines.get(names.join()) ?? (await log.routines?.(names)) ?? []
      routines.set(names.join(), bodies)
      return bodies
    },
  }
}

export async function cachedPlanOf(
  log: UndoLog,
  statement: SentStatement,
  isByKeys: boolean,
): Promise<Plan | undefined> {
  const { plans } = knownOf(log)
  const { sql, isCursor = false } = statement
  const key = `${isByKeys} ${isCursor} ${sql}`
  if (plans.has(key)) return plans.get(key)
  const plan = await planOf(statement, cachedCatalog(log), isByKeys)
  if (plans.size < plansMax && sql.length <= cachedLengthMax && !sql.includes('??'))
    plans.set(key, plan)
  return plan
}
