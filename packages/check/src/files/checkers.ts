/** The built-in models, and how one of a user's own is run. */
import type { History, Verdict } from '@lockstep/process'
import { InvalidOptionError } from '@lockstep/process/async'
import { ednOf, isList, isMap, type Value } from '../columns/value.ts'
import type { Workload } from '../isolation/index.ts'
import type { Model } from '../model.ts'
import { type Judgement, type ModelOptions, nothingJudged } from './judgement.ts'
import { judgeByKey, type ObjectModel } from './keys.ts'
import { judgeBank } from './models/bank.ts'
import { judgeCounter } from './models/counter.ts'
import { judgeMutex } from './models/mutex.ts'
import { judgeBy, judgeCasRegister, judgeMultiRegister } from './models/registers.ts'
import { isKeyedSet, judgeSet } from './models/set.ts'
import { judgeTransactions, refuseOtherFunctions } from './models/transactions.ts'
import { judgeUniqueIds } from './models/unique-ids.ts'
import { eventsOf, hasAnswer, type Recording } from './recording.ts'
import { isPair, type Request } from './requests.ts'

/** The names of the built-in models, as Jepsen's checkers have them. */
export const modelNames = [
  'cas-register',
  'multi-register',
  'mutex',
  'counter',
  'set',
  'bank',
  'list-append',
  'rw-register',
  'unique-ids',
] as const

/** The name of a built-in model. */
export type ModelName = (typeof modelNames)[number]

/** A model of one's own: a sequential specification for linearizability, or a function that judges by itself. */
export type OwnModel = Model<Value, Value, unknown> | ((history: History<Value, Value>) => Verdict)

export interface Checker {
  readonly takes: readonly (keyof ModelOptions)[]
  /** `needed`: nothing holds without real time. `optional`: the checker knows what it can say without. */
  readonly realTime: 'needed' | 'optional' | 'unused'
  judge(recording: Recording, options: ModelOptions): Judgement
}

const ofRegisters = ['initial', 'nilMatchesAny', 'stepsMax'] as const

const checkers: Readonly<Record<ModelName, Checker>> = {
  'cas-register': ofObject({ judge: judgeCasRegister, seemsKeyed: isKeyedOnRegister }, ofRegisters),
  'multi-register': ofSteps(
    ofObject({ judge: judgeMultiRegister, seemsKeyed: hasKeyedSteps }, ofRegisters),
  ),
  mutex: ofObject({ judge: judgeMutex }, ['stepsMax']),
  counter: ofObject({ judge: judgeCounter }, ['stepsMax']),
  set: ofObject(
    { judge: judgeSet, seemsKeyed: ({ answer, f }) => f === 'read' && isKeyedSet(answer) },
    [],
  ),
  bank: ofObject({ judge: judgeBank }, ['total', 'negativeBalances'], 'unused'),
  'list-append': ofTransactions('list-append'),
  'rw-register': ofTransactions('rw-register'),
  'unique-ids': ofObject({ judge: judgeUniqueIds, seemsKeyed: isKeyedOnIds }, [], 'unused'),
}

/** @throws `InvalidOptionError` if there is no such model. */
export function checkerOf(model: ModelName | OwnModel): Checker {
  if (typeof model === 'function') {
    const judge = ({ calls }: Recording): Judgement => {
      const verdict = model(eventsOf(calls))
      return verdict.is === 'holds' && !hasAnswer(calls) ? nothingJudged : { verdict }
    }
    return { takes: [], realTime: 'needed', judge }
  }
  if (typeof model === 'object') {
    const judge: Checker['judge'] = ({ calls }, options) =>
      judgeOwn(model, eventsOf(calls), options)
    return { takes: ['stepsMax'], realTime: 'needed', judge }
  }
  if (modelNames.includes(model)) return checkers[model]
  throw new InvalidOptionError(`model must be one of ${modelNames.join(', ')}, but it is ${model}`)
}

function ofObject(
  model: ObjectModel,
  takes: Checker['takes'],
  realTime: Checker['realTime'] = 'needed',
): Checker {
  const judge: Checker['judge'] = ({ calls }, options) => judgeByKey(calls, model, options)
  return { takes: [...takes, 'independent'], realTime, judge }
}

function ofTransactions(workload: Workload): Checker {
  const judge: Checker['judge'] = (recording, options) =>
    judgeTransactions(recording, workload, options)
  return ofSteps({ takes: ['level', 'stepsMax'], realTime: 'optional', judge })
}

/** For a model whose operations are lists of steps, and which does not look at their functions. */
function ofSteps(checker: Checker): Checker {
  const judge: Checker['judge'] = (recording, options) => {
    // The refusal of a step comes first, because it tells that the history is of another model.
    const judgement = checker.judge(recording, options)
    refuseOtherFunctions(recording.calls, options)
    return judgement
  }
  return { ...checker, judge }
}

/** A request for an id has no argument of its own. */
function isKeyedOnIds({ argument }: Request): boolean {
  return isPair(argument) && argument[1] === null
}

/** A read has no argument of its own, and a compare-and-set from a scalar to a pair is less likely than one on a key. */
function isKeyedOnRegister({ f, argument }: Request): boolean {
  return (
    f === 'read' ||
    (f === 'cas' &&
      isPair(argument) &&
      isPair(argument[1]) &&
      !isPair(argument[0]) &&
      argument[0] !== null)
  )
}

function hasKeyedSteps({ argument }: Request): boolean {
  return isPair(argument) && isList(argument[1]) && argument[1].every(isList)
}

/** The model also learns the client of each operation. If all operations have a key, each key is judged alone. */
function judgeOwn(
  model: Model<Value, Value, unknown>,
  events: History<Value, Value>,
  options: ModelOptions,
): Judgement {
  const keyOf = (op: Value): Value | undefined => (isMap(op) && 'f' in op ? op['key'] : undefined)
  const history = events.map((event) =>
    event.type === 'invoke' && isMap(event.op) && 'f' in event.op && !('client' in event.op)
      ? { ...event, op: { ...event.op, client: event.client } }
      : event,
  )
  const isKeyed = history.every((event) => event.type !== 'invoke' || keyOf(event.op) !== undefined)
  if (!isKeyed || model.partition !== undefined) return judgeBy(model, history, options)
  const partition = { noun: 'key', of: (op: Value) => ednOf(keyOf(op)) }
  const { init, overwrites, cells, needs } = model
  const effect = model.effect?.bind(model)
  const keyed: typeof model = {
    init,
    step: model.step.bind(model),
    equal: model.equal.bind(model),
    hash: model.hash.bind(model),
    describe: model.describe.bind(model),
    partition,
    ...(effect && { effect }),
    ...(overwrites && { overwrites }),
    ...(cells && { cells }),
    ...(needs && { needs }),
  }
  return judgeBy(keyed, history, options)
}
