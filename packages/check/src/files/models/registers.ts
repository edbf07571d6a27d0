/** Knossos' models of registers, judged for linearizability. */
import type { History } from '@lockstep/process'
import { ednOf, isList, shortened, type Value } from '../../columns/value.ts'
import { judgeLinearizable } from '../../linearizability.ts'
import type { Model } from '../../model.ts'
import { register, type RegisterOp, type RegisterValue } from '../../models/register.ts'
import { type KeyContent, severalKeys, type SeveralKeysValue } from '../../models/several-keys.ts'
import { stepsMaxFor } from '../../steps-max.ts'
import { type Judgement, type ModelOptions, nothingJudged } from '../judgement.ts'
import {
  badAnswer,
  badRequest,
  historyOf,
  isAcknowledged,
  isPair,
  refuseArgument,
  refuseUnnamedWrites,
  type Request,
  requestText,
  writtenBy,
} from '../requests.ts'
import { twinGuard, unwrittenGuard } from '../twins.ts'
import { type Contents, registerStates } from './register-states.ts'

/** Judges for linearizability. A longer search may also remember more. */
export function judgeBy<Op, Answer, State>(
  model: Model<Op, Answer, State>,
  history: History<Op, Answer>,
  { stepsMax }: ModelOptions,
): Judgement {
  if (!history.some(({ type }) => type === 'ok')) return nothingJudged
  const remembered = stepsMax === undefined ? 2 * history.length : stepsMax / 20
  const memoEntriesMax = Math.min(20_000_000, Math.max(500_000, remembered))
  const limits = { stepsMax: stepsMax ?? stepsMaxFor(history.length >> 1), memoEntriesMax }
  return { verdict: judgeLinearizable(model, history, limits) }
}

/** One register with `read`, `write` and `cas`. A compare-and-set that did not swap is a `fail`, or answers false. */
export function judgeCasRegister(requests: readonly Request[], options: ModelOptions): Judgement {
  const { initial = null, nilMatchesAny = false } = options
  refuseUnnamedWrites(requests, ({ f }) => f === 'write')
  const written = new Map([[ednOf(initial), initial]])
  const writing = (value: Value): string => {
    const text = ednOf(value)
    written.set(text, value)
    return text
  }
  const isPrevious = previousValuesOf(requests, initial)
  const hasSwapped = swapReader()
  const history = historyOf(
    requests,
    (request): readonly [RegisterOp, RegisterValue] | undefined => {
      const { f, argument, answer } = request
      if (f === 'write')
        return [{ type: f, value: writing(writtenBy(request, isPrevious)) }, { type: 'done' }]
      if (f === 'cas' && isPair(argument)) {
        const [from, to] = [ednOf(argument[0]), writing(argument[1])]
        return [
          { type: f, from, to },
          { type: 'swapped', swapped: hasSwapped(request, from, to) },
        ]
      }
      if (f !== 'read') throw badRequest(request, 'read, write VALUE or cas [FROM TO]')
      refuseArgument(request)
      if (answer === null && nilMatchesAny) return undefined
      return [{ type: f }, { type: 'value', value: ednOf(answer) }]
    },
  )
  const meetUnwritten = unwrittenGuard(() => written.values())
  for (const one of requests) {
    const { f, argument, answer, ending } = one
    const seen = f === 'cas' && isPair(argument) ? argument[0] : answer
    if (ending === 'ok' && f !== 'write' && !written.has(ednOf(seen))) meetUnwritten(one, seen)
  }
  return judgeBy(register(ednOf(initial)), history, options)
}

/** Tells whether the answer of a write can be the value that it replaced. */
function previousValuesOf(
  requests: readonly Request[],
  initial: Value,
): (answer: Value) => boolean {
  let texts: ReadonlySet<string> | undefined
  const valueOf = ({ f, argument }: Request): Value =>
    f === 'cas' && isPair(argument) ? argument[1] : argument
  return (answer) => {
    texts ??= new Set([initial, ...requests.map(valueOf)].map(ednOf))
    return answer !== false && texts.has(ednOf(answer))
  }
}

/**
 * Tells whether a compare-and-set swapped. All may answer with the old value, or all with the new one. If both occur,
 * the answer may be the value that was found, and then the new one means a failure.
 */
function swapReader(): (cas: Request, from: string, to: string) => boolean {
  let answersOld: boolean | undefined
  return (cas, from, to) => {
    if (cas.answer === false || isAcknowledged(cas)) return cas.answer !== false
    const answer = ednOf(cas.answer)
    if (from !== to) answersOld ??= answer === from
    if (answer === (answersOld === true ? from : to)) return true
    throw badAnswer(cas, '[FROM TO], true or false')
  }
}

