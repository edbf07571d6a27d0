/** Checks append-only logs. Offsets may have gaps, and a poll may be stale or return only some messages. */
import type { Verdict } from '@lockstep/process'
import { clipped } from '../clipped.ts'
import { isObject, type Json } from '../protocol/json.ts'
import { type Call, callerOf } from './calls.ts'

type Pair = readonly [offset: number, message: number]

/** A message at its offset, and the first call that showed it there. */
interface Entry {
  readonly offset: number
  readonly message: number
  readonly call: Call
}

/** What one poll returned of one key. */
interface Poll {
  readonly from: number
  readonly pairs: readonly Pair[]
  readonly call: Call
}

/** The calls that concern one key. */
interface Log {
  /** The sends that did not fail, by their messages. */
  readonly sends: Map<number, Call>
  readonly polls: Poll[]
}

interface Anomaly {
  readonly text: string
  readonly calls: readonly Call[]
}

/** The messages of a poll's result, by key. */
export function polledOf(result: Json): readonly (readonly [string, readonly Pair[]])[] {
  const lists = (isObject(result) ? result : {}) as Readonly<Record<string, readonly Pair[] | null>>
  return Object.entries(lists).map(([key, pairs]) => [key, pairs ?? []])
}

/** Each offset has one message and each message one offset, polls neither skip nor go back, and nothing is lost. */
export function judgeLogs(calls: readonly Call[]): Verdict {
  const logs = logsOf(calls)
  const finals = calls.filter(({ isFinal }) => isFinal)
  const isComplete = finals.length > 0 && finals.every(({ outcome }) => outcome === 'ok')
  const checks = [unexpectedIn, conflictIn, disorderIn]
  if (isComplete) checks.push((log) => lossIn(log, finals.slice(-1)))
  for (const check of checks) {
    for (const [key, log] of logs) {
      const anomaly = check(log)
      if (anomaly === undefined) continue
      const text = `Log ${clipped(JSON.stringify(key))}: ${anomaly.text}`
      return { is: 'violated', by: 'kafka', text, operations: anomaly.calls.map(({ id }) => id) }
    }
  }
  if (!isComplete) {
    return { is: 'unknown', by: 'kafka', text: 'Unknown: the final polls did not all succeed' }
  }
  const sent = calls.filter(({ request, outcome }) => request.type === 'send' && outcome === 'ok')
  return {
    is: 'holds',
    text: `Consistent logs: all ${sent.length} acknowledged messages were polled`,
  }
}

function logsOf(calls: readonly Call[]): ReadonlyMap<string, Log> {
  const logs = new Map<string, Log>()
  const logOf = (key: string): Log => {
    const log = logs.get(key) ?? { sends: new Map(), polls: [] }
    logs.set(key, log)
    return log
  }
  for (const call of calls) {
    const { type, key, msg, offsets } = call.request
    if (type === 'send' && call.outcome !== 'fail')
      logOf(key as string).sends.set(Number(msg), call)
    if (type !== 'poll' || !isObject(offsets)) continue
    for (const [polled, pairs] of polledOf(call.result)) {
      logOf(polled).polls.push({ from: Number(offsets[polled] ?? 0), pairs, call })
    }
  }
  return logs
}

function acknowledgedIn({ sends }: Log): readonly Entry[] {
  return [...sends].flatMap(([message, call]) =>
    call.outcome === 'ok' ? [{ offset: Number(call.result), message, call }] : [],
  )
}

function polledIn({ polls }: Log): readonly Entry[] {
  return polls.flatMap(({ pairs, call }) =>
    pairs.map(([offset, message]) => ({ offset, message, call })),
  )
}

function unexpectedIn(log: Log): Anomaly | undefined {
  const unsent = polledIn(log).find(
    ({ message, call }) => (log.sends.get(message)?.invokedAt ?? Infinity) > call.endedAt,
  )
  if (unsent === undefined) return undefined
  const text = `a poll by ${callerOf(unsent.call)} returned message ${unsent.message}, which was not sent or whose send failed`
  return { text, calls: [unsent.call] }
}

function conflictIn(log: Log): Anomaly | undefined {
  const [byOffset, byMessage] = [new Map<number, Entry>(), new Map<number, Entry>()]
  const said = ({ offset, message, call }: Entry): string =>
    `a ${call.request.type} by ${callerOf(call)} has message ${message} at offset ${offset}`
  for (const entry of [...acknowledgedIn(log), ...polledIn(log)]) {
    const first = byOffset.get(entry.offset) ?? byMessage.get(entry.message) ?? entry
    if (first.offset !== entry.offset || first.message !== entry.message) {
      return { text: `${said(first)}, but ${said(entry)}`, calls: [first.call, entry.call] }
    }
    byOffset.set(entry.offset, first)
    byMessage.set(entry.message, first)
  }
  return undefined
}

function disorderIn(log: Log): Anomaly | undefined {
  const known = new Map([...polledIn(log), ...acknowledgedIn(log)].map((one) => [one.offset, one]))
  const entries = [...known.values()].sort((a, b) => a.offset - b.offset)
  const previous = new Map(entries.map(({ offset }, index) => [offset, entries[index - 1]]))
  for (const { from, pairs, call } of log.polls) {
    const poll = `a poll by ${callerOf(call)} from offset ${from}`
    let next = from
    for (const [offset] of pairs) {
      if (offset < next) return { text: `${poll} went back to offset ${offset}`, calls: [call] }
      const before = previous.get(offset)
      if (before !== undefined && before.offset >= next) {
        return { text: `${poll} skipped offset ${before.offset}`, calls: [before.call, call] }
      }
      next = offset + 1
    }
  }
  return undefined
}

function lossIn(log: Log, finals: readonly Call[]): Anomaly | undefined {
  const polled = new Set(polledIn(log).map(({ offset }) => offset))
  const lost = acknowledgedIn(log).find(({ offset }) => !polled.has(offset))
  if (lost === undefined) return undefined
  const text = `${lost.call.node} acknowledged message ${lost.message} at offset ${lost.offset}, but no poll of any node returned it`
  return { text, calls: [lost.call, ...finals] }
}
