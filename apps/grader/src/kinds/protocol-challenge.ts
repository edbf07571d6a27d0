import type { NodeId, Process, Recorder } from '@lockstep/process'
import {
  type AsyncNode,
  type AsyncNodeView,
  answersAfterHeal,
  asyncProcess,
  asyncViews,
  type CallingOptions,
  calling,
  type Demand,
  defineLab,
  drawnOperations,
  type Judge,
  type Lab,
  type NodeOperation,
  type NodeProgram,
  nodeIds,
  type ServerDefinition,
} from '@lockstep/sim'
import { SubmissionError } from '../answer/submission-error.ts'
import type { Program } from '../answer/program.ts'
import { formatValue } from '../answer/format-value.ts'
import type { ChallengeCard } from '../card.ts'
import type { Challenge, Runs } from '../challenge.ts'
import type { ExtendedRuns } from '../grading/extended-search.ts'
import { timedRuns } from '../extended/timed-runs.ts'
import { generatedScenarios } from '../generation/generate.ts'
import { type OperationSource, workloadOf } from '../generation/workload.ts'
import { withErrorReporting } from './error-reporting.ts'
import type { ResultType } from './result-type.ts'
import { type ProtocolSearch, searchOf } from './protocol-search.ts'

/** The test suite of a protocol challenge. Its scenarios use the challenge's id as their `lab`. */
export interface ProtocolExam<Op extends NodeOperation>
  extends Runs,
    CallingOptions<Op>,
    OperationSource<Op> {
  readonly finalReads: readonly Op[]
  /** The type of the reply, by the type of the operation. Other replies are only acknowledgements. */
  readonly replies: Readonly<Record<string, ResultType<unknown>>>
  readonly judges: readonly Judge<Op, never>[]
  /** Requirements for every run, in addition to the checkers. */
  readonly demands?: readonly Demand<Op, never>[]
  /** The search space, explored for `searchRounds` rounds. */
  readonly search?: ProtocolSearch<Op>
  /** How many simulator steps the generated combinations of faults may take in all. 18,000 by default. */
  readonly combinedSteps?: number
  /** Whether duplicate client requests are dropped before they reach the submission. */
  readonly dropsDuplicates?: boolean
  /** Auxiliary servers, by id. */
  readonly services?: Readonly<Record<NodeId, NodeProgram>>
  /** Runs on each node before the submission. */
  readonly given?: NodeProgram
}

/** A challenge in which the user writes the nodes of a protocol, as an exported function `node(self)`. */
export function protocolChallenge<Op extends NodeOperation>(
  card: ChallengeCard,
  exam: ProtocolExam<Op>,
): Challenge {
  if ((exam.search === undefined) !== (exam.searchRounds === undefined)) {
    throw new RangeError(`The challenge ${card.id} needs both search and searchRounds, or neither`)
  }
  const { combinedSteps = 0, clientsMax = 1 } = exam
  if (!(Number.isInteger(clientsMax) && clientsMax >= 1 && clientsMax <= 500)) {
    throw new RangeError(`The clientsMax of ${card.id} must be an integer from 1 to 500`)
  }
  if (!(Number.isInteger(combinedSteps) && combinedSteps >= 0 && combinedSteps <= 1_000_000)) {
    throw new RangeError(`The combinedSteps of ${card.id} must be an integer from 0 to 1,000,000`)
  }
  return {
    ...card,
    isProtocol: true,
    runsOf: (program) => runsOf(exam, program),
    callsOf: () => [],
    labOf: (program) => withErrorReporting(labOf(card, exam, program), program),
  }
}

function runsOf<Op extends NodeOperation>(exam: ProtocolExam<Op>, program: Program): ExtendedRuns {
  const { trials, seeded, services = {}, combinedSteps = 18_000 } = exam
  const stored = trials.map(({ scenario }) => scenario)
  const workload = workloadOf(exam, seeded, stored, Object.keys(services))
  return {
    ...(workload && {
      generate: () => generatedScenarios(workload, combinedSteps),
      strategies: () => timedRuns(workload, program.numbers),
    }),
    ...exam,
  }
}

