/** Reads from MySQL's catalog what the check of undecided changes needs to know. */
import type { TextRow } from '@lockstep/drivers'
import { hexLiteral } from '@lockstep/drivers/internal'
import { bare } from '../undecided/tokens.ts'
import type { Shape, ShapeColumn } from '../undecided/undo-log.ts'
import { mysqlDouble } from './mysql-images.ts'
import { undoneTableWith } from './rollback-traces.ts'
import { type Select, selectTogether } from './select-together.ts'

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

const columnFields = {
  name: 'column_name',
  type: 'data_type',
  collated: 'collation_name',
  charset: 'character_set_name',
  fallback: 'column_default',
  computed: 'length(generation_expression)',
  declared: 'column_type',
  octets: 'character_octet_length',
  role: 'column_key',
  mariadb: "instr(version(), 'MariaDB')",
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
  const found = await selectTogether(select, {
    tables: {
      from: about('tables'),
      fields: {
        home: 'table_schema',
        name: 'table_name',
        engine: 'engine',
        definition: `(select view_definition ${about('views')})`,
        has_log: `(select count(*) ${about('tables', "'lockstep_change'")})`,
        has_markers: `(select count(*) ${about('tables', "'lockstep_branch'")})`,
        has_undone: `(${undoneTableWith('select', schema)})`,
      },
    },
    columns: { from: about('columns'), order: 'ordinal_position', fields: columnFields },
    parts: {
      from: `${about('statistics')} and non_unique = 0`,
      order: "index_name <> 'PRIMARY'",
      fields: { id: 'index_name', name: 'if(sub_part is null, column_name, null)' },
    },
    bodies: { from: triggers, fields: { body: 'action_statement' } },
  })
  const {
    tables: [table],
    columns,
    parts,
    bodies,
  } = found
  if (table === undefined) return undefined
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
    hasTransactions: table['engine'] === 'InnoDB',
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
