/** Operations, their results and log entries as facts. Console commands stay untranslated strings. */
import { type Fact, unreachable } from '@lockstep/process'
import { type Label, withResult } from '@lockstep/sim'
import type { Failure } from '#library/core/client/outcome'
import type { Command } from '#library/core/command'
import type { Configuration } from '#library/core/configuration'
import type { KeyValue } from '#library/store/key-value'
import type { Compare, StoreOp, StoreValue, TxnStep, TxnStepResult } from '#library/store/operation'
import type { PutsCommand, StoreCommand } from '#library/store/puts'
import { everyKey, isIn } from '#library/store/range'
import { rangeText } from '#library/store/text'
import type { WatchEvent } from '#library/store/watch-event'
import { english } from '../display/words/english.ts'
import { leaseText, lineOf } from './console-lines.ts'
import type { LabOp, LabValue } from './operations.ts'

const nothing = { say: 'op-nothing' }
const signs = { equal: '=', 'not-equal': '≠', less: '<', greater: '>' } as const

/** An operation as the console reads it and, once it is known, its result. */
export function reportOperation(op: LabOp, value?: LabValue): Label {
  const line = lineOf(op)
  if (line === undefined) return described(op, value)
  return value === undefined || value.type === 'done' ? line : withResult(line, answerOf(op, value))
}

/** An operation of the store and its result in English words, as `lockstep kv` prints them. */
export function describeOperation(op: StoreOp, value?: StoreValue): string {
  return english.say(described(op, value))
}

function described(op: LabOp, value: LabValue | undefined): Label {
  if (value === undefined || value.type === 'done' || op.type === 'leases-end') return requestOf(op)
  return withResult(requestOf(op), resultOf(value))
}

/** The result of a line: without the transaction around a step, and with the IDs of leases as etcdctl writes them. */
function answerOf(op: LabOp, value: LabValue | TxnStepResult): Label {
  if (value.type === 'txn' && value.results[0] !== undefined) return answerOf(op, value.results[0])
  if (value.type === 'put' && value.prevKv) return { say: 'op-was', old: pairsOf([value.prevKv]) }
  if (value.type === 'delete-range' && value.prevKvs?.length)
    return { say: 'op-was', old: pairsOf(value.prevKvs) }
  if (value.type === 'range' && op.type === 'range' && op.keysOnly && value.kvs.length > 0)
    return value.kvs.map(({ key }) => key).join(', ')
  if (value.type === 'time-to-live' && value.keys?.length)
    return { say: 'op-with-keys', ttl: resultOf(value), keys: value.keys }
  if (value.type === 'leases') return value.leases.map(leaseText).join(', ') || { say: 'op-none' }
  if (value.type === 'grant' && op.type === 'grant' && op.lease === 0)
    return { say: 'op-granted', lease: leaseText(value.lease), ms: value.ttlMs }
  if (value.type === 'watched' && op.type === 'next-change')
    return resultOf({ ...value, events: value.events.filter((one) => isIn(keyOf(one), op)) })
  return resultOf(value)
}

function pairsOf(kvs: readonly KeyValue[]): string {
  return kvs.map(({ key, value }) => `${key} = ${value}`).join(', ')
}

export function keyOf(event: WatchEvent): string {
  return event.type === 'put' ? event.kv.key : event.key
}

/** The command of a log entry. */
export function reportCommand(command: Command<StoreCommand>): Label {
  if (command.type === 'operate') return requestOf(command.op)
  if (command.type !== 'configure') return { say: `op-${command.type}` }
  return { say: 'op-members', members: membersOf(command.configuration) }
}

function requestOf(op: LabOp | PutsCommand): Label {
  switch (op.type) {
    case 'get':
    case 'delete':
      return `${op.type} ${op.key}`
    case 'put':
      return `put ${op.key} = ${op.value}`
    case 'puts':
      return op.puts.map(({ key, value }) => `put ${key} = ${value}`).join(', ')
    case 'increment':
      return `${op.key} += ${op.by}`
    case 'cas':
      return { say: 'op-cas', key: op.key, from: op.from ?? nothing, to: op.to }
    case 'range':
    case 'txn':
      return stepOf(op)
    case 'compact':
      return `compact ${op.revision}`
    case 'grant':
      return { say: 'op-grant', ms: op.ttlMs }
    case 'revoke':
    case 'keep-alive':
    case 'time-to-live':
      return { say: `op-${op.type}`, lease: op.lease }
    case 'alarm':
      return op.noSpace ? { say: 'op-alarm' } : { say: 'op-disarm' }
    case 'publish':
      return { say: 'op-publish', member: op.member.id }
    case 'change': {
      const steps = op.change.steps.map(({ type, id }) => `${type} ${id}`).join(', ') || nothing
      return op.change.force === true ? { say: 'op-forced', steps } : steps
    }
    case 'next-change':
      return { say: 'op-watch' }
    case 'leases':
    case 'leases-end':
    case 'watch':
      return { say: `op-${op.type}` }
    default:
      return unreachable(op)
  }
}

