import type { Fault, NodeId } from '@lockstep/process'
import type { Run } from '../run/run.ts'
import { texts } from '../texts.ts'

/** A menu action that injects faults into the run. */
export interface Action {
  readonly title: string
  readonly faults: readonly Fault[]
}

const slowMs = 50
const stallMs = 50
const throttleMs = 10
const jumpMs = 2000
const fastRate = 1.5
const slowRate = 0.5

function action(title: string, ...faults: Fault[]): Action {
  return { title, faults }
}

/** The actions on a client, which has no disk and no graceful shutdown. */
export function clientActions(run: Run, id: NodeId, row: number): readonly Action[] {
  const labels = texts.do
  const status = run.statusAt(id, row)
  if (status === 'down') return [action(labels.restart(id), { do: 'restart', node: id })]
  return [
    status === 'paused'
      ? action(labels.resume(id), { do: 'resume', node: id })
      : action(labels.pause(id), { do: 'pause', node: id }),
    action(labels.crash(id), { do: 'crash', node: id }),
    ...clockActions(id),
  ]
}

function clockActions(id: NodeId): readonly Action[] {
  const labels = texts.do
  return [
    action(labels.clockFast(id), { do: 'clock', node: id, rate: fastRate }),
    action(labels.clockSlow(id), { do: 'clock', node: id, rate: slowRate }),
    action(labels.clockTrue(id), { do: 'clock', node: id, rate: 1 }),
    action(labels.clockJump(id, jumpMs), { do: 'clock', node: id, jump: jumpMs }),
    action(labels.clockJump(id, -jumpMs), { do: 'clock', node: id, jump: -jumpMs }),
  ]
}

/** The actions on a node. The most common ones come first. */
export function nodeActions(run: Run, id: NodeId, row: number): readonly Action[] {
  const labels = texts.do
  const status = run.statusAt(id, row)
  const isSimulated = run.header.world === 'simulated'
  if (status === 'down') {
    return [
      action(labels.restart(id), { do: 'restart', node: id }),
      action(labels.restartWiped(id), { do: 'restart', node: id, wipe: true }),
      ...(isSimulated
        ? [
            action(
              labels.restartForeign(id),
              { do: 'swap-disk', node: id },
              { do: 'restart', node: id },
            ),
          ]
        : []),
    ]
  }
  const cut = cutLinksOf(run, id, row)
  return [
    action(labels.crash(id), { do: 'crash', node: id }),
    status === 'paused' ? undefined : action(labels.stop(id), { do: 'stop', node: id }),
    status === 'paused'
      ? action(labels.resume(id), { do: 'resume', node: id })
      : action(labels.pause(id), { do: 'pause', node: id }),
    cut.length < 2 * (run.nodesAt(row).length - 1)
      ? action(labels.isolate(id), { do: 'isolate', node: id })
      : undefined,
    cut.length > 0 ? action(labels.rejoin(id), ...cut) : undefined,
    (run.states.stalls.after(id, row) ?? 0) > 0
      ? action(labels.unstall(id), { do: 'stall', node: id, by: 0 })
      : action(labels.stall(id, stallMs), { do: 'stall', node: id, by: stallMs }),
    ...clockActions(id),
    isSimulated ? throttleAction(run, id, row) : undefined,
  ].filter((each) => each !== undefined)
}

function throttleAction(run: Run, id: NodeId, row: number): Action {
  const labels = texts.do
  return (run.states.throttles.after(id, row) ?? 0) > 0
    ? action(labels.unthrottle(id), { do: 'throttle', node: id, by: 0 })
    : action(labels.throttle(id, throttleMs), { do: 'throttle', node: id, by: throttleMs })
}

/** The faults that heal every cut link of a node. */
function cutLinksOf(run: Run, id: NodeId, row: number): readonly Fault[] {
  const faults: Fault[] = []
  for (const other of [...run.nodesAt(row), ...run.header.clients]) {
    if (other === id) continue
    if (run.states.link(id, other, row).cut) faults.push({ do: 'mend', from: id, to: other })
    if (run.states.link(other, id, row).cut) faults.push({ do: 'mend', from: other, to: id })
  }
  return faults
}

/** The actions on the link from one node to another. */
export function linkActions(run: Run, from: NodeId, to: NodeId, row: number): readonly Action[] {
  const labels = texts.do
  const link = run.states.link(from, to, row)
  const back = run.states.link(to, from, row)
  const actions: Action[] = []
  if (!link.cut) actions.push(action(labels.cut(from, to), { do: 'cut', from, to }))
  if (!link.cut || !back.cut)
    actions.push(action(labels.cutBoth(from, to), { do: 'cut', from, to, both: true }))
  if (link.cut) actions.push(action(labels.mend(from, to), { do: 'mend', from, to }))
  if (link.cut && back.cut)
    actions.push(action(labels.mendBoth(from, to), { do: 'mend', from, to, both: true }))
  actions.push(
    link.slow > 0
      ? action(labels.unslow(from, to), { do: 'slow', from, to, by: 0 })
      : action(labels.slow(from, to, slowMs), { do: 'slow', from, to, by: slowMs }),
    link.lose > 0
      ? action(labels.unlose(from, to), { do: 'lose', from, to, share: 0 })
      : action(labels.lose(from, to), { do: 'lose', from, to, share: 0.5 }),
  )
  return actions
}

/** Crashes a node that runs, and restarts one that does not. */
export function crashOrRestart(run: Run, id: NodeId, row: number): Fault {
  return run.statusAt(id, row) === 'down' ? { do: 'restart', node: id } : { do: 'crash', node: id }
}
