/**
 * Sequences of interrupted operations. Each operation runs in a majority of its own, and one of its rounds of
 * messages reaches only some nodes. The next operation then meets what it has left behind.
 */
import type { NodeId, TimedFault } from '@lockstep/process'
import { nodeIds, type Run } from '@lockstep/sim'
import { Choices } from './choices.ts'
import {
  crashAt,
  cutOff,
  instantMs,
  lost,
  mayCrash,
  powerLoss,
  withFaults,
  withRequest,
} from './edits.ts'
import { lastReplyMs, roundsOf } from './steps.ts'
import { type Generation, messageMs, type Script, type Workload } from './workload.ts'

const operationsMax = 6
/** The time that an operation has in its majority, unless it is interrupted earlier. */
const turnMs = 700
/** The interval at which `ask` and `quorum` resend. */
const resendMs = 200

/** The operation that was added last. */
interface Turn {
  /** The scenario without its partition. */
  readonly script: Script
  readonly node: NodeId
  readonly atMs: number
  readonly minority: readonly NodeId[]
}

export function* interruptedOperations(workload: Workload, seed: number): Generation {
  const choices = new Choices(seed)
  const { empty, sizes } = workload
  const disk = { ...empty.disk, syncMinMs: 1 }
  let turn = nextTurn(workload, choices, { ...empty, seed, disk, nodes: choices.pick(sizes) }, 120)
  for (let count = 1; count <= operationsMax; count++) {
    const run = yield partitioned(workload, turn, turn.atMs + turnMs)
    const [faults, endMs] = interruption(workload, choices, turn, run)
    const script = withFaults(partitioned(workload, turn, endMs), ...faults)
    turn = nextTurn(workload, choices, script, endMs + 1)
  }
}

function nextTurn(workload: Workload, choices: Choices, before: Script, atMs: number): Turn {
  const nodes = nodeIds(before.nodes)
  const node = choices.pick(nodes)
  const others = nodes.filter((id) => id !== node)
  const [first = ''] = workload.types
  const type = before.work.script.length === 0 ? first : choices.pick(workload.types)
  const minority = choices.chance(0.85) ? choices.minority(choices.pick(others), nodes, others) : []
  return { script: withRequest(workload, before, [type, node, atMs]), node, atMs, minority }
}

function partitioned({ services }: Workload, turn: Turn, untilMs: number): Script {
  const { script, minority, atMs } = turn
  const servers = [...nodeIds(script.nodes), ...services]
  return withFaults(script, ...cutOff(minority, servers, atMs - 1, untilMs - atMs + 1))
}

/** The faults that interrupt an operation, and when the next one may begin. */
function interruption(
  { hasCrashes }: Workload,
  choices: Choices,
  { script, node, atMs, minority }: Turn,
  run: Run,
): readonly [readonly TimedFault[], number] {
  const replyMs = Math.min(lastReplyMs(run) ?? Number.POSITIVE_INFINITY, atMs + turnMs)
  const rounds = roundsOf(run, node).filter((ms) => ms >= atMs && ms <= replyMs)
  const roundMs = choices.chance(0.6) ? rounds.at(-1) : choices.pick(rounds)
  if (roundMs === undefined || choices.chance(0.25)) return [[], Math.ceil(replyMs) + 1]
  const peers = nodeIds(script.nodes).filter((id) => id !== node)
  const endMs = Math.ceil(roundMs) + 2 * messageMs + 5
  const reached = peers.filter((id) => !minority.includes(id))
  const victim = choices.pick(reached)
  const canCrash = (id: NodeId): boolean => hasCrashes && mayCrash(script, id)
  // A peer forgets what it was told last. It may have been asked twice meanwhile.
  if (victim !== undefined && canCrash(victim) && choices.chance(0.2)) {
    const [fromMs, forMs] = [choices.pick(rounds), choices.pick([0, resendMs]) + 30]
    const crashMs = roundMs + forMs
    return [
      [...powerLoss(victim, fromMs, crashMs - fromMs), ...missed(node, peers, crashMs + 12, 3)],
      Math.ceil(crashMs) + 55,
    ]
  }
  const missing = peers.filter((id) => id !== victim || choices.chance(0.7))
  const unreached = missing.filter((id) => peers.length < 3 || id === victim || choices.chance(0.7))
  if (!canCrash(node) || choices.chance(0.5))
    return [missed(node, unreached, roundMs, choices.pick([1, 2, 3, 5])), endMs]
  const crash = crashAt(node, roundMs + choices.pick([instantMs, 5, 5]), 5)
  return [[...missed(node, unreached, roundMs, 1), crash], endMs]
}

/** Loses a round of messages, `count` times in all. The node's replies in between still arrive. */
function missed(node: NodeId, peers: readonly NodeId[], atMs: number, count: number): TimedFault[] {
  return Array.from({ length: count }, (_, at) => atMs + at * resendMs).flatMap((ms) =>
    peers.map((to) => lost({ node, to, atMs: ms })),
  )
}
