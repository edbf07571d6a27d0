/** Faults and backlogs that grow from run to run, for as long as the runs stay small. */
import type { TimedFault } from '@lockstep/process'
import { nodeIds, type Run } from '@lockstep/sim'
import {
  crashAt,
  cutOff,
  fast,
  instantMs,
  late,
  lost,
  patient,
  postponed,
  powerLoss,
  probed,
  withFaults,
  withRequest,
} from './edits.ts'
import { evenly, lastReplyMs, roundsOf, stepsOf, workEndMs } from './steps.ts'
import { type Generation, messageMs, type Script, type Workload } from './workload.ts'

const firstMs = 120
/** No two are in the ratio of a power of two, so an exponential backoff cannot end just after each. */
const outagesMs = [3_100, 7_300, 17_000, 41_000, 97_000]
/** From seconds to a week. A run in which nothing happens meanwhile costs nothing. */
const delaysMs = [4e3, 4e4, 4e5, 4e6, 4e7, 6e8]
/** Longer than a usual timeout of an attempt. */
const unansweredMs = 5_500
const backlogs = [14, 70, 270]
/** A series ends after a run of this many steps. */
const stepsMax = 800
/** The time to catch up, for each operation of a backlog. It allows for a round trip and a sync. */
const catchUpMs = 6

export function* growingScenarios(workload: Workload): Generation {
  const base = withRequest(workload, workload.empty, [workload.types[0] ?? '', 'n1', firstMs])
  const run = yield base
  yield* outages(workload, base)
  if (workload.hasLosses) {
    for (const size of new Set(workload.sizes))
      yield* minorities(workload, { ...base, nodes: size })
    const messages = stepsOf(run).filter(({ is }) => is === 'request' || is === 'message')
    for (const step of evenly(messages, 3)) {
      const next = [workload.types[0] ?? '', 'n1', step.atMs + 1_000] as const
      const overtaken = withRequest(workload, base, next)
      yield* series(delaysMs, (ms) => withFaults(overtaken, late(step, ms)), stepsMax / 5)
    }
  }
  yield* longTimers(workload, base, run)
  const quick = fast(base)
  yield* backlogSeries(workload, quick, workEndMs(yield quick) - (firstMs - messageMs) + 1)
}

function* series(
  sizes: readonly number[],
  scenarioOf: (size: number) => Script,
  stepsLimit: number = stepsMax,
): Generation {
  for (const size of sizes) {
    const { steps } = yield scenarioOf(size)
    if (steps > stepsLimit) return
  }
}

/** Each kind of outage, with operations at its start, and in every other run one shortly before its end. */
function* outages(workload: Workload, base: Script): Generation {
  const nodes = nodeIds(base.nodes)
  const servers = [...nodes, ...workload.services]
  const last = nodes.at(-1) ?? 'n1'
  const ofLinks: readonly ((ms: number) => readonly TimedFault[])[] = [
    (ms) => cutOff(['n1'], servers, 0, ms),
    (ms) => cutOff([last], servers, 0, ms),
    (ms) => [lost({ node: 'n1', to: 'c1', atMs: 0 }, ms)],
    (ms) => (last === 'n1' ? [] : [lost({ node: 'n1', to: last, atMs: 0 }, ms)]),
  ]
  const ofNodes: typeof ofLinks = [
    (ms) => [crashAt(last, 0, ms)],
    (ms) => nodes.flatMap((node) => powerLoss(node, 0, ms)),
    (ms) => nodes.map((node) => ({ do: 'stall', node, by: ms / 2, at: 0, for: ms / 2 })),
  ]
  const kinds = [...(workload.hasLosses ? ofLinks : []), ...(workload.hasCrashes ? ofNodes : [])]
  for (const faultsOf of kinds.filter((one) => one(1).length > 0)) {
    const before = ofLinks.includes(faultsOf) ? followed(workload, base) : base
    yield* series(outagesMs, (ms) => {
      const failing = { ...withFaults(before, ...faultsOf(ms)), healMs: ms + 100 }
      if (outagesMs.indexOf(ms) % 2 === 0) return failing
      const request = [workload.types.at(-1) ?? '', last, ms - 600] as const
      return withRequest(workload, patient(failing, ms), request)
    })
  }
}

/**
 * Each long timer of the answer fires just before a request and just after one, whose reply is lost or whose node
 * crashes. The first such timer also fires in the middle of each stored scenario.
 */
