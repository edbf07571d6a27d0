/** Finds the tables that a statement reads and writes, and the conditions on their rows. */
import { conjunctsOf, isAlike, isSubquery, splitAt, type Token, type Tokens } from './tokens.ts'

/** One mention of a table. */
export interface Source {
  /** The parts of its name, as they are written. */
  readonly name: readonly string[]
  readonly alias: string
  readonly role: 'inserted' | 'changed' | 'locked' | 'read'
  /** A row matters to the statement only if it satisfies all of these. */
  readonly filters: readonly Tokens[]
  /** The tables whose columns the filters can name, the innermost query first. */
  readonly scopes: readonly (readonly Source[])[]
  /** The items of its FROM clause that read no table, such as `(values (1), (2)) given (id)`. */
  readonly lists?: readonly Tokens[]
  /** The subqueries around it. */
  readonly within: Tokens
  /** Whether the query has `SKIP LOCKED`, and so may miss a row. */
  readonly skipsLocked?: boolean
  readonly written?: WrittenRows
  /** The clauses of its query, by their first words. */
  readonly clauses: Clauses
  /** Whether its query has nothing else in its FROM clause, so that the filters are the whole WHERE. */
  readonly isOnly?: boolean
  /** Whether a further alias hides its own, or the names of its columns. */
  readonly isRenamed?: boolean
}

/** The values that a statement gives to columns. */
interface WrittenRows {
  /** `undefined` for all, in the table's order. */
  readonly columns: readonly (string | undefined)[] | undefined
  /** A value that is missing here is unknown. */
  readonly rows: readonly (readonly Tokens[])[]
  /** Whether these are all rows, from a VALUES clause. */
  readonly isListed?: boolean
  readonly onDuplicate: 'fail' | 'ignore' | 'update'
}

type Context = Pick<Source, 'scopes' | 'within'>
type Clauses = ReadonlyMap<string, Tokens>

