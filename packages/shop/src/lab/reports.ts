import { tokenNumber } from '@lockstep/lock/lab'
import { type Fact, type TraceEvent, unreachable } from '@lockstep/process'
import { commonReport, type RequestSpan } from '@lockstep/sim'
import type { EndedStep } from './activity.ts'
import { writeMarks } from './database.ts'
import { lessonOn } from './lessons-on.ts'
import { redisLayoutOf } from './servers.ts'

/** The sentence of each mark that the event list shows. */
const codes: ReadonlyMap<string, string> = new Map([
  ['has the lock', 'gets-lock'],
  ['lost the lock', 'loses-lock'],
  ['read the stock', 'reads-stock'],
  [writeMarks.stock, 'writes-stock'],
  [writeMarks.account, 'debits'],
  [writeMarks.orders, 'inserts'],
  ['refused an old token', 'refuses-token'],
  ['decided', 'decides'],
  ['took over a log', 'takes-over'],
  ['promised', 'prepares'],
  ['committed for now', 'prepares'],
  ['committed', 'commits'],
  ['confirmed', 'commits'],
  ['rolled back', 'rolls-back'],
  ['gave up', 'rolls-back'],
  ['undone', 'rolls-back'],
  ['cancelled', 'rolls-back'],
  ['moved back', 'compensates'],
])

export const marks: readonly string[] = [
  ...codes.keys(),
  'ended a step',
  'tried',
  'moved',
  'cancelled nothing',
  'refused a late try',
]

interface MarkData {
  readonly token?: number
  readonly highest?: number
}

/** Describes an event; `undefined` omits it from the event list. */
export function report(event: TraceEvent): Fact | undefined {
  const { kind, node = '', name, data } = event
  if (kind !== 'mark') return commonReport(event)
  const say = codes.get(name)
  if (say === undefined) return undefined
  const { token = 0, highest = 0, ...fields } = (data ?? {}) as MarkData
  return { ...fields, say, node, token: tokenNumber(token), highest: tokenNumber(highest) }
}

export function requestSpan({ kind, name, data }: TraceEvent): RequestSpan | undefined {
  if (kind !== 'mark' || name !== 'ended a step') return undefined
  const step = data as EndedStep
  const { request, stage, tookMs, isFailed } = step
  return { request, name: { say: `stage-${stage}` }, tookMs, isFailed, ...partOf(step) }
}

/** The group that did a step's work, and the lesson on it. */
function partOf({ stage, design }: EndedStep): Pick<RequestSpan, 'group' | 'lesson'> {
  const { ids, stock, lock, tx, log } = design
  const onTx = tx === 'none' ? 'shop-transaction' : lessonOn(tx)
  switch (stage) {
    case 'nextId': {
      const group = {
        uuid: 'service',
        snowflake: 'raft',
        database: 'ids',
        leaf: 'ids',
        redis: 'counter',
      }[ids]
      return { group, lesson: lessonOn(`ids ${ids}`) }
    }
    case 'lockItem': {
      if (lock === 'none') return { group: 'service' }
      const ensemble = lock === 'etcd' ? 'raft' : 'zookeeper'
      return {
        group: redisLayoutOf(design) === undefined ? ensemble : 'redis',
        lesson: lessonOn(lock),
      }
    }
    case 'takeItem':
      return { group: 'stock', lesson: lessonOn(stock) }
    case 'pay':
      return { group: 'account', lesson: onTx }
    case 'record':
      return { group: 'orders', lesson: onTx }
    case 'commit':
      return log === 'raft'
        ? { group: 'raft', lesson: lessonOn('log in raft') }
        : { group: 'service', lesson: onTx }
    case 'rollback':
      return { group: 'service', lesson: onTx }
    default:
      return unreachable(stage)
  }
}
