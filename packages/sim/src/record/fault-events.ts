import type { Fact, NodeId, TraceEvent } from '@lockstep/process'
import type { InjectedFault } from '../faults/log.ts'
import { faultReport, skippedReport } from '../faults/report.ts'
import type { Lab } from '../lab/lab.ts'
import { Speaker } from '../lab/speaker.ts'
import type { ResolvedScenario } from '../scenario.ts'
import type { Trace } from '../trace.ts'
import { vocabularyOf } from './vocabulary.ts'

/** The nodes of the cluster from a row on. */
interface NodeChange {
  readonly row: number
  readonly nodes: readonly NodeId[]
}

/** The faults that a participant's own rows tell already, such as 'n1 crashes'. */
const selfEvident: ReadonlySet<InjectedFault['fault']['do']> = new Set([
  'crash',
  'stop',
  'restart',
  'pause',
  'resume',
  'clock',
  'lose-disk',
  'swap-disk',
  'intrude',
] as const)

/**
 * Gives the start and the end of every fault a sentence in the event list, and follows the nodes that join and
 * leave. A partition has many rows, and a skipped fault has none. So each sentence goes to the first row from the
 * fault on that has no other.
 */
export class FaultEvents {
  /** By row. */
  readonly notes: Map<number, { readonly text: string; readonly fact: Fact }> = new Map()
  readonly #lab: Lab
  readonly #english: Speaker
  readonly #begun = new Set<number>()
  readonly #ended = new Set<number>()
  readonly #left = new Set<NodeId>()
  #pending: { readonly row: number; readonly fact: Fact; readonly leaves?: NodeId }[] = []
  #nodes: readonly NodeId[]
  #changes: NodeChange[] = []
  #row = 0

  constructor(lab: Lab, scenario: ResolvedScenario, nodes: readonly NodeId[]) {
    const { names, sentences } = vocabularyOf(lab, scenario)
    this.#lab = lab
    this.#english = new Speaker({ sentences: sentences.en, names: new Map(names) })
    this.#nodes = nodes
  }

  /** Takes in the rows and the faults since the last call. */
  follow(trace: Trace, faults: readonly InjectedFault[]): void {
    for (const fault of faults) this.#collect(fault)
    this.#pending.sort((a, b) => a.row - b.row)
    for (; this.#row < trace.length; this.#row++) this.#visit(trace.event(this.#row))
  }

  takeNodeChanges(): readonly NodeChange[] {
    return this.#changes.splice(0)
  }

  #collect(injected: InjectedFault): void {
    const { index, fault, row, at, end, hasEffect, refusal } = injected
    const fact = faultReport(fault)
    const isTold = selfEvident.has(fault.do)
    if (!this.#begun.has(index)) {
      this.#begun.add(index)
      if (!hasEffect) this.#pending.push({ row, fact: skippedReport(injected) ?? fact })
      else if (!isTold) this.#pending.push({ row, fact })
    }
    if (end === undefined || this.#ended.has(index)) return
    this.#ended.add(index)
    if (!hasEffect || isTold) return
    if (refusal !== undefined) {
      this.#pending.push({ row: end.row, fact: skippedReport(injected) ?? fact })
    } else if (fault.do === 'add' || fault.do === 'remove') {
      const done = { row: end.row, fact: { say: 'fault-done', fault: fact } }
      this.#pending.push(fault.do === 'add' ? done : { ...done, leaves: fault.node })
    } else if (end.at > at) {
      this.#pending.push({ row: end.row, fact: { say: 'fault-ended', fault: fact } })
    }
  }

  #visit(event: TraceEvent): void {
    const { row, kind, node = '', value } = event
    // A client has no row for its first start, and a node that is added again is not in its first incarnation.
    const isServerStart = kind === 'start' && (value === 1 || this.#left.has(node))
    if (isServerStart && !this.#nodes.includes(node)) this.#setNodes(row, [...this.#nodes, node])
    const [next] = this.#pending
    if (next === undefined || next.row > row || this.#lab.views.sentence(event) !== undefined)
      return
    this.#pending.shift()
    this.notes.set(row, this.#english.stated(next.fact))
    if (next.leaves === undefined) return
    this.#left.add(next.leaves)
    this.#setNodes(
      row,
      this.#nodes.filter((id) => id !== next.leaves),
    )
  }

  #setNodes(row: number, nodes: readonly NodeId[]): void {
    this.#nodes = nodes
    this.#changes.push({ row, nodes })
  }
}
