import type { Milliseconds, NodeId, Port } from '@lockstep/process'
import {
  type ClientSeat,
  type Draw,
  finalReaderId,
  type GeneratedWork,
  type OperationOutcome,
  paced,
  type ScriptedOperation,
  type ScriptedWork,
  spread,
} from '@lockstep/sim'
import { unansweredFact } from '@lockstep/sim/internal'
import { english } from '../display/words/english.ts'
import { type LockLabConfig, recoveryMs, stepWaitMsMax } from './config.ts'
import {
  type AskLock,
  backgroundShow,
  type Book,
  type Booked,
  type HoldsLock,
  type InDoubt,
  lessonShow,
  type NotBooked,
  noToken,
  type Show,
  shows,
  type Step,
  type StepDone,
  type StepName,
} from './messages.ts'

/** A client operation: books a seat at a box office, or takes one step of that. */
export interface LockOp {
  readonly type: 'book' | StepName
  readonly show: Show
  readonly node: NodeId
}

/** The seat that a client got or read, or else 0, and the fencing token of its lock. */
export interface LockValue {
  readonly seat: number
  readonly token: number
  /** The final reader got no seat, because the user has left the lock with this application. */
  readonly heldBy?: NodeId
  /** An unlock came after its lock had expired. */
  readonly hadExpired?: true
  /** The hold count of a reentrant lock, after a lock that entered it again or an unlock that kept it. */
  readonly holds?: number
}

/** The lab-specific workload parameters. */
export const knobs = {
  /** The share of the operations that want a seat of the first show: more of them wait for one lock. */
  firstShare: 0.8,
}

/** Books seats at all box offices. */
export function generateWork(
  work: GeneratedWork,
  nodes: readonly NodeId[],
  draw: Draw,
): ScriptedWork<LockOp> {
  return spread(work, draw, () => ({
    type: 'book',
    show: drawShow(work, draw),
    node: nodes[Math.floor(draw('node') * nodes.length)] as NodeId,
  }))
}

export function background(op: LockOp): LockOp {
  return { ...op, show: backgroundShow }
}

export function drawShow(given: Readonly<Record<string, number>>, draw: Draw): Show {
  const { firstShare } = { ...knobs, ...given }
  return draw('show') < firstShare ? shows[0] : shows[1]
}

/** Checks liveness: after healing, every box office must be able to sell a seat of every show. */
export function finalReads(work: readonly LockOp[]): readonly LockOp[] {
  const nodes = [...new Set(work.map(({ node }) => node))].sort()
  const wanted = shows.filter((show) => work.some((op) => op.show === show))
  return nodes.flatMap((node) => wanted.map((show) => ({ type: 'book', show, node }) as const))
}

export async function runClient(
  context: ClientSeat<LockLabConfig, LockOp, LockValue>,
): Promise<void> {
  const { nodes, operations, port } = context
  // A workload written for more nodes fails on the missing ones. The final reader must skip those.
  const known =
    port.id === finalReaderId
      ? operations.filter(([, { node }]) => nodes.includes(node))
      : operations
  await pacedClient({ ...context, operations: known })
}

type Seat = ClientSeat<LockLabConfig, LockOp, LockValue>
type Response = Booked | StepDone | NotBooked | InDoubt

const pacedClient = paced<LockLabConfig, LockOp, LockValue>(async (op, seat) => {
  const { nodes, port, scenario } = seat
  const { type, show, node } = op
  if (!nodes.includes(node)) return english.failure('fail', { say: 'no-such-node', node })
  if (port.id === finalReaderId) return await bookFinally(op, seat)
  const { timeoutMs } = scenario.work
  if (type === 'book') return await ask(port, node, { type: 'Book', show }, timeoutMs)
  return await takeStep(type, op, seat)
})

const reconnectMs: Milliseconds = 500

