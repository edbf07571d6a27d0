import type { RaceFault } from '../file/settings.ts'
import type { Command } from '../proxy/connection.ts'
import type { Move } from '../schedule/scheduler.ts'
import type { Statement } from '../statement.ts'
import type { Actor } from './actor.ts'
import type { RunState } from './run-state.ts'

/** A cycle that lasts this long is a spin. A shorter one runs to its end, because what follows giving up may be the bug. */
const spin = { rounds: 12, ms: 500 }

/** A move with what carries it out. */
export interface ActorMove extends Move {
  readonly by: Actor
  /** Without one, the move sends the request or delivers a message. */
  readonly command: Command | undefined
  /** It begins at least the third round of a cycle. The number of rounds may depend on time, so plans do not count them. */
  readonly isRepeat: boolean
}

/** The deliveries that are ordered, and one that comes when nobody else can move. */
export interface DeliveryMoves {
  readonly ordered: readonly ActorMove[]
  readonly last: ActorMove | undefined
}

/** The steps that can be taken now. */
export function movesOf(run: RunState, { ordered, last }: DeliveryMoves): readonly ActorMove[] {
  const { actors, isSerial } = run
  const unstarted = actors.filter(
    ({ role, state, replica }) => role === 'request' && state === 'unstarted' && replica.isRunning,
  )
  const isBusy = ordered.length > 0 || actors.some(({ state }) => state === 'active')
  const starting = isSerial ? unstarted.slice(0, isBusy ? 0 : 1) : unstarted
  const start = {
    shape: 'start',
    command: undefined,
    faults: [],
    isSpinning: false,
    isRepeat: false,
  }
  const moves = [
    ...ordered,
    ...starting.map((by) => ({ ...start, by, actor: by.index })),
    ...actors.flatMap((actor) =>
      distinct(actor.ready).map((command) => moveOf(run, actor, command)),
    ),
  ]
  if (last !== undefined && moves.every(({ isSpinning }) => isSpinning)) moves.push(last)
  return moves.sort((a, b) => a.actor - b.actor)
}

/**
 * The moves that are worth trying after an actor's step, if those are fewer than all. No other actor can see that a
 * worker has got a message of RabbitMQ, or has yet to acknowledge it. So only another delivery may come in between.
 */
export function movesNearBroker(
  { by, isDelivery }: ActorMove,
  own: readonly ActorMove[],
  all: readonly ActorMove[],
): readonly ActorMove[] | undefined {
  if (own.length === 1 && own[0]?.command?.statement.message?.type === 'ack') return own
  if (own.length === 0 || !isDelivery || by.job?.isVisible !== false) return undefined
  return all.filter((move) => move.by === by || move.isDelivery)
}

/** Parallel reads go in one order only, and a plan cannot tell statements of one shape apart. */
function distinct(ready: readonly Command[]): readonly Command[] {
  const names = ready.map(({ statement }) => (statement.kind === 'read' ? '' : statement.shape))
  return ready.filter((_, index) => names.indexOf(names[index] ?? '') === index)
}

/** Whether an actor meets the others only in MySQL and Redis, and neither in the memory of its process nor in another server. */
function sharesOnlyStores({ context, actors }: RunState, actor: Actor): boolean {
  const { replicas, requests, otherPorts } = context.settings
  const isBeside = (one: Actor): boolean =>
    one !== actor && one.replica === actor.replica && one.state === 'active' && one.index >= 0
  return replicas >= requests.length && otherPorts.length === 0 && !actors.some(isBeside)
}

function faultsAt({ kind, shape, message }: Statement): readonly RaceFault[] {
  // The answer to a delivery has no reply.
  if (message !== undefined && message.type !== 'publish') return ['crash', 'disconnect']
  // A crash before a read leaves what one before the next write does, and a read's lost reply is a disconnect.
  if (kind === 'read') return ['disconnect']
  // Nobody awaits this cleanup or reads its key again. Redisson would resend it seconds later, in the next schedule.
  if (shape.startsWith('DEL redisson_unlock_latch:')) return ['crash']
  return ['crash', 'lost-reply', 'disconnect']
}

/** A worker is, as soon as its message waits. */
function isUnderWay({ role, state }: Actor): boolean {
  return state === 'active' || (role === 'worker' && state === 'unstarted')
}

function moveOf(run: RunState, by: Actor, command: Command): ActorMove {
  const { profile, settings } = run.context
  const { statement } = command
  const cycle = by.cycles.cycleBefore(statement)
  if (cycle !== undefined && !profile.cycles.has(cycle.name)) {
    const isAlone = run.isSerial && run.actors.every((one) => one === by || !isUnderWay(one))
    if (isAlone) profile.cycles.set(cycle.name, 'loop')
    else if (cycle.rounds >= spin.rounds || (cycle.rounds > 2 && cycle.ms >= spin.ms)) {
      profile.cycles.set(cycle.name, 'spin')
      run.isExploratory = true
    }
  }
  const kind = cycle && profile.cycles.get(cycle.name)
  // The step after a read in a cycle may be a repeat, before which no preemption is tried.
  const isLoneRead =
    statement.kind === 'read' && by.open.length === 1 && (cycle === undefined || kind === 'loop')
  return {
    read: isLoneRead && sharesOnlyStores(run, by) ? statement : undefined,
    by,
    command,
    actor: by.index,
    shape: statement.shape,
    faults: faultsAt(statement).filter((fault) => settings.faults.includes(fault)),
    isSpinning: kind === 'spin',
    isRepeat: cycle !== undefined && kind === undefined && cycle.rounds >= 2,
  }
}