const verb = /^(?:select|insert|replace|update|delete|merge)$/
const modifier = /^(?:low_priority|high_priority|delayed|quick|ignore|only|lateral|into)$/
const joining = /^(?:inner|cross|left|right|full|outer|natural)$/
const noAlias = /^(?:on|using|use|ignore|force|partition|indexed|not|tablesample|when)$/
/** The first two words of a clause. A value counts as `?`, and a group as `(`. */
const clauseStart =
  /^(?:(?:select|from|set|where|having|limit|fetch|returning) .*|using [^(]*|offset \?|(?:group|order) by|for (?:update|share|no|key)|lock in|on (?:conflict|duplicate))$/

/** The sources of one statement, with those of its subqueries. */
export function sourcesOf(
  tokens: Tokens,
  context: Context = { scopes: [], within: [] },
): readonly Source[] {
  return splitAt(tokens, 'union', 'intersect', 'except').flatMap((query, at, all) => {
    const start = query.findIndex(({ word }) => verb.test(word))
    const body = start < 0 ? [] : query.slice(start)
    const clauses = clausesOf(body)
    const own = queriedIn(body[0]?.word ?? '', clauses, context)
    const isInsert = at === 0 && /^(?:insert|replace)$/.test(body[0]?.word ?? '')
    return [
      ...(isInsert ? insertedBy(clausesOf(tokens.slice(start)), all.length > 1, own) : []),
      ...own,
      ...nestedIn(query, { ...context, scopes: [own, ...context.scopes] }),
    ]
  })
}

function nestedIn(tokens: Tokens, context: Context): readonly Source[] {
  return tokens
    .filter(({ type }) => type === 'group')
    .flatMap((token) =>
      isSubquery(token)
        ? sourcesOf(token.children, { ...context, within: [...context.within, token] })
        : nestedIn(token.children, context),
    )
}

/** The first clause of each kind, by its first word. All that follows `ON CONFLICT` belongs to it. */
function clausesOf(body: Tokens): Clauses {
  const wordOf = (token: Token | undefined): string => {
    if (token?.type === 'literal' || token?.type === 'parameter') return '?'
    return token?.type === 'group' ? '(' : (token?.word ?? '')
  }
  const clauses = new Map<string, Tokens>()
  let clause: Token[] = []
  for (const [at, token] of body.entries()) {
    const isStart =
      token.type === 'name' &&
      clauseStart.test(`${token.word} ${wordOf(body[at + 1])}`) &&
      !/^(?:distinct|for)$/.test(wordOf(body[at - 1]))
    const continues = clauses.has('on') || (token.word === 'for' && clauses.has('for'))
    if (at > 0 && (!isStart || continues)) clause.push(token)
    else {
      clause = []
      if (!clauses.has(token.word)) clauses.set(token.word, clause)
    }
  }
  return clauses
}

function queriedIn(kind: string, clauses: Clauses, context: Context): readonly Source[] {
  const clause = (word: string): Tokens => clauses.get(word) ?? []
  const joined = ['update', 'merge', 'from', 'using'].flatMap((word) => joinedIn(clause(word)))
  // MySQL's `delete from a using a join b` names a table twice.
  const tables = joined.filter(
    (one, at) => !joined.slice(at + 1).some(({ alias }) => alias === one.alias),
  )
  const common = [
    ...conjunctsOf(clause('where')),
    ...joined.flatMap(({ join, on }) => (join === 'inner' ? on : [])),
  ]
  const isUnfiltered = kind === 'merge' || joined.some(({ join }) => join === 'other')
  const named = has(clause('for'), 'of') ? clause('for') : undefined
  const locks = (alias: string): boolean =>
    (clauses.has('for') || clauses.has('lock')) &&
    (named?.some(({ parts }) => isAlike(parts.at(-1), alias)) ?? true)
  const own: Source[] = []
  for (const { name, alias, join, on, isRenamed = false } of tables) {
    if (name.length === 0) continue
    // The WHERE of an outer join also sees the nulls that stand for a missing row.
    const filters = join === 'left' ? on : common
    const reading = locks(alias) ? 'locked' : 'read'
    own.push({
      name,
      alias,
      clauses,
      isRenamed,
      isOnly: joined.length === 1 && !isUnfiltered,
      role: /^(?:update|delete|merge)$/.test(kind) ? 'changed' : reading,
      filters: isUnfiltered ? [] : filters,
      scopes: [own, ...context.scopes],
      lists: joined.flatMap((one) => (one.join === 'inner' && one.list ? [one.list] : [])),
      within: context.within,
      skipsLocked: has(clause('for'), 'skip'),
      ...(kind === 'update' && {
        written: {
          ...assigned(clause('set')),
          onDuplicate: has(clause('update'), 'ignore') ? 'ignore' : 'fail',
        },
      }),
    })
  }
  return own
}

/** An item of a FROM clause. A subquery or function has no name. */
interface Joined extends Pick<Source, 'name' | 'alias' | 'isRenamed'> {
  readonly join: 'inner' | 'left' | 'other'
  readonly on: readonly Tokens[]
  /** Its tokens, if it reads no table. */
  readonly list: Tokens | undefined
}

function joinedIn(from: Tokens): readonly Joined[] {
  let next: Joined['join'] = 'inner'
  return splitAt(from, ',', 'join', 'straight_join').flatMap((item): readonly Joined[] => {
    const join = next
    const end = item.findLastIndex(({ word }) => !joining.test(word)) + 1
    const nextWords = item.slice(end)
    next = has(nextWords, 'left') ? 'left' : 'inner'
    if (has(nextWords, 'right') || has(nextWords, 'full')) next = 'other'
    const [head = [], on = [], ...nested] = splitAt(item.slice(0, end), 'on')
    const [table, after, columns] = withoutModifiers(head).filter(({ word }) => word !== 'as')
    if (table === undefined) return []
    const hasAlias = after?.type === 'name' && !noAlias.test(after.word)
    if (table.type === 'group' && !isSubquery(table) && !has(table.children, 'values'))
      return joinedIn(table.children).map((one) => ({
        ...one,
        join: 'other',
        ...(hasAlias && { isRenamed: true }),
      }))
    const name = table.type === 'name' && after?.type !== 'group' ? table.parts : []
    const [alias = ''] = hasAlias ? after.parts : name.slice(-1)
    const isRenamed = hasAlias && columns?.type === 'group'
    const isList = name.length === 0 && !has(head, 'using') && !readsTable(head)
    const list = isList ? head : undefined
    return [
      {
        name,
        alias,
        isRenamed,
        list,
        join: nested.length > 0 ? 'other' : join,
        on: conjunctsOf(on),
      },
    ]
  })
}

function readsTable(tokens: Tokens): boolean {
  return tokens.some(({ word, children }) => word === 'from' || readsTable(children))
}

function insertedBy(
  clauses: Clauses,
  hasUnion: boolean,
  queried: readonly Source[],
): readonly Source[] {
  const head = clauses.get('insert') ?? clauses.get('replace') ?? []
  const [table, ...rest] = withoutModifiers(head)
  if (table?.type !== 'name') return []
  const [before = [], values] = splitAt(rest, 'values', 'value')
  const names = before.findLast((one) => one.type === 'group' && !isSubquery(one))
  const selected = hasUnion ? [] : (clauses.get('select') ?? [])
  const rows =
    values === undefined
      ? [has(selected, '*') ? [] : selected]
      : splitAt(values, ',').map((row) => row.find(({ type }) => type === 'group')?.children ?? [])
  const listed = {
    isListed: values !== undefined && rows.every((row) => row.length > 0),
    columns: names && splitAt(names.children, ',').map(([name]) => name?.parts.at(-1)),
    rows: rows.map((row) => splitAt(row, ',')),
  }
  const [set, conflict] = [clauses.get('set'), clauses.get('on')]
  const otherwise = has(head, 'ignore') || conflict !== undefined ? 'ignore' : 'fail'
  const onDuplicate = has(conflict ?? [], 'update') ? 'update' : otherwise
  // `mysql2` expands an object in `set ?`.
  const written = {
    ...(set === undefined || !has(set, '=') ? listed : assigned(set)),
    onDuplicate,
  } as const
  const { parts: name } = table
  return [
    {
      name,
      alias: name.at(-1) ?? '',
      role: 'inserted',
      clauses,
      filters: [],
      scopes: [queried],
      within: [],
      written,
    },
  ]
}

function assigned(set: Tokens): Pick<WrittenRows, 'columns' | 'rows'> {
  const assignments = splitAt(set, ',')
  return {
    columns: assignments.map(([name]) => name?.parts.at(-1)),
    rows: [assignments.map((one) => one.slice(2))],
  }
}

function withoutModifiers(tokens: Tokens): Tokens {
  // SQLite has `insert or ignore`.
  const rest = tokens[0]?.word === 'or' ? tokens.slice(2) : tokens
  return rest.slice(rest.findIndex(({ word }) => !modifier.test(word)))
}

function has(tokens: Tokens, word: string): boolean {
  return tokens.some((token) => token.word === word)
}
