import { expect, test } from 'vitest'
import type { Call } from '../../src/workloads/calls.ts'
import { checkLogs } from '../../src/workloads/kafka-checker.ts'

type Step = Pick<Call, 'request' | 'result' | 'outcome'>

const send = (msg: number, offset: number, outcome: Call['outcome'] = 'ok'): Step => ({
  request: { type: 'send', key: 'k', msg },
  result: outcome === 'ok' ? offset : null,
  outcome,
})

/** `pairs` such as '0:1 1:2' are offsets with their messages. */
const poll = (from: number, pairs: string): Step => ({
  request: { type: 'poll', offsets: { k: from } },
  result: { k: pairs.split(' ').map((pair) => pair.split(':').map(Number)) },
  outcome: 'ok',
})

const commit = (offset: number): Step => ({
  request: { type: 'commit_offsets', offsets: { k: offset } },
  result: null,
  outcome: 'ok',
})

const list = (offset: number): Step => ({
  request: { type: 'list_committed_offsets', keys: ['k'] },
  result: { k: offset },
  outcome: 'ok',
})

/** One call after the other. Unless a step says otherwise, it goes to n0, and only the last one is final. */
const callsOf = (steps: readonly Step[]): readonly Call[] =>
  steps.map((step, id) => {
    const times = { invokedAt: 2 * id, endedAt: 2 * id + 1, isFinal: id === steps.length - 1 }
    return { ...times, id, client: 'c1', node: 'n0', why: undefined, ...step }
  })

const [sends, all] = [[send(1, 3), send(2, 7)], poll(0, '3:1 7:2')] as const

test.for([
  ['a listing of the first offset', [...sends, list(0), list(3), all], /^Consistent/],
  [
    'listings around a commit',
    [...sends, commit(3), list(0), list(3), list(7), all],
    /^Consistent/,
  ],
  ['a listing past a commit', [...sends, commit(3), list(8), all], /had committed offset 7/],
  ['a listing before its commit', [...sends, list(7), commit(7), all], /had committed offset 3/],
  ['a message that is gone at the end', [...sends, all, poll(0, '3:1')], /offset 7, but no final/],
  ['offsets with gaps', [send(1, 3), send(2, 7), poll(0, '3:1 7:2')], /^Consistent/],
  ['an unknown send that is there', [send(1, 0, 'info'), poll(0, '0:1')], /^Consistent/],
  ['a failed send that is there', [send(1, 0, 'fail'), poll(0, '0:1')], /was not sent/],
  ['a message before its send', [poll(0, '0:1'), send(1, 0), poll(0, '0:1')], /was not sent/],
  ['two messages at an offset', [send(1, 0), send(2, 0), poll(0, '0:1')], /message 2 at offset 0/],
  ['a message at two offsets', [send(1, 0), poll(0, '0:1 1:1')], /message 1 at offset 1/],
  ['a skip', [send(1, 0), send(2, 1), poll(0, '1:2')], /skipped offset 0/],
  ['a step back', [send(1, 0), send(2, 1), poll(1, '0:1 1:2')], /went back to offset 0/],
  [
    'a lost message',
    [send(1, 0), send(2, 1), poll(0, '0:1')],
    /message 2 at offset 1, but no final poll of n0/,
  ],
  ['a final poll without a reply', [send(1, 0), send(2, 1, 'info')], /^Unknown/],
] as const)('%s is judged', ([, steps, said]) => {
  expect(checkLogs(callsOf(steps)).text).toMatch(said)
})

test.for([
  ['n0', ['3:1', '3:1 7:2']],
  ['n1', ['3:1 7:2', '3:1']],
] as const)('a message that only %s has lost is found', ([node, finals]) => {
  const polls = finals.map((pairs, at) => ({ ...poll(0, pairs), node: `n${at}`, isFinal: true }))
  expect(checkLogs(callsOf([...sends, ...polls]))).toMatchObject({
    is: 'violated',
    operations: [1, node === 'n0' ? 2 : 3],
  })
})

test.for([
  ['info', 'holds'],
  ['fail', 'violated'],
] as const)('a listing of a commit with the outcome %s: %s', ([outcome, is]) => {
  const steps = [...sends, { ...commit(7), outcome }, list(7), all]
  expect(checkLogs(callsOf(steps)).is).toBe(is)
})
