/**
 * The judges of what the lab's clients got: no id twice, in order, and true. A judge names the
 * answers that contradict each other, in the order in which clients saw them.
 */
import { FieldTruth, Uniqueness } from '@lockstep/check'
import type { Fact, History, Verdict } from '@lockstep/process'
import type { Judge } from '@lockstep/sim'
import { SnowflakeLayout } from '../snowflake/layout.ts'
import { judgePages } from './judge-pages.ts'
import type { Given } from './messages.ts'
import { english } from './reports.ts'
import type { IdOp, IdValue } from './work.ts'

/** The most expensive mistakes come first. */
export const judges: readonly Judge<IdOp, IdValue>[] = [
  { name: 'index pages', judge: judgePages },
  { name: 'uniqueness', judge: (history) => judgeUniqueness(answersOf(history)) },
  { name: 'order', judge: judgeOrder },
  { name: 'field truth', judge: (history) => judgeTruth(answersOf(history)) },
]

/** Ids that a client got, and the operation that asked for them. */
interface Answer {
  readonly operation: number
  readonly given: Given
}

function answersOf(history: History<IdOp, IdValue>): readonly Answer[] {
  return history.flatMap((event) =>
    event.type === 'ok' && event.value.type === 'ids'
      ? [{ operation: event.id, given: event.value }]
      : [],
  )
}

/** Ids of different kinds are compared separately, because they are for different tables. */
function judgeUniqueness(all: readonly Answer[]): Verdict | undefined {
  let count = 0
  for (const kind of ['counter', 'segment', 'snowflake'] as const) {
    const answers = all.filter(({ given }) => given.kind === kind)
    const uniqueness = new Uniqueness()
    for (const { given } of answers) uniqueness.add(given.node, given.ids.map(BigInt))
    count += uniqueness.count
    const duplicates = uniqueness.duplicates()
    if (duplicates > 0) return notUnique(answers, duplicates, uniqueness.count)
  }
  return count === 0 ? undefined : { is: 'holds', ...english.stated({ say: 'unique', count }) }
}

/** Names the first answer with an id that a client had already, and the answer that had it first. */
function notUnique(answers: readonly Answer[], duplicates: number, count: number): Verdict {
  const first = new Map<string, Answer>()
  for (const answer of answers) {
    for (const id of answer.given.ids) {
      const before = first.get(id)
      if (before === undefined) {
        first.set(id, answer)
        continue
      }
      const fact = { ...givenTwice(before.given, answer.given), id, duplicates, count }
      return {
        is: 'violated',
        by: 'uniqueness',
        ...english.stated(fact),
        operations: [...new Set([before.operation, answer.operation])],
      }
    }
  }
  throw new Error(`${duplicates} duplicates, and no id comes twice`)
}

function givenTwice(before: Given, again: Given): Fact {
  const { node } = again
  if (before.node !== node) return { say: 'both-issued', nodes: [before.node, node] }
  return { say: before.life === again.life ? 'issued-twice' : 'issued-after-restart', node }
}

/** The highest id that a source gave so far, and the operation that got it. */
interface Highest {
  readonly id: bigint
  readonly operation: number
}

/**
 * The ids of one life of a node must grow while it has one worker id. Only a generator that follows
 * its clock back promises no order. Each answer must be in order, and higher than all answers that
 * ended before its question. Questions at the same time may share a range.
 */
function judgeOrder(history: History<IdOp, IdValue>): Verdict | undefined {
  const highest = new Map<string, Highest>()
  const before = new Map<number, ReadonlyMap<string, Highest>>()
  let count = 0
  for (const event of history) {
    if (event.type === 'invoke') before.set(event.id, new Map(highest))
    if (event.type !== 'ok' || event.value.type !== 'ids' || event.value.goesBack === true) continue
    const { node, life, workerId, kind, ids } = event.value
    const source = `${node}, life ${life}, worker ${workerId}: ${kind}`
    const operation = event.id
    let last = before.get(operation)?.get(source)
    // One id alone is not in any order.
    if (last !== undefined || ids.length > 1) count += ids.length
    for (const id of ids.map(BigInt)) {
      if (last !== undefined && id <= last.id) {
        const said = english.stated({ say: 'unordered', node, id: `${id}`, before: `${last.id}` })
        const operations = [...new Set([last.operation, operation])]
        return { is: 'violated', by: 'order', ...said, operations }
      }
      last = { id, operation }
    }
    if (last !== undefined && last.id > (highest.get(source)?.id ?? -1n)) highest.set(source, last)
  }
  return count === 0 ? undefined : { is: 'holds', ...english.stated({ say: 'ordered', count }) }
}

/** Each id names the worker that made it, and a time that the clock showed while it was made. */
function judgeTruth(all: readonly Answer[]): Verdict | undefined {
  const answers = all.filter(({ given }) => given.kind === 'snowflake')
  // Each answer is read with its own layout, and may be as far ahead as its own node allows.
  let layout: SnowflakeLayout
  const bounds = { behindMs: 0, aheadMs: 0 }
  const truth = new FieldTruth<bigint>((id) => layout.fieldsOf(id), bounds)
  const untrue: number[] = []
  let unread = 0
  for (const { operation, given } of answers) {
    const { ids, fromMs, toMs, workerId, layout: options, aheadMs = 0 } = given
    if (options === undefined || workerId === undefined) {
      unread += ids.length
      continue
    }
    layout = new SnowflakeLayout(options)
    bounds.aheadMs = aheadMs
    const before = truth.untrue
    for (const id of ids) truth.add(BigInt(id), { fromMs, toMs, workerId })
    if (truth.untrue > before) untrue.push(operation)
  }
  const verdict = truth.verdict()
  if (verdict.is === 'violated') return { ...verdict, operations: untrue.slice(0, 1) }
  if (unread === 0) return answers.length === 0 ? undefined : verdict
  return {
    is: 'unknown',
    by: 'field truth',
    ...english.stated({ say: 'unread-ids', count: unread }),
  }
}
