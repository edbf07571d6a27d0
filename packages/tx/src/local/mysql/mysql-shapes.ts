/** Reads from MySQL's catalog what the check of undecided changes needs to know. */
import type { TextRow } from '@lockstep/drivers'
import { hexLiteral } from '@lockstep/drivers/internal'
import { bare } from '../undecided/tokens.ts'
import type { Shape, ShapeColumn } from '../undecided/undo-log.ts'
import { mysqlDouble } from './mysql-images.ts'
import { undoneTableWith } from './rollback-traces.ts'

type Select = (sql: string) => Promise<readonly TextRow[]>

interface MysqlColumn extends ShapeColumn {
  /** Its row in the catalog. */
  readonly described: TextRow
  /** Its type, as `encodeImage` takes it. */
  readonly type: string
}

export interface MysqlShape extends Shape {
  readonly database: string
  readonly columns: readonly MysqlColumn[]
  /** Another mode's account needs no right on the markers, nor on the images of recent rollbacks. */
  readonly seesMarkers: boolean
  readonly seesUndone: boolean
}

/** `name` has the parts as a statement writes them. */
export async function readShape(
  select: Select,
  name: readonly string[],
): Promise<MysqlShape | undefined> {
  const schema = name.length > 1 ? hexLiteral(bare(name.at(-2))) : 'database()'
  const own = hexLiteral(bare(name.at(-1)))
  const about = (view: string, table = own): string =>
    `from information_schema.${view} where table_schema = ${schema} and table_name = ${table}`
  const triggers = `from information_schema.triggers
    where event_object_schema = ${schema} and event_object_table = ${own} and instr(trigger_name, 'lockstep_') <> 1`
  const [table] = await select(`select table_schema as home, table_name as name,
    (select view_definition ${about('views')}) as definition, (select count(*) ${triggers}) as trigger_count,
    (select count(*) ${about('tables', "'lockstep_change'")}) as has_log,
    (select count(*) ${about('tables', "'lockstep_branch'")}) as has_markers,
    (${undoneTableWith('select', schema)}) as has_undone ${about('tables')}`)
  if (table === undefined) return undefined
  const columns =
    await select(`select column_name as name, data_type as type, collation_name as collated,
    character_set_name as charset, column_default as fallback, length(generation_expression) as computed,
    column_type as declared, character_octet_length as octets, column_key as role,
    instr(version(), 'MariaDB') as mariadb
    ${about('columns')} order by ordinal_position`)
  const parts =
    await select(`select index_name as id, if(sub_part is null, column_name, null) as name
    ${about('statistics')} and non_unique = 0 order by index_name <> 'PRIMARY'`)
  const bodies =
    table['trigger_count'] === '0'
      ? []
      : await select(`select action_statement as body ${triggers}`)
  const { home, definition = null } = table
  return {
    database: String(home),
    name: String(table['name']),
    columns: columns.map(columnOf),
    keys: [...new Set(parts.map(({ id }) => id))].map((id) =>
      parts.filter((one) => one['id'] === id).map((one) => one['name'] ?? null),
    ),
    isEnabled: table['has_log'] === '1' && definition === null,
    seesMarkers: table['has_markers'] === '1',
    seesUndone: table['has_undone'] === '1',
    triggers: bodies.map(({ body }) => body ?? ''),
    definition,
  }
}

/** The bodies of the routines with one of these names, in any database. A hidden body is empty. */
export async function readRoutines(
  select: Select,
  names: readonly string[],
): Promise<readonly string[]> {
  const rows = await select(`select routine_definition as body from information_schema.routines
    where routine_name in (${names.map(hexLiteral).join()}) and routine_schema not in ('mysql', 'sys')`)
  return rows.map(({ body }) => body ?? '')
}

function columnOf(described: TextRow): MysqlColumn {
  const { name, type, charset, fallback, computed, declared, role, mariadb } = described
  const isStored = !(Number(computed) > 0)
  const isDouble = mariadb === '0' && (type === 'float' || type === 'double')
  return {
    name: String(name),
    described,
    // MySQL does not quote a string here. Only MariaDB's sequences have an effect.
    fallback: fallback?.startsWith('nextval(') === true ? fallback : null,
    type: isDouble ? mysqlDouble : `${type} ${charset ?? ''}`.trim(),
    isKey: role === 'PRI',
    isStored,
    // An enum's name that spells a number is compared with one without a warning.
    isComparable: isStored && !/^(?:json|set|enum.*[(,]'[-+\d.' ])/.test(String(declared)),
    isEnum: type === 'enum',
    roundsTo:
      /^(?:date|decimal)\S*/.exec(String(declared).replace('timestamp', 'datetime'))?.[0] ?? null,
    isFresh: isStored && /^NULL$|uuid|nextval/.test(fallback ?? 'NULL'),
  }
}