/** A step outlasts a lock's expiry and a pause of its application, so that the user sees what follows. */
async function takeStep(
  step: StepName,
  { node, show }: LockOp,
  { port, scenario }: Seat,
): Promise<OperationOutcome<LockValue>> {
  const replyMs = scenario.work.timeoutMs / 2
  const deadline =
    port.elapsed() + Math.min(stepWaitMsMax, 2 * recoveryMs(scenario.config) + replyMs)
  const leftMs = (): Milliseconds => Math.max(0, Math.floor(deadline - port.elapsed()))
  // A long pause closes the application's connections. A step must not be repeated, so a question finds a new one.
  const question: Omit<AskLock, 'id'> = { type: 'AskLock', show }
  while ((await port.call(node, question, replyMs)) === undefined) {
    if (leftMs() === 0) return english.failure('fail', { say: 'why-unreachable' })
    await port.sleep(reconnectMs)
  }
  return await ask(port, node, { type: 'Step', step, show, waitMs: leftMs() }, leftMs() + replyMs)
}

async function ask(
  port: Port,
  node: NodeId,
  request: Omit<Book, 'id'> | Omit<Step, 'id'>,
  timeoutMs: Milliseconds,
): Promise<OperationOutcome<LockValue>> {
  const sentAt = port.elapsed()
  const reply = (await port.call(node, request, timeoutMs)) as Response | undefined
  return reply === undefined
    ? english.failure('info', unansweredFact(port, sentAt, timeoutMs))
    : outcomeOf(reply)
}

function outcomeOf(reply: Response): OperationOutcome<LockValue> {
  if (reply.type === 'InDoubt')
    return english.failure('info', { say: `why-${reply.why ?? 'database-silent'}` })
  if (reply.type === 'NotBooked') return english.failure('fail', { say: `why-${reply.why}` })
  const { seat, token } = reply
  const { hadExpired, holds }: Partial<StepDone> = reply.type === 'StepDone' ? reply : {}
  const value = {
    seat,
    token,
    ...(hadExpired && { hadExpired }),
    ...(holds !== undefined && { holds }),
  }
  return { type: 'ok', value }
}

/**
 * Retries until it gets a seat or times out. Other clients can still have a backlog, and a sale that loses
 * its lock to a slow message queues again. So the final reader needs time for two rounds of the queue.
 */
async function bookFinally(
  { node, show }: LockOp,
  seat: Seat,
): Promise<OperationOutcome<LockValue>> {
  const { port, scenario } = seat
  const timeoutMs = 2 * Math.max(scenario.work.timeoutMs, recoveryMs(scenario.config))
  const deadline = port.elapsed() + timeoutMs
  const request: Omit<Book, 'id'> = { type: 'Book', show }
  for (;;) {
    const leftMs = Math.max(1, deadline - port.elapsed())
    const reply = (await port.call(node, request, leftMs)) as Response | undefined
    const isKeptOut = reply?.type === 'NotBooked' && reply.why === 'timeout'
    const heldBy = isKeptOut ? await holderByHand(show, seat) : undefined
    if (heldBy !== undefined) return { type: 'ok', value: { seat: 0, token: noToken, heldBy } }
    if (reply?.type === 'Booked' || port.elapsed() >= deadline)
      return reply === undefined
        ? english.failure('info', { say: 'no-response' })
        : outcomeOf(reply)
    await port.sleep(timeoutMs / 50)
  }
}

/** A lock that the user has not unlocked keeps everybody out, and that is no lack of progress. */
async function holderByHand(
  show: Show,
  { nodes, port, scenario }: Seat,
): Promise<NodeId | undefined> {
  const request: Omit<AskLock, 'id'> = { type: 'AskLock', show }
  const replies = await Promise.all(
    nodes.map((node) => port.call(node, request, scenario.config.waitMs)),
  )
  return nodes.find((_, index) => (replies[index] as HoldsLock | undefined)?.isHeld)
}

/** A client that books a seat at a time. Client 0 is c1. */
export function booking(client: number, atMs: number, node: string): ScriptedOperation<LockOp> {
  return [client, atMs, { type: 'book', show: 'ticket-stock', node }]
}

/** The same for the show whose sales `config.followsSale` follows. */
export function sale(client: number, atMs: number, node: string): ScriptedOperation<LockOp> {
  return [client, atMs, { type: 'book', show: lessonShow, node }]
}