function* longTimers(workload: Workload, base: Script, run: Run): Generation {
  const dues = Array.from(run.trace.events()).flatMap(({ kind, at, value }) =>
    kind === 'arm' && value - at > 1_000_000 ? [Math.round(value / 1_000)] : [],
  )
  for (const dueMs of evenly([...new Set(dues)], 3)) {
    // Periodic work until then must fit into a run.
    if ((dueMs * run.steps * 1_000) / run.end > 4 * stepsMax) continue
    if (dueMs === dues[0]) {
      for (const stored of workload.stored)
        for (const intoMs of [300, 600]) yield postponed(stored, dueMs - intoMs)
    }
    for (const atMs of [dueMs - 100, dueMs + 100]) {
      const second = withRequest(workload, base, [workload.types[0] ?? '', 'n1', atMs])
      const replyMs = lastReplyMs(yield second)
      if (replyMs === undefined) continue
      if (workload.hasCrashes) yield withFaults(second, crashAt('n1', replyMs + instantMs))
      if (workload.hasLosses)
        yield withFaults(second, lost({ node: 'n1', to: 'c2', atMs: replyMs }))
    }
  }
}

/** The node of an operation is left in a minority at each of its rounds, while the majority goes on. */
function* minorities(workload: Workload, base: Script): Generation {
  if (base.nodes === 1) return
  const nodes = nodeIds(base.nodes)
  const minority = nodes.slice(0, Math.max(1, Math.ceil(nodes.length / 2) - 1))
  const rounds = roundsOf(yield base, 'n1')
  const [forMs, last] = [13_000, nodes.at(-1) ?? 'n1']
  for (const atMs of evenly(rounds, 3)) {
    const faults = cutOff(minority, [...nodes, ...workload.services], atMs, forMs)
    const failing = patient(withFaults(base, ...faults), forMs)
    for (const type of workload.types) {
      const early = withRequest(workload, failing, [type, last, atMs + 700])
      yield withRequest(workload, early, [workload.types.at(-1) ?? '', last, forMs - 600])
    }
  }
  // Its last round arrives, but the replies do not. Others see the operation and overwrite it before it is retried.
  for (const atMs of rounds.slice(-1)) {
    const losses = nodes.slice(1).map((node) => lost({ node, to: 'n1', atMs }, unansweredMs))
    yield workload.types.reduceRight(
      (script, type) => withRequest(workload, script, [type, last, atMs + 700], 1),
      patient(withFaults(base, ...losses), unansweredMs),
    )
  }
}

/** The second node gets one operation of each type, and so builds on all that it has seen. */
function followed(workload: Workload, before: Script): Script {
  const node = before.nodes > 1 ? 'n2' : 'n1'
  return workload.types.reduceRight(
    (script, type) => withRequest(workload, script, [type, node, script.healMs - 200]),
    before,
  )
}

/** Many operations follow the first, whose messages or whose reply some participant has not got. */
function* backlogSeries(workload: Workload, base: Script, operationMs: number): Generation {
  const { types, hasLosses, hasCrashes } = workload
  const nodes = nodeIds(base.nodes)
  const last = nodes.at(-1) ?? 'n1'
  const backlog = (
    node: string,
    hasOneClient: boolean,
    faultsOf: (untilMs: number) => readonly TimedFault[],
    stepsLimit: number = stepsMax,
  ): Generation =>
    series(
      backlogs,
      (count) => {
        let script: Script = { ...base, quietMs: base.quietMs + catchUpMs * count }
        for (let at = 0, atMs = base.healMs; at < count; at++, atMs += operationMs)
          script = withRequest(
            workload,
            script,
            [types[0] ?? '', node, atMs],
            hasOneClient ? 0 : at + 1,
          )
        script = followed(workload, script)
        return probed(workload, withFaults(script, ...faultsOf(script.healMs)), 'n1')
      },
      stepsLimit,
    )
  if (hasCrashes) yield* backlog('n1', true, (ms) => nodes.map((node) => crashAt(node, ms - 500)))
  if (!hasLosses) return
  yield* backlog('n1', false, (ms) => [lost({ node: 'n1', to: 'c1', atMs: 0 }, ms)])
  const request = { node: 'c1', to: 'n1', atMs: firstMs - messageMs }
  yield* backlog('n1', true, (ms) => [late(request, ms)])
  if (nodes.length === 1) return
  yield* backlog('n1', true, (ms) => cutOff([last], nodes, 0, ms), 2 * stepsMax)
  yield* backlog(last, true, (ms) => [lost({ node: 'n1', to: last, atMs: 0 }, ms)])
}
