import { messageOf } from '@lockstep/process/async'
import type { Statement } from '../../local/port.ts'
import { TxError } from '../../core/tx-error.ts'
import { type Engine, events, imageOf, keyOf, quoted, type RowEvent, type Table } from './engine.ts'
import { jsonColumnsOf, jsonCopyOf } from './json-copies.ts'

/** A trigger that records an event or refuses it. Its name has a hash of its definition. */
interface Trigger {
  readonly name: string
  readonly definition: string
}

const refusalMark = 'cannot undo: '
const dropText = (name: string): string => `drop trigger if exists ${quoted(name)}`
export const isOurs = (name: string): boolean => name.startsWith('lockstep_')

/**
 * Installs triggers for each table's current columns. Returns why some changes will be refused.
 *
 * In MySQL each of these statements commits alone, while branches run and other processes do the same. So the new
 * triggers come before the old ones go, and no change is ever without one. The guards come first, because the
 * other modes must respect a global lock as soon as AT can take it.
 */
export async function installTriggers(
  engine: Engine,
  run: Statement,
  tables: readonly Table[],
): Promise<readonly string[]> {
  for (const kindOf of [guardsOf, triggersOf])
    for (const table of tables)
      for (const { name, definition } of kindOf(engine, table))
        if (!table.triggers.includes(name))
          await run(`create trigger if not exists ${name} ${definition}`)
  const wanted = new Set(tables.flatMap((table) => triggerNamesOf(engine, table)))
  for (const table of tables)
    for (const name of table.triggers)
      if (isOurs(name) && !wanted.has(name)) await dropTrigger(engine, run, table, name)
  const reasons = tables.flatMap((table) =>
    events.flatMap((event) => refusalOf(table, event) ?? []),
  )
  return [...new Set(reasons)]
}

/** Drops the triggers that record changes, or the guards too. */
export async function dropTriggers(
  engine: Engine,
  run: Statement,
  table: Table,
  which: 'recording' | 'all',
): Promise<void> {
  // Also those that seem absent: an account that cannot see them must get an error.
  const expected = triggersOf(engine, table).map(({ name }) => name)
  const names = [...table.triggers.filter(isOurs), ...(which === 'recording' ? expected : [])]
  for (const name of new Set(names))
    if (which === 'all' || !name.startsWith('lockstep_guard_'))
      await dropTrigger(engine, run, table, name)
}

/** Drops a trigger of a renamed table. Another process may have given its name to a trigger of the new table. */
export async function dropMovedTrigger(
  engine: Engine,
  run: Statement,
  table: Table,
  name: string,
): Promise<void> {
  await (engine.dropTriggerOn?.(run, table.name, name) ?? run(dropText(name)))
}

/** A guard's name depends on the table's, so a table with its own guards was not renamed. */
async function dropTrigger(
  engine: Engine,
  run: Statement,
  table: Table,
  name: string,
): Promise<void> {
  const mayHaveMoved = table.triggers.includes(name) && !isGuarded(engine, table)
  await (mayHaveMoved ? dropMovedTrigger(engine, run, table, name) : run(dropText(name)))
}

/** The names of the triggers that a table has once it is enabled. */
export function triggerNamesOf(engine: Engine, table: Table): readonly string[] {
  return [...guardsOf(engine, table), ...triggersOf(engine, table)].map(({ name }) => name)
}

/** Whether the other modes respect the table's global locks. */
export function isGuarded(engine: Engine, table: Table): boolean {
  return guardsOf(engine, table).every(({ name }) => table.triggers.includes(name))
}

/** An outdated trigger that `enable` has not dropped yet would write undo records that do not fit the table. */
export function isRecorded(engine: Engine, table: Table): boolean {
  const wanted = triggersOf(engine, table).map(({ name }) => name)
  const present = table.triggers.filter((name) =>
    events.some((event) => name.startsWith(`lockstep_${event}_`)),
  )
  return present.length === wanted.length && wanted.every((name) => present.includes(name))
}

