/** Variants of one operation: a second request, a crash and a late message at each of its steps. */
import type { NodeId } from '@lockstep/process'
import { nodeIds, type Run } from '@lockstep/sim'
import {
  crashAt,
  cutOff,
  downMs,
  instantMs,
  late,
  lost,
  postponed,
  powerLoss,
  probed,
  torn,
  withFaults,
  withRequest,
} from './edits.ts'
import { evenly, lastReplyMs, type Step, stepsOf, workEndMs } from './steps.ts'
import { type Generation, messageMs, type Script, type Workload } from './workload.ts'

const firstMs = 120
/** The limit on the steps of one kind that are varied. Only an answer that sends very much has more. */
const stepsMax = 10
const waitsMax = 6
const busyStepsMax = 350
/** Longer than the resend interval of nodes and of clients, and than two usual rounds of gossip. */
const retriedMs = 700

export function* variantsOfEachStep(workload: Workload): Generation {
  const { empty, types } = workload
  for (const type of types) {
    const isFirst = type === types[0]
    // An operation of another type, such as a read, needs an earlier one whose effect it can see.
    const before = isFirst ? empty : withRequest(workload, empty, [types[0] ?? '', 'n1', firstMs])
    const fromMs = isFirst ? firstMs : before.healMs
    const base = withRequest(workload, before, [type, 'n1', fromMs])
    const run = yield base
    const steps = stepsOf(run).filter(({ atMs }) => atMs >= fromMs - messageMs)
    if (workload.hasCrashes) yield* crashes(workload, base, steps)
    if (workload.hasLosses) yield* lateMessages(workload, base, steps)
    yield* secondRequests(workload, base, run, fromMs)
    // Rounds of gossip wait for replies too, after the operation has ended.
    const endMs = workEndMs(run)
    const later = steps.filter(
      ({ is, node, atMs }) => is === 'message' && node === 'n1' && atMs >= endMs,
    )
    for (const atMs of [...new Set(later.map((one) => one.atMs))].slice(0, 2))
      yield withRequest(workload, base, [type, 'n1', atMs + 1])
    if (!isFirst || !workload.hasCrashes || !workload.hasLosses) continue
    yield* twoCrashes(base)
    yield* staleMessages(base)
  }
  if (workload.hasCrashes) yield* busyDisk(workload, [200, 500])
}

/** A second request during each wait of the first. A node that gets both then crashes right after its reply. */
function* secondRequests(workload: Workload, base: Script, run: Run, fromMs: number): Generation {
  const endMs = workEndMs(run)
  const waits = stepsOf(run).filter(
    ({ is, atMs, node }) =>
      is !== 'request' && !workload.services.includes(node) && atMs >= fromMs && atMs < endMs,
  )
  const times = new Set([fromMs, ...waits.map(({ atMs }) => atMs + 1)])
  for (const atMs of evenly([...times], waitsMax)) {
    for (const node of nodeIds(Math.min(2, base.nodes))) {
      for (const type of workload.types) {
        const both = withRequest(workload, base, [type, node, atMs])
        const replyMs = lastReplyMs(yield both)
        if (!workload.hasCrashes || replyMs === undefined || node !== 'n1') continue
        yield* crashAndGoOn(workload, both, [node], replyMs + instantMs)
      }
    }
  }
}

/** A crash after each write and each reply: at once, between two writes, and after a long wait for the disk. */
function* crashes(workload: Workload, base: Script, steps: readonly Step[]): Generation {
  const nodes = nodeIds(base.nodes)
  const moments = steps.filter(({ is }) => is === 'write' || is === 'reply')
  for (const { is, node, atMs, count } of evenly(moments, stepsMax)) {
    if (!nodes.includes(node)) continue
    const afterMs = atMs + instantMs
    yield* crashAndGoOn(workload, base, [node], afterMs)
    if (nodes.length > 1) yield* crashAndGoOn(workload, base, nodes, afterMs)
    if (is === 'reply') continue
    for (let kept = 1; kept <= Math.min(count, 3); kept++)
      yield* crashAndGoOn(workload, torn(base, node, (kept + 0.5) / (count + 1)), [node], afterMs)
    for (const victims of nodes.length > 1 ? [[node], nodes] : [nodes]) {
      const stalled = withFaults(base, ...victims.flatMap((one) => powerLoss(one, atMs, retriedMs)))
      yield stalled
      yield followedUp(workload, stalled, node, atMs + retriedMs + downMs + 1)
    }
  }
}

