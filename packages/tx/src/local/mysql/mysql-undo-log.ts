import {
  type SqlConnection,
  type SqlDriver,
  sqlFailureOf,
  type SqlRunner,
  type TextRow,
} from '@lockstep/drivers'
import {
  hexLiteral,
  isPermissionDenied,
  notePrepared,
  withReserve,
} from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { withQueryTimeout } from '../query-timeout.ts'
import { matchingLiterals } from '../undecided/literal-matching.ts'
import { bare, inBackticks } from '../undecided/tokens.ts'
import type { Reader } from '../undecided/reader.ts'
import { UndecidedCheck } from '../undecided/undecided-check.ts'
import {
  type LogState,
  pendingChangeOf,
  type RowImage,
  type RowTest,
  type SentStatement,
  type Shape,
  type ShapeColumn,
  type UndoLog,
} from '../undecided/undo-log.ts'
import { tracePrefixOf } from './rollback-traces.ts'

/** The pool may be full of transactions that each need the second connection. */
export const queuedMs: Milliseconds = 10
/** A test that reads a table may queue behind a migration, which waits for the tested transaction. */
const testMs: Milliseconds = 1_000
const batchSize = 250
/** This overrides the `sql_select_limit` of the connection. */
const unlimited = `limit ${Number.MAX_SAFE_INTEGER}`

type Client = Record<
  'query' | 'execute',
  (options: object, values: unknown) => Promise<readonly [readonly unknown[][]]>
>

interface MysqlShape extends Shape {
  /** Another mode's account needs no right on the markers. */
  readonly seesMarkers?: boolean
}

/** The check for the transaction on a connection. */
export function mysqlUndecidedCheck(
  driver: SqlDriver,
  connection: SqlConnection,
  reader: Reader,
): UndecidedCheck {
  return new UndecidedCheck(
    {
      log: new MysqlUndoLog(driver, connection, reader.at === undefined),
      locksDuplicates: true,
      hasFoundRow(result, { kind }) {
        const [found] = result as readonly [
          { readonly affectedRows?: number; readonly info?: string },
        ]
        // An aggregate has a row even if nothing matches. AT follows a read with an update, which tells.
        if (Array.isArray(found)) return found.length > 0
        // An upsert that leaves its row as it is may count 1, and MariaDB runs no trigger for it.
        if (kind === 'upsert') return found.affectedRows === 2
        return Number(found.affectedRows) > 0 || /^Rows matched: [1-9]/.test(found.info ?? '')
      },
      // A release would change what `row_count()` tells the application.
      savepoint: async (action) =>
        action === 'release' ||
        (await connection.query(
          `${action === 'set' ? '' : 'rollback to '}savepoint lockstep_check`,
        )),
    },
    reader,
  )
}

/** Another mode reads on a second connection: its own snapshot may be too old, and must not be fixed by us. */
class MysqlUndoLog implements UndoLog {
  readonly driver: SqlDriver
  readonly isOutside: boolean
  readonly #connection: SqlConnection

  constructor(driver: SqlDriver, connection: SqlConnection, isOutside: boolean) {
    this.driver = driver
    this.isOutside = isOutside
    this.#connection = connection
  }

  /** This reads no row, so it fixes no snapshot, and a database without AT needs no second connection. */
  async exists(): Promise<boolean> {
    try {
      await this.#connection.query('select 1 from lockstep_change limit 0')
      return true
    } catch (error) {
      const hasNoDatabase = Reflect.get(Object(error), 'code') === 'ER_NO_DB_ERROR'
      if (hasNoDatabase || sqlFailureOf(error) === 'missing-table' || isPermissionDenied(error))
        return false
      throw error
    }
  }

