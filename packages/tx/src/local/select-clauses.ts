/** Finds the clauses of a locking `SELECT` in its masked text, and adds to them. */
import { withoutBrackets } from './masked-sql.ts'

/** The offsets at which clauses begin: `from < where <= tail <= locking`. A missing clause has that of the next. */
export interface SelectClauses {
  readonly from: number
  readonly where: number
  /** All that follows the `WHERE` clause. */
  readonly tail: number
  readonly locking: number
  /** Whether each row of the result stands for one row of each table, so that a key column can be added. */
  readonly returnsRows: boolean
}

const keyword = (words: string): RegExp =>
  new RegExp(String.raw`(?<![\w.@$:\P{ASCII}])(?:${words})(?![\w$\P{ASCII}])`, 'iu')

const lockingWords = String.raw`for\s+(?:update|share|no\s+key|key\s+share)|lock\s+in`
const keywords = {
  listEnd: keyword(String.raw`(?:from|into)(?<!\b(?:distinct|as)\s+\w+)`),
  where: keyword('where'),
  tail: keyword(
    String.raw`(?:group|order)(?<!\bfor\s+\w+)\s+by|having|window\s+\S+\s+as|limit|offset(?=\s+[\d?$(])|fetch\s+(?:first|next)|${lockingWords}`,
  ),
  locking: keyword(lockingWords),
  other: keyword(String.raw`union|intersect|except|insert\s+into|set|delete`),
  merging: keyword(
    String.raw`distinct(?:row)?(?!\s+from)|sql_calc_found_rows|into|group\s+by|having|over`,
  ),
  aggregate: keyword(
    String.raw`(?:count|sum|total|avg|min|max|std\w*|var(?:iance|_\w+)|bit_(?:and|x?or)|group_concat|\w+agg|jsonb?_group_\w+|st_collect)(?=\s*\()`,
  ),
}

/** The offset at which the columns of a `SELECT` end, or -1. */
export function findEndOfColumns(masked: string): number {
  return withoutBrackets(masked).search(keywords.listEnd)
}

/** `undefined` unless the text is a single `SELECT` with a locking clause of its own. */
export function findSelectClauses(masked: string): SelectClauses | undefined {
  const outer = withoutBrackets(masked)
  const [from, locking] = [outer.search(keywords.listEnd), outer.search(keywords.locking)]
  const isSelect = /^\s*(?:select|with)\b[^;]*(?:;[\s;]*)?$/i.test(outer)
  if (!isSelect || keywords.other.test(outer) || from < 0 || locking < from) return undefined
  const tail = from + outer.slice(from).search(keywords.tail)
  const where = outer.slice(0, tail).search(keywords.where)
  const isMerged =
    keywords.merging.test(outer) ||
    keywords.aggregate.test(withoutSubqueries(masked.slice(0, from) + masked.slice(tail)))
  // Masking leaves an executable comment, within which nothing can be added.
  const returnsRows = !isMerged && !outer.slice(from).includes('*/')
  return { from, where: where < 0 ? tail : where, tail, locking, returnsRows }
}

function withoutSubqueries(masked: string): string {
  let depth = 0
  return masked.replace(/\(\s*select\b|[()]|[^()]+/gi, (part) => {
    if (part.startsWith('(') && (depth > 0 || part !== '(')) depth++
    else if (depth === 0) return part
    else if (part === ')') depth--
    return ' '
  })
}

/** The queries and subqueries with `SKIP LOCKED`. Each reaches from `start` to the `end` of those words. */
export function findSkippingQueries(
  masked: string,
): readonly { readonly start: number; readonly end: number; readonly clauses: SelectClauses }[] {
  const open: number[] = []
  const ends = new Map<number, number>()
  for (const { 0: found, index } of masked.matchAll(/[()]|\bskip\s+locked\b/gi))
    if (found === '(') open.push(index + 1)
    else if (found === ')') open.pop()
    else ends.set(open.at(-1) ?? 0, index + found.length)
  return [...ends].flatMap(([start, end]) => {
    const clauses = findSelectClauses(masked.slice(start, end).padStart(end))
    return clauses?.returnsRows === true ? { start, end, clauses } : []
  })
}

/** Adds a condition to the `WHERE` clause of each query. */
export function addConditions(sql: string, conditions: ReadonlyMap<SelectClauses, string>): string {
  const insertions = [...conditions].flatMap(([{ where, tail }, condition]) =>
    where === tail
      ? { at: tail, text: ` where ${condition} ` }
      : [
          { at: where + 'where'.length, text: ' (' },
          { at: tail, text: `) and ${condition} ` },
        ],
  )
  return insertions
    .toSorted((one, other) => other.at - one.at)
    .reduce((edited, { at, text }) => edited.slice(0, at) + text + edited.slice(at), sql)
}