function stepOf(step: TxnStep): Label {
  if (step.type === 'delete-range') return `delete ${rangeText(step)}`
  if (step.type === 'range') {
    if (step.revision !== undefined) return `range ${rangeText(step)} at ${step.revision}`
    const isAll = step.key === everyKey.key && step.end === everyKey.end
    return isAll ? { say: 'op-range-all' } : `range ${rangeText(step)}`
  }
  if (step.type === 'put') {
    const put = step.value === undefined ? `put ${step.key}` : `put ${step.key} = ${step.value}`
    return step.lease === undefined ? put : `${put} with lease ${step.lease}`
  }
  const steps = step.success.length === 0 ? nothing : step.success.map(stepOf)
  if (step.compare.length === 0) return { say: 'op-txn', steps }
  const txn = { say: 'op-if', conditions: step.compare.map(conditionOf), steps }
  return step.failure.length === 0 ? txn : { say: 'op-else', txn, steps: step.failure.map(stepOf) }
}

function conditionOf(compare: Compare): Label {
  const [key, test] = [rangeText(compare), `${signs[compare.is]} ${compare.than}`]
  if (compare.target === 'version') return { say: 'op-version', key, test }
  return compare.target === 'value' ? `${key} ${test}` : `${key} ${compare.target} ${test}`
}

function resultOf(value: LabValue | TxnStepResult): Label {
  switch (value.type) {
    case 'value':
      return value.value ?? nothing
    case 'deleted':
      return value.existed ? { say: 'op-deleted' } : { say: 'op-absent' }
    case 'increment':
      return String(value.count)
    case 'swapped':
      return value.swapped ? { say: 'op-swapped' } : { say: 'op-not-swapped' }
    case 'range':
      return pairsOf(value.kvs) || String(value.count)
    case 'delete-range':
      return { say: 'op-deleted-keys', n: value.deleted }
    case 'txn': {
      const branch = value.succeeded ? 'then' : 'else'
      const results = value.results.map(resultOf)
      return results.length === 0 ? branch : { say: 'op-branch', branch, results }
    }
    case 'grant':
      return { say: 'op-granted', lease: value.lease, ms: value.ttlMs }
    case 'keep-alive':
      return value.ttlMs === 0 ? { say: 'op-no-lease' } : `${value.ttlMs} ms`
    case 'time-to-live':
      if (value.ttlMs < 0) return { say: 'op-no-lease' }
      return { say: 'op-ttl', ms: value.ttlMs, granted: value.grantedMs }
    case 'leases':
      return value.leases.join(', ') || { say: 'op-none' }
    case 'refused':
      return `refused: ${value.code}`
    case 'members':
      return membersOf(value.configuration)
    case 'watch-compacted':
      return { say: 'op-compacted', revision: value.compacted }
    case 'watched': {
      const events = value.events.map((event) =>
        event.type === 'put'
          ? `${event.kv.key} = ${event.kv.value}`
          : { say: 'op-removed', key: event.key },
      )
      if (events.length === 0) return nothing
      return { say: 'op-events', events, from: value.from, to: value.next - 1 }
    }
    case 'compact':
    case 'done':
    case 'put':
    case 'revoke':
      return { say: 'op-done' }
    default:
      return unreachable(value)
  }
}

function membersOf({ voters, outgoing, learners }: Configuration): Label {
  const joint = outgoing.length === 0 ? voters.join(', ') : { say: 'op-joint', voters, outgoing }
  if (learners.length === 0) return joint
  return { say: 'op-learners', voters: outgoing.length === 0 ? voters : joint, learners }
}

/** An error of the client library, by its code and fields. The textbook's Raft knows few operations. */
export function reportFailure(failure: Failure<string>, textbook?: object): Fact {
  const { type, code, text } = failure
  if (type === 'unknown') return { say: `unknown.${code}`, text }
  if (code === 'malformed' && textbook !== undefined) return { say: 'failed.textbook', text }
  const { leader, limits } = failure
  const variant =
    leader === undefined ? (limits?.bytes === undefined ? '' : '-command') : '-with-leader'
  return { say: `failed.${code}${variant}`, text, ...limits, ...(leader && { leader }) }
}