interface Txn {
  readonly type: 'write-if'
  readonly holds: readonly KeyContent[]
  readonly writes: readonly KeyContent[]
  readonly request: Request
}

type RegisterStep = readonly [isRead: boolean, key: string, value: Value]

const stepForms = 'a list of [read KEY VALUE] and [write KEY VALUE]'

/** Several registers, which each operation reads and writes at one moment. */
export function judgeMultiRegister(requests: readonly Request[], options: ModelOptions): Judgement {
  const steps = new Map(requests.map((request) => [request, stepsOf(request)]))
  const meet = twinGuard()
  for (const { argument, index } of requests)
    for (const step of isList(argument) ? argument : [])
      if (isList(step)) meet(step[1] ?? null, index)
  const seen = [...steps].flatMap(([{ ending }, all]) =>
    ending === 'ok' ? all.flatMap(([isRead, , value]) => (isRead ? [value] : [])) : [],
  )
  const startsAtZero = options.initial === undefined && seen.includes(0) && !seen.includes(null)
  const first = startsAtZero ? 0 : (options.initial ?? null)
  const initial = ednOf(first)
  refuseTwins(steps, first)
  const history = historyOf(requests, (request): readonly [Txn, SeveralKeysValue] | undefined => {
    const txn = txnOf(request, steps.get(request) ?? [], initial, options)
    return txn.holds.length + txn.writes.length === 0
      ? undefined
      : [txn, { type: 'wrote', wrote: true }]
  })
  const { cells, needs } = severalKeys
  const model: Model<Txn, SeveralKeysValue, Contents> = {
    ...(cells && { cells }),
    ...(needs && { needs }),
    ...registerStates(history.flatMap((event) => (event.type === 'invoke' ? [event.op] : []))),
    effect: ({ holds, writes }) =>
      writes.length === 0 ? undefined : JSON.stringify([holds, writes]),
    describe: ({ request }, outcome, client) =>
      `${shortened(requestText(request), 200)} by ${client}${outcome.known ? '' : ' (outcome unknown)'}`,
  }
  const judgement = judgeBy(model, history, options)
  if (!startsAtZero) return judgement
  const note =
    'No read returned nil, so the registers were taken to start at 0. Name the initial value to change that.'
  return { ...judgement, notes: [note] }
}

function refuseTwins(steps: ReadonlyMap<Request, readonly RegisterStep[]>, initial: Value): void {
  const written = new Map([[ednOf(initial), initial]])
  for (const all of steps.values())
    for (const [isRead, , value] of all) if (!isRead) written.set(ednOf(value), value)
  const meetUnwritten = unwrittenGuard(() => written.values())
  for (const [request, all] of steps) {
    for (const [isRead, , value] of request.ending === 'ok' ? all : [])
      if (isRead && !written.has(ednOf(value))) meetUnwritten(request, value)
  }
}

function stepsOf(request: Request): readonly RegisterStep[] {
  const read = (value: Value): readonly RegisterStep[] | undefined => {
    if (!isList(value)) return undefined
    const steps = value.flatMap((step): RegisterStep[] => {
      const [f, key, content = null] = isList(step) && step.length <= 3 ? step : []
      const isKnown = f === 'read' || f === 'r' || f === 'write' || f === 'w'
      return isKnown && key !== undefined ? [[f.startsWith('r'), ednOf(key), content]] : []
    })
    return steps.length === value.length ? steps : undefined
  }
  const asked = read(request.argument)
  if (asked === undefined) throw badRequest(request, stepForms)
  if (request.ending !== 'ok') return asked
  const answered = read(request.answer)
  const shape = (steps: readonly RegisterStep[]): string =>
    ednOf(steps.map(([isRead, key, value]) => (isRead ? [key] : [key, value])))
  if (answered !== undefined && shape(answered) === shape(asked)) return answered
  throw badAnswer(request, 'the steps of the request')
}

/** What a transaction needs before it, and what it leaves. A register with its initial value counts as missing. */
function txnOf(
  request: Request,
  steps: readonly RegisterStep[],
  initial: string,
  { nilMatchesAny = false }: ModelOptions,
): Txn {
  const holds: KeyContent[] = []
  const written = new Map<string, string | null>()
  for (const [isRead, key, given] of steps) {
    const value = ednOf(given) === initial ? null : ednOf(given)
    if (!isRead) written.set(key, value)
    else if (request.ending !== 'ok' || (given === null && nilMatchesAny)) continue
    else if (!written.has(key)) holds.push({ key, value })
    // It missed its own write. No value has the empty text, so no state explains that.
    else if (written.get(key) !== value) holds.push({ key, value: '' })
  }
  const writes = Array.from(written, ([key, value]) => ({ key, value }))
  return { type: 'write-if', holds, writes, request }
}
