import { dropReasons, type TraceEvent } from '@lockstep/process'
import type { Run } from '@lockstep/sim'
import type { ExtendedCoverage } from './report.ts'

const setUpSteps = 30
/** With this many operations, a step takes about twice as long. */
const doublingOperations = 100

/** The further work of a run, in steps: its setup, and states that grow with each operation. */
export function overheadOf({ steps, operations }: Run): number {
  return setUpSteps + (steps * operations) / doublingOperations
}

/** Counts what has happened, from the traces: a fault that met no message and no write does not count. */
export class Coverage implements ExtendedCoverage {
  runs = 0
  steps = 0
  /** The work beyond `steps`, in the same unit. */
  overhead = 0
  readonly faults: Record<string, number> = {}

  addRun(run: Run): void {
    const { trace, steps } = run
    this.runs++
    this.steps += Math.max(1, steps)
    this.overhead += overheadOf(run)
    /** The faults in force that have not met a message or a write yet, by their kind and place. */
    const unmet = new Set<string>()
    let inFlight = 0
    let cutAt = -1
    let countedCutAt = -1
    for (let row = 0; row < trace.length; row++) {
      const event = trace.event(row)
      const { kind, node, peer, value, at } = event
      if (kind === 'invoke' && inFlight++ > 0) this.#add('overlaps')
      else if (kind === 'ok' || kind === 'fail' || kind === 'info') inFlight--
      else if (kind === 'cut') cutAt = at
      else if (kind === 'drop' && dropReasons[value] === 'cut' && countedCutAt < cutAt) {
        countedCutAt = cutAt
        this.#add('partitions')
      } else if (kind === 'slow' || kind === 'stall') {
        const place = kind === 'slow' ? `${node}>${peer}` : `${node}`
        if (value > 0) unmet.add(place)
        else unmet.delete(place)
      } else if (kind === 'send' && unmet.size > 0 && unmet.delete(`${node}>${peer}`))
        this.#add('delays')
      else if (kind === 'append' && unmet.delete(`${node}`)) this.#add('stalls')
      else this.#addEvent(event)
    }
  }

  #add(kind: string): void {
    this.faults[kind] = (this.faults[kind] ?? 0) + 1
  }

  #addEvent({ kind, value }: TraceEvent): void {
    if (kind === 'crash') this.#add(value > 0 ? 'partialWrites' : 'crashes')
    else if (kind === 'duplicate') this.#add('duplicates')
    else if (kind === 'pause') this.#add('pauses')
    else if (kind === 'drop' && dropReasons[value] === 'loss') this.#add('losses')
  }
}