/** Converts a trigger's refusal to a `TxError`. Other errors stay as they are. */
export function typedRefusal(cause: unknown): unknown {
  const text = messageOf(cause)
  return text.startsWith(refusalMark)
    ? new TxError('cannot-undo', text.slice(refusalMark.length), { cause })
    : cause
}

function refusalOf(table: Table, event: RowEvent): string | undefined {
  if (keyOf(table).length === 0) return `${table.name} has no primary key`
  const foreign = table.triggers.toSorted().find((trigger) => !isOurs(trigger))
  if (foreign === undefined) return table.refusalOf?.(event)
  return `the trigger ${foreign} of ${table.name} would run during a rollback too`
}

function triggersOf(engine: Engine, table: Table): readonly Trigger[] {
  return events.map((event) => {
    const refusal = refusalOf(table, event)
    const [time, statements] =
      refusal === undefined
        ? ['after', recordingStatements(engine, table, event)]
        : ['before', [engine.failIf('true', refusalMark + refusal)]]
    const definition = `${time} ${event} on ${quoted(table.name)} for each row ${engine.triggerBody(statements)}`
    return { name: `lockstep_${event}_${hashOf(definition)}`, definition }
  })
}

/** Triggers that enforce global locks on the other modes, whose write to a locked row would block AT's rollback. */
function guardsOf(engine: Engine, table: Table): readonly Trigger[] {
  if (keyOf(table).length === 0) return cascadeGuardsOf(engine, table)
  const [before, after] = [
    imageOf(engine, 'old', keyOf(table)),
    imageOf(engine, 'new', keyOf(table)),
  ]
  const keys = { insert: [after], update: [before, after], delete: [before] }
  return events.map((event) => {
    const cascades = table.cascadesIf?.(event, `${before} <> ${after}`) ?? 'false'
    return guardOf(table, event, engine.guardBody(table.name, keys[event], cascades))
  })
}

/** A table without a primary key has no global locks, but its changes may cascade to rows that have one. */
function cascadeGuardsOf(engine: Engine, table: Table): readonly Trigger[] {
  return events
    .filter((event) => table.cascadesIf?.(event, 'true') === 'true')
    .map((event) => guardOf(table, event, engine.guardBody(table.name, ["''"], 'true')))
}

function guardOf(table: Table, event: RowEvent, body: string): Trigger {
  const definition = `after ${event} on ${quoted(table.name)} for each row ${body}`
  return { name: `lockstep_guard_${event}_${hashOf(definition)}`, definition }
}

function recordingStatements(engine: Engine, table: Table, event: RowEvent): readonly string[] {
  const row = event === 'insert' ? 'new' : 'old'
  const key = imageOf(engine, row, keyOf(table))
  const record = {
    branch: engine.branch,
    relation: engine.text(table.name),
    row_key: key,
    image_before: event === 'insert' ? 'null' : imageOf(engine, 'old', table.columns),
    image_after: event === 'delete' ? 'null' : imageOf(engine, 'new', table.columns),
    ...(event !== 'insert' &&
      jsonColumnsOf(table).length > 0 && { json_before: jsonCopyOf(table) }),
  }
  // SQLite allows null in some primary keys.
  const faults = keyOf(table).map(({ name }) => `${row}.${quoted(name)} is null`)
  if (event === 'update') faults.push(`${key} <> ${imageOf(engine, 'new', keyOf(table))}`)
  return [
    engine.failIf(
      faults.join(' or '),
      `${refusalMark}the primary key of ${table.name} must not change or be null`,
    ),
    `insert into lockstep_change (${Object.keys(record).join(', ')}) values (${Object.values(record).join(', ')})`,
  ]
}

/** A polynomial hash of 40 bits. It tells definitions apart, and need not resist an attacker. */
function hashOf(text: string): string {
  const prime = 2 ** 40 - 87
  let hash = 0
  for (let at = 0; at < text.length; at++) hash = (hash * 4_099 + text.charCodeAt(at)) % prime
  return hash.toString(36)
}