/** Requests keep coming while the disk is slow, from the node's start on. It crashes after each thing that it sends. */
function* busyDisk(workload: Workload, [syncMinMs, ...slower]: readonly number[]): Generation {
  if (syncMinMs === undefined) return
  const { empty, types } = workload
  let base: Script = { ...empty, disk: { ...empty.disk, syncMinMs } }
  for (let at = 0; at < 4; at++)
    base = withRequest(workload, base, [types[0] ?? '', 'n1', firstMs + 0.4 * syncMinMs * at])
  const run = yield base
  // Rivals that outbid each other on so slow a disk would take all the time.
  if (run.steps > busyStepsMax) return
  const sends = stepsOf(run).filter(({ is, node }) => is !== 'write' && node === 'n1')
  for (const atMs of evenly([...new Set(sends.map((one) => one.atMs))], stepsMax)) {
    const crashed = withFaults(base, crashAt('n1', atMs + instantMs))
    yield crashed
    // The seed varies the next value, which may hide a lost one or be hidden by it.
    for (const seed of [1, 2, 3])
      yield followedUp(workload, { ...crashed, seed }, 'n1', atMs + downMs + 1)
  }
  yield* busyDisk(workload, slower)
}

/** Crashes nodes. In a second run the first of them is cut off afterwards, and gets another request. */
function* crashAndGoOn(
  workload: Workload,
  base: Script,
  victims: readonly NodeId[],
  atMs: number,
): Generation {
  const crashed = withFaults(base, ...victims.map((node) => crashAt(node, atMs)))
  yield crashed
  yield followedUp(workload, crashed, victims[0] ?? 'n1', atMs + downMs + 1)
}

/** A restarted node serves a request before its peers can tell it what it has lost. */
function followedUp(workload: Workload, base: Script, node: NodeId, atMs: number): Script {
  const alone = workload.hasLosses ? cutOff([node], nodeIds(base.nodes), atMs - 1, 300) : []
  return withRequest(workload, withFaults(base, ...alone), [workload.types[0] ?? '', node, atMs])
}

/** Each message is lost, or arrives after its retry and after the client's next operation. */
function* lateMessages(workload: Workload, base: Script, steps: readonly Step[]): Generation {
  const [client = 0] = base.work.script.at(-1) ?? []
  const messages = steps.filter(
    ({ is, node, to }) =>
      is !== 'write' && !workload.services.some((id) => id === node || id === to),
  )
  for (const step of evenly(messages, stepsMax)) {
    const next = [workload.types[0] ?? '', 'n1', step.atMs + 250] as const
    yield withFaults(base, lost(step))
    let script = withRequest(workload, withFaults(base, late(step, retriedMs)), next, client)
    yield probed(workload, script, 'n1')
    if (!nodeIds(base.nodes).includes(step.to)) continue
    // The receiver is asked just before the message arrives, and just after.
    for (const atMs of [-1, 1].map((ms) => step.atMs + retriedMs + messageMs + ms * 25))
      script = withRequest(workload, script, [workload.types.at(-1) ?? '', step.to, atMs])
    yield script
  }
}

/** A node loses its unsynced writes twice. It hears one peer before the first crash, and the other one late. */
function* twoCrashes(base: Script): Generation {
  const nodes = nodeIds(Math.min(3, base.nodes))
  const forMs = 2 * retriedMs
  for (const to of nodes) {
    const losses = [0, forMs + downMs].flatMap((atMs) => powerLoss(to, atMs, forMs))
    yield withFaults(base, ...losses)
    const peers = nodes.filter((node) => node !== to)
    for (const slow of peers) {
      const silent = peers.map((node) => lost({ node, to, atMs: forMs }, forMs + downMs))
      yield withFaults(base, ...losses, ...silent, late({ node: slow, to, atMs: 0 }, forMs, forMs))
    }
  }
}

/** What the peers sent before the operation reaches a node much later: shortly before its crash, and right after it. */
function* staleMessages(base: Script): Generation {
  const [to, crashMs] = ['n2', 3 * retriedMs]
  const peers = nodeIds(base.nodes).filter((node) => node !== to)
  if (base.nodes === 1) return
  // Peers that do not hear the node keep sending.
  const unheard = withFaults(
    postponed(base, retriedMs),
    ...powerLoss(to, 0, crashMs),
    ...peers.map((peer) => lost({ node: to, to: peer, atMs: 0 }, crashMs - retriedMs / 2)),
  )
  const early = stepsOf(yield unheard).filter(
    (one) => one.to === to && peers.includes(one.node) && one.atMs < retriedMs,
  )
  if (early.length === 0) return
  const faults = evenly(early, stepsMax).map((step) => {
    const isFirst = step === early.find(({ node }) => node === step.node)
    const arrivalMs = isFirst ? crashMs - retriedMs / 2 : crashMs + downMs
    return late(step, arrivalMs - step.atMs)
  })
  const fresh = peers.map((node) => lost({ node, to, atMs: crashMs - retriedMs }, retriedMs))
  yield withFaults(unheard, ...faults, ...fresh)
}
