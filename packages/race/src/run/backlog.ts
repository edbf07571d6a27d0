/** Asks a job's own query whether there is work, so that nobody has to wait for the job to find out. */
import { jsonIn } from '../file/json.ts'
import { nameMatcher } from '../file/matchers.ts'
import { tokensOf } from '../proxy/sql/sql-statement.ts'
import { words } from '../proxy/words.ts'
import type { Statement } from '../statement.ts'
import type { RunContext } from './run-state.ts'
import { isTime, msOf, shiftedBy, type Span, withoutTimes } from './times.ts'

const afterCondition = words('group having window order limit for lock into ;')
export const collectionRead: RegExp =
  /^([LRS]POP|LMOVE|RPOPLPUSH|[LZ]RANGE|ZREVRANGE|ZPOP|SMEMBERS|HGETALL|KEYS|EVAL)/
const clockCall =
  /\b(now|sysdate|(current_|utc_|local)timestamp)\b( ?\( ?\d? ?\))?|\bunix_timestamp ?\( ?\)/gi
/** Bull and BullMQ keep a counter in the lowest 12 bits of a delayed job's score. */
const bullScoresPerMs = 4_096

/** When a poll is thought to be sent. */
export interface PollTime {
  /** How long ago the service read its clock for the statement. */
  readonly ageMs: number
  readonly aheadMs: number
}

/** How many rows or members a poll would find. Undefined where only the poll itself can tell. */
export async function backlogOf(
  poll: Statement,
  time: PollTime,
  { deployment: { stores }, clock }: RunContext,
): Promise<number | undefined> {
  if (poll.store === 'mysql') {
    const query = countingQueryOf(poll, time)
    return query === undefined ? undefined : stores.count(query)
  }
  if (!collectionRead.test(poll.shape)) return undefined
  if (poll.shape === 'KEYS') {
    const isListed = matcherOf(poll)
    return (await stores.contents((name) => !isListed(name))).keys.size
  }
  const { keys } = await stores.contents((name) => !poll.reads.includes(name))
  const sentAt = Math.max(0, ...poll.text.split(' ').filter(isTime).map(msOf))
  const dueAt = (sentAt > 0 ? sentAt + time.ageMs : clock.wall()) + time.aheadMs
  // A script may name any key. Only a member with a time, as in a delay queue, is known to be work.
  const isDue = (value: unknown): boolean =>
    isTime(String(value)) ? msOf(String(value)) <= dueAt : !isScript(poll)
  return [...keys.values()].flatMap((text) => Object.values(jsonIn(text) ?? {})).filter(isDue)
    .length
}

/** The tables and keys in which a poll looks for work. `KEYS` has a pattern instead. */
export function sourcesOf({ shape, text, reads, writes }: Statement): readonly string[] {
  return shape === 'KEYS' ? [text.slice('KEYS '.length)] : [...new Set([...reads, ...writes])]
}

/** Matches at least the keys that `KEYS` lists. */
export function matcherOf(poll: Statement): (key: string) => boolean {
  return nameMatcher(sourcesOf(poll).map((pattern) => pattern.replaceAll(/\?|\[.*?\]/g, '*')))
}

/** For each of these keys, how many of its members are due after `from`, and until `to`. */
export async function delayedMembersOf(
  names: readonly string[],
  { from, to }: Span,
  { deployment: { stores } }: RunContext,
): Promise<ReadonlyMap<string, number>> {
  if (names.length === 0) return new Map()
  const { keys } = await stores.contents((name) => !names.includes(name))
  const isDelayed = (score: unknown): boolean =>
    [Number(score), Number(score) / bullScoresPerMs]
      .map((one) => String(Math.floor(one)))
      .some((text) => isTime(text) && msOf(text) > from && msOf(text) <= to)
  const countOf = (name: string): number =>
    Object.values(jsonIn(keys.get(name) ?? '') ?? {}).filter(isDelayed).length
  return new Map(names.map((name) => [name, countOf(name)]))
}

export function hasTime({ text }: Statement): boolean {
  return withoutTimes(text).replace(clockCall, '') !== text
}

export function isScript({ shape }: Statement): boolean {
  return shape.startsWith('EVAL')
}

/** Counts the rows that the condition of a `SELECT`, an `UPDATE` or a `DELETE` matches. */
export function countingQueryOf(poll: Statement, { ageMs, aheadMs }: PollTime): string | undefined {
  const tokens = tokensOf(poll)
  const verb = tokens[0]?.word ?? ''
  if (!['select', 'update', 'delete'].includes(verb)) return undefined
  let [source, depth, isCopied] = ['', 0, verb === 'update']
  for (const { word, text, type, isAfterSpace } of tokens.slice(1)) {
    depth += Number(word === '(') - Number(word === ')')
    const clause = depth === 0 ? word : ''
    if (type === 'opaque' || clause === 'union') return undefined
    if (afterCondition.has(clause)) break
    if (clause === 'set' || clause === 'where') isCopied = clause === 'where'
    const shifted = type === 'literal' ? shiftedBy(text, ageMs + aheadMs) : text
    if (isCopied) source += isAfterSpace ? ` ${shifted}` : shifted
    else if (clause === 'from') isCopied = true
  }
  const seconds = aheadMs / 1_000
  const ahead = source.replaceAll(clockCall, (call) =>
    /^unix/i.test(call) ? `(${call} + ${seconds})` : `(${call} + interval ${seconds} second)`,
  )
  return source === '' ? undefined : `select count(*) from ${ahead.trim()}`
}