  async shapeOf(name: readonly string[]): Promise<MysqlShape | undefined> {
    const schema = name.length > 1 ? hexLiteral(bare(name.at(-2))) : 'database()'
    const about = (view: string, table = bare(name.at(-1))): string =>
      `from information_schema.${view} where table_schema = ${schema} and table_name = ${hexLiteral(table)}`
    const [table] = await this.#rows(`select table_schema as home, table_name as name,
      (select view_definition ${about('views')}) as definition,
      (select count(*) ${about('tables', 'lockstep_change')}) as has_log,
      (select count(*) ${about('tables', 'lockstep_branch')}) as has_markers ${about('tables')}`)
    if (table === undefined) return undefined
    const columns =
      await this.#rows(`select column_name as name, data_type as type, collation_name as collated,
      character_set_name as charset, column_default as fallback, length(generation_expression) as computed,
      column_type as declared ${about('columns')} order by ordinal_position`)
    const parts =
      await this.#rows(`select index_name as id, if(sub_part is null, column_name, null) as name
      ${about('statistics')} and non_unique = 0 order by index_name <> 'PRIMARY'`)
    const { home, definition = null } = table
    return {
      schema: String(home),
      name: String(table['name']),
      columns: columns.map(columnOf),
      keys: [...new Set(parts.map(({ id }) => id))].map((id) =>
        parts.filter((one) => one['id'] === id).map((one) => one['name'] ?? null),
      ),
      isEnabled: table['has_log'] === '1' && definition === null,
      seesMarkers: table['has_markers'] === '1',
      definition,
    }
  }

  async state(tables: readonly MysqlShape[], since: string | undefined): Promise<LogState> {
    const selects = tables.flatMap(({ schema = '', name, seesMarkers }, at) => {
      const prefix = tracePrefixOf(hexLiteral(name))
      const changes = `select 'change', ${at}, position, branch, ${prefix}, row_key, image_before, image_after
        from ${inBackticks(schema)}.lockstep_change where relation = ${hexLiteral(name)}`
      const markers = `select 'trace', ${at}, null, branch, null, null, null, null from ${inBackticks(schema)}.lockstep_branch
        where state = 'rolled-back' and changed >= ${since ?? 'unix_timestamp()'} and instr(branch, ${prefix}) = 1`
      return seesMarkers === true ? [changes, markers] : [changes]
    })
    const rows =
      await this.#rows(`select 'time' as kind, 0 as item, unix_timestamp() as position, null as branch, null as prefix,
      null as row_key, null as image_before, null as image_after union all ${selects.join(' union all ')}`)
    const of = (wanted: string): readonly TextRow[] => rows.filter(({ kind }) => kind === wanted)
    return {
      time: String(Number(of('time')[0]?.['position'])),
      changes: of('change').map((row) =>
        pendingChangeOf({ ...row, relation: tables[Number(row['item'])]?.name ?? '' }),
      ),
      traces: of('trace').map(({ branch }) => String(branch)),
      pendingTraces: of('change').map(({ prefix, position }) => `${prefix}${position}`),
    }
  }

  async haveCommitted(
    { schema = '', seesMarkers }: MysqlShape,
    branches: readonly string[],
  ): Promise<boolean> {
    const sql = `select 1 from ${inBackticks(schema)}.lockstep_branch
      where state = 'committed' and branch in (${branches.map(hexLiteral).join()})`
    return seesMarkers === true && (await this.#rows(sql)).length === branches.length
  }

  async matching(
    test: RowTest,
    images: readonly RowImage[],
    { values, isPrepared = false }: SentStatement,
  ): Promise<readonly RowImage[] | undefined> {
    const { autocommits } = await this.driver.defaults()
    const second = this.isOutside
      ? await withQueryTimeout(withReserve(this.driver, queuedMs).connect())
      : undefined
    const client = (second ?? this.#connection).client as Client
    const hasEnum = [...test.columns].some(({ isEnum }) => isEnum)
    try {
      const found = await matchingLiterals(test, images, values, batchSize, async (sql, bound) => {
        const options = { sql, rowsAsArray: true, nestTables: false }
        if (isPrepared) notePrepared(client, options)
        const request = client[isPrepared ? 'execute' : 'query'](options, bound)
        const [rows] = await (second === undefined ? request : withQueryTimeout(request, testMs))
        if (hasEnum && (await hasWarned(second ?? this.#connection)))
          return images.map((_, index) => index)
        return rows.map(([index]) => index)
      })
      second?.release(!autocommits)
      return found
    } catch (error) {
      second?.release(true)
      // After a deadlock, the connection's transaction is gone.
      if (sqlFailureOf(error) === 'conflict') throw error
      return undefined
    }
  }

  async #rows(select: string): Promise<readonly TextRow[]> {
    const runner: SqlRunner = this.isOutside ? withReserve(this.driver, queuedMs) : this.#connection
    return (await withQueryTimeout(runner.query(`${select} ${unlimited}`))).rows
  }
}

/** The server warns when a test compares the name of an enum's value with a number. Its result is then wrong. */
async function hasWarned(connection: SqlConnection): Promise<boolean> {
  const { rows } = await withQueryTimeout(connection.query(`show warnings ${unlimited}`))
  return rows.some((row) => row['Code'] === '1292')
}

const castTypes: ReadonlyMap<unknown, string> = new Map([
  ['date', 'date'],
  ['time', 'time(6)'],
  ['datetime', 'datetime(6)'],
  ['timestamp', 'datetime(6)'],
  ['float', 'double'],
  ['double', 'double'],
  ['uuid', 'uuid'],
  ['inet4', 'inet4'],
  ['inet6', 'inet6'],
])

function columnOf({
  name,
  type,
  collated,
  charset,
  fallback,
  computed,
  declared,
}: TextRow): ShapeColumn {
  const isStored = !(Number(computed) > 0)
  return {
    name: String(name),
    isStored,
    // An enum's name that spells a number is compared with one without a warning.
    isComparable: isStored && !/^(?:json|set|enum.*[(,]'[-+\d.' ])/.test(String(declared)),
    isEnum: type === 'enum',
    roundsTo:
      /^(?:date|decimal)\S*/.exec(String(declared).replace('timestamp', 'datetime'))?.[0] ?? null,
    isFresh: isStored && /^NULL$|uuid|nextval/.test(fallback ?? 'NULL'),
    typed(literal) {
      if (castTypes.has(type)) return `cast(${literal} as ${castTypes.get(type)})`
      return collated ? `convert(${literal} using ${charset}) collate ${collated}` : literal
    },
  }
}
