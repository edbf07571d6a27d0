/** A node reuses what an earlier request has learnt or begun, although another operation has come in between. */
import { nodeIds, type Run } from '@lockstep/sim'
import {
  crashAt,
  cutOff,
  fast,
  instantMs,
  late,
  lost,
  probed,
  withFaults,
  withRequest,
} from './edits.ts'
import { evenly, lastReplyMs, roundsOf, stepsOf, workEndMs } from './steps.ts'
import { type Generation, messageMs, type Script, type Workload } from './workload.ts'

const firstMs = 120
const outageMs = 2_000
/** Below the timeout of a `call`, and far above it. */
const [briefMs, longMs] = [150, 600]

export function* overtakenRequests(workload: Workload): Generation {
  const { empty, types, services } = workload
  const base = withRequest(workload, empty, [types[0] ?? '', 'n1', firstMs])
  yield* overtakenAt(workload, base, base.healMs)
  yield* backToBack(workload)
  if (services.length === 0) return
  // The first request begins just before a service reacts to the loss of its node.
  const unseen = withFaults(base, ...cutOff(['n1'], ['n1', ...services], 3 * firstMs, outageMs))
  const reactionMs = reactionMsOf(yield unseen, services)
  for (const earlierMs of [5, 5 + messageMs, 5 + 2 * messageMs])
    yield* overtakenAt(workload, unseen, reactionMs - earlierMs, reactionMs + messageMs)
  // On a fast network, a client asks the successor right after that reaction, and then the lost node.
  const quick = fast(unseen)
  const request = [
    types[0] ?? '',
    'n2',
    reactionMsOf(yield quick, services) + messageMs + 1,
  ] as const
  for (const type of types)
    yield withRequest(
      workload,
      withRequest(workload, quick, request, 1),
      [type, 'n1', request[2]],
      1,
    )
}

/** When a service last sent a new type of message. */
function reactionMsOf({ trace }: Run, services: readonly string[]): number {
  const firsts = new Map<string, number>()
  for (const { kind, node = '', name, at } of trace.events())
    if (kind === 'send' && services.includes(node) && !firsts.has(name))
      firsts.set(name, at / 1_000)
  return Math.max(firstMs, ...firsts.values())
}

function* overtakenAt(workload: Workload, base: Script, atMs: number, notBeforeMs = 0): Generation {
  const { types } = workload
  const peers = nodeIds(base.nodes).slice(1)
  for (const type of types) {
    const first = withRequest(workload, base, [type, 'n1', atMs])
    const run = yield first
    const endMs = workEndMs(run)
    const replies = stepsOf(run).filter(
      (one) => peers.includes(one.node) && one.to === 'n1' && one.atMs >= atMs && one.atMs < endMs,
    )
    for (const replyMs of evenly([...new Set(replies.map((one) => one.atMs))], 3)) {
      const delayed = (by: number, forMs?: number): Script =>
        withFaults(
          first,
          ...peers.map((node) => late({ node, to: 'n1', atMs: replyMs }, by, forMs)),
        )
      for (const by of [briefMs, longMs]) {
        const second = elsewhere(
          workload,
          delayed(by, by),
          Math.max(replyMs, notBeforeMs) + 1,
          by > briefMs,
        )
        const thirdMs = replyMs + by + messageMs - 2
        for (const third of types) yield withRequest(workload, second, [third, 'n1', thirdMs])
        if (by === briefMs) yield repeated(second, thirdMs)
      }
      yield* halfDone(workload, delayed(briefMs), replyMs + 1)
    }
  }
}

/** Another client makes the first request again, so a value recurs. */
function repeated(script: Script, atMs: number): Script {
  const { work } = script
  const again = [work.script.length, atMs - messageMs, work.script[0]?.[2]] as const
  return {
    ...script,
    work: { ...work, script: [...work.script, again] },
    healMs: script.healMs + longMs,
  }
}

