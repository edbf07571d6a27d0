import type { SqlDriver } from '@lockstep/drivers'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { type Plan, planOf } from './plan.ts'
import type { ChangeLog, SentStatement, Shape, UndoLog } from './undo-log.ts'

/** What is read from the catalog is reused for this time. */
const catalogMs: Milliseconds = 1_000
const plansMax = 256
const cachedLengthMax = 4_096

interface Known {
  readonly until: Milliseconds
  exists?: boolean
  readonly shapes: Map<string, Shape | undefined>
  readonly plans: Map<string, Plan | undefined>
}

let byDriver = new WeakMap<SqlDriver, Known>()

/** Lets this process notice at once that tables were enabled. */
export function forgetPlans(): void {
  byDriver = new WeakMap()
}

function knownOf({ driver }: ChangeLog): Known {
  const [last, now] = [byDriver.get(driver), systemClock.elapsed()]
  if (last !== undefined && now < last.until) return last
  const known: Known = { until: now + catalogMs, shapes: new Map(), plans: new Map() }
  byDriver.set(driver, known)
  return known
}

/** Whether AT is set up in the database. */
export async function cachedExists(log: UndoLog): Promise<boolean> {
  return (knownOf(log).exists ??= await log.exists())
}

export async function cachedPlanOf(
  log: ChangeLog,
  statement: SentStatement,
): Promise<Plan | undefined> {
  const { shapes, plans } = knownOf(log)
  const { sql } = statement
  if (plans.has(sql)) return plans.get(sql)
  const plan = await planOf(statement, log.driver.dialect, async (name) => {
    const key = name.join('.')
    if (!shapes.has(key)) shapes.set(key, await log.shapeOf(name))
    return shapes.get(key)
  })
  if (plans.size < plansMax && sql.length <= cachedLengthMax && !sql.includes('??'))
    plans.set(sql, plan)
  return plan
}