function labOf<Op extends NodeOperation>(
  card: ChallengeCard,
  exam: ProtocolExam<Op>,
  program: Program,
): Lab {
  /** The line that gave each client its last reply. */
  const replyLines = new Map<NodeId, number | undefined>()
  const client = calling<Op>(exam)
  const ids = new WeakMap<Process, NodeId>()
  const { search, judges, demands = [] } = exam
  return defineLab<object, Op>({
    name: card.id,
    title: card.words.en.title,
    ...drawnOperations((drawn) => exam.operation(drawn)),
    servers: ({ nodes, net }) => {
      // A search retries requests itself, and its network duplicates none.
      const dropsDuplicates = exam.dropsDuplicates === true && net.duplicate > 0
      return serversOf({ ...exam, dropsDuplicates }, nodeIds(nodes), program, replyLines).map(
        (server) => ({
          ...server,
          build: (context) => {
            const process = server.build(context)
            ids.set(process, server.id)
            return process
          },
        }),
      )
    },
    client: (context) => {
      const record = typeChecked(context.record, exam, (fact) =>
        program.report(new SubmissionError(fact, replyLines.get(context.port.id))),
      )
      return client({ ...context, record })
    },
    finalReads: () => exam.finalReads,
    judges,
    demands: [...demands, answersAfterHeal],
    ...(search && { exploring: searchOf(search, judges, (process) => ids.get(process)) }),
    views: asyncViews,
  })
}

function serversOf<Op extends NodeOperation>(
  { services = {}, given, dropsDuplicates = false }: ProtocolExam<Op>,
  nodes: readonly NodeId[],
  program: Program,
  replyLines: Map<NodeId, number | undefined>,
): readonly ServerDefinition[] {
  const others = Object.keys(services)
  const isClient = (id: NodeId): boolean => !nodes.includes(id) && !others.includes(id)
  const seen = new Set<string>()
  const node = (self: AsyncNode, view: AsyncNodeView): unknown => {
    given?.(self)
    const on: AsyncNode['on'] = (type, handler) =>
      self.on(type, async (body: never, from) => {
        const returned = handler(body, from)
        const reply: unknown = returned instanceof Promise ? await returned : returned
        if (!isClient(from)) return reply
        const line = reply === undefined ? program.lineWith(type) : program.returnLine
        const request = `${type} ${formatValue(body)}`.replace(/ \{\}$/, '')
        const fact = { say: 'replied', node: self.id, request, result: formatValue(reply) }
        replyLines.set(from, line)
        program.observer?.called({ fact, client: from, ...(line !== undefined && { line }) })
        return reply
      })
    return program.startNode({ ...self, on }, view)
  }
  const withDeduplication = (process: Process): Process => {
    const receive = process.receive.bind(process)
    process.receive = (from, message) => {
      const request = `${from} ${String(Reflect.get(message, 'id'))}`
      if (isClient(from) && seen.has(request)) return
      if (isClient(from)) seen.add(request)
      receive(from, message)
    }
    return process
  }
  return [
    ...nodes.map(
      (id): ServerDefinition => ({
        id,
        build: (context) => {
          const start: NodeProgram = (self) => node(self, process.view() as AsyncNodeView)
          const process = asyncProcess(context, nodes, start, others)
          return dropsDuplicates ? withDeduplication(process) : process
        },
      }),
    ),
    ...Object.entries(services).map(
      ([id, service]): ServerDefinition => ({
        id,
        is: 'service',
        build: (context) => asyncProcess(context, nodes, service),
      }),
    ),
  ]
}

/** Wraps a recorder so that ill-typed replies never reach the checkers. */
function typeChecked<Op extends NodeOperation>(
  record: Recorder<Op>,
  { replies }: ProtocolExam<Op>,
  onTypeError: (fact: SubmissionError['fact']) => void,
): Recorder<Op> {
  let call = ''
  return {
    invoke: (op) => {
      call = op.type
      return record.invoke(op)
    },
    ok: (id, value) => {
      const type = replies[call]
      if (type === undefined || type.is(value)) return record.ok(id, value)
      onTypeError({ say: 'wrong-type', call, result: formatValue(value), type: type.name })
      record.info(id, 'no answer')
    },
    fail: (id, why) => record.fail(id, why),
    info: (id, why) => record.info(id, why),
  }
}