/** An operation at the second node, or two in a row, which outrank a single one whatever breaks a tie. */
function elsewhere(workload: Workload, base: Script, atMs: number, isTwice: boolean): Script {
  const request = [workload.types[0] ?? '', 'n2', atMs] as const
  const once = withRequest(workload, base, request)
  return isTwice ? withRequest(workload, once, request, once.work.script.at(-1)?.[0]) : once
}

/** The second operation reaches only the node that waits. That node answers a third one, and is then cut off. */
function* halfDone(workload: Workload, base: Script, atMs: number): Generation {
  const second = withRequest(workload, base, [workload.types[0] ?? '', 'n1', atMs])
  const peers = nodeIds(base.nodes).slice(1)
  const rounds = roundsOf(yield second, 'n1').filter((ms) => ms >= atMs && ms < atMs + briefMs)
  for (const roundMs of evenly(rounds, 2)) {
    const losses = peers.map((to) => lost({ node: 'n1', to, atMs: roundMs }))
    for (const type of workload.types) {
      const third = withRequest(workload, withFaults(second, ...losses), [type, 'n1', roundMs + 2])
      const replyMs = lastReplyMs(yield third)
      if (replyMs !== undefined) yield probed(workload, third, 'n1', replyMs + instantMs)
      // Only the third one's first round arrives, and the first operation is the one that answers.
      const mute = peers.map((to) => lost({ node: 'n1', to, atMs: roundMs + 10 }, 2 * briefMs))
      yield probed(workload, withFaults(third, ...mute), 'n1', atMs + briefMs + messageMs)
    }
  }
}

/** One client on a fast network asks the first node, the second one, which the first does not hear, and the first. */
function* backToBack(workload: Workload): Generation {
  const { empty, types } = workload
  const deaf = withFaults(fast(empty), lost({ node: 'n2', to: 'n1', atMs: 0 }, longMs))
  const [write = ''] = types
  for (const first of types) {
    for (const last of types) {
      const requests = [
        [first, 'n1'],
        [write, 'n2'],
        [write, 'n2'],
        [last, 'n1'],
      ] as const
      yield requests.reduce(
        (script, [type, node]) => withRequest(workload, script, [type, node, firstMs], 0),
        deaf,
      )
    }
  }
}

/**
 * The second node's disk is slow, so the quorums do without it. At each round of two operations, the nodes that
 * stood in for it are cut off. After the reply it crashes, and is asked without the first node. The earlier
 * operation may be its own, whose unsynced write then outranks the later one, or is outranked.
 */
export function* slowReplicas(workload: Workload): Generation {
  const { empty, types, services } = workload
  const nodes = nodeIds(empty.nodes)
  const standIns = nodes.slice(Math.floor(nodes.length / 2) + 1)
  const slow = withFaults(empty, { do: 'stall', node: 'n2', by: longMs, at: 0, for: 2 * longMs })
  const one = withRequest(workload, slow, [types[0] ?? '', 'n1', firstMs])
  // The seeds give the two values both orders.
  const rivals = [1, 2].map((seed) => {
    const own = withRequest(workload, { ...slow, seed }, [types[0] ?? '', 'n2', firstMs])
    return withRequest(workload, own, [types[0] ?? '', 'n1', firstMs + 1])
  })
  for (const base of [
    one,
    ...rivals,
    ...types.map((type) => withRequest(workload, one, [type, 'n1', firstMs], 0)),
  ]) {
    for (const roundMs of evenly(roundsOf(yield base, 'n1'), 4)) {
      const cut = (forMs: number): Script =>
        withFaults(base, ...cutOff(standIns, [...nodes, ...services], roundMs + instantMs, forMs))
      const replyMs = lastReplyMs(yield cut(2 * longMs))
      if (replyMs === undefined || replyMs <= roundMs) continue
      const crashed = withFaults(cut(replyMs - roundMs), crashAt('n2', replyMs + instantMs))
      yield probed(workload, crashed, 'n1', replyMs + instantMs)
    }
  }
}
