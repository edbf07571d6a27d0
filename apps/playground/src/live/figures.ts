import type { TraceEvent } from '@lockstep/process'
import { type Figures, finalReaderId, type ResolvedScenario } from '@lockstep/sim'
import {
  basisOf,
  belongsTo,
  EventCounts,
  figuresFrom,
  safeguardCounts,
  samplesOf,
} from '@lockstep/sim/internal'
import type { FiguresCard } from '../session/experiment-protocol.ts'
import { faultSpansOf } from './fault-spans.ts'
import { undilated } from './scenario-time.ts'
import type { LiveWorld } from './world.ts'

const everyMs = 1_000
/** The maximum fraction of the thread's time that the figures take, however many pages ask. */
const share = 0.03
/** A load that people can follow has a few operations a second, so shorter intervals would mostly be empty. */
const intervalMsMin = 1_000
const endings: ReadonlySet<string> = new Set(['ok', 'fail', 'info'])

/** The figures of a live run, from its first request to its latest response. All pages share one computation. */
export class LiveFigures {
  readonly #world: LiveWorld
  readonly #scenario: ResolvedScenario
  readonly #counts: EventCounts
  /** Microseconds. `from` is `undefined` before the first request. */
  #from: number | undefined
  #to = 0
  /** The counts at `#to`. */
  #counted: ReturnType<EventCounts['snapshot']>
  #card: FiguresCard | undefined
  #dueMs = 0

  constructor(world: LiveWorld, scenario: ResolvedScenario) {
    const leaderMark = world.lab.form?.leaderMark ?? ''
    this.#world = world
    this.#scenario = scenario
    // The first election may be over before the cluster serves.
    const { marks, latestMarks } = world.feed
    const election = latestMarks.get(leaderMark)
    this.#counts = new EventCounts(world.lab.form, (marks.get(leaderMark) ?? 1) - 1)
    if (election !== undefined) this.#counts.add(election, false)
    this.#counted = this.#counts.snapshot()
    world.feed.observers.push((event) => this.#observe(event))
  }

  current(): FiguresCard {
    const began = performance.now()
    if (this.#card !== undefined && began < this.#dueMs) return this.#card
    const { factor } = this.#world
    this.#card = {
      figures: this.#compute(1),
      faults: [],
      ...(factor > 1 && { inScenarioTime: { factor, figures: this.#compute(factor) } }),
    }
    this.#dueMs = began + Math.max(everyMs, (performance.now() - began) / share)
    return this.#card
  }

  #observe(event: TraceEvent): void {
    const { kind, at, node = '' } = event
    const isMeasured = !belongsTo(node, finalReaderId)
    if (kind === 'invoke' && isMeasured) this.#from ??= at
    this.#counts.add(event, this.#from !== undefined)
    if (!endings.has(kind) || !isMeasured) return
    this.#to = at
    this.#counted = this.#counts.snapshot()
  }

  /** Every time is divided by `factor`. An operation in flight has no outcome yet, so it is left out. */
  #compute(factor: number): Figures {
    const { lab, clients, faults, feed } = this.#world
    const scaled = <One extends { readonly at: number }>(one: One): One =>
      factor === 1 ? one : { ...one, at: Math.round(one.at / factor) }
    const to = Math.round(this.#to / factor)
    const { events } = clients.history
    const ended = new Set<number>()
    for (const { type, at, id } of events) if (type !== 'invoke' && at <= this.#to) ended.add(id)
    const history = events.filter(({ id }) => ended.has(id)).map(scaled)
    const samples = samplesOf(lab, { history, end: to })
    const spans = faultSpansOf(
      faults.applied.map(({ at, fault, endedAt }) => ({
        at: at / factor,
        fault: undilated(fault, factor),
        ...(endedAt !== undefined && { endedAt: endedAt / factor }),
      })),
    )
    const applied = spans.flatMap(({ fault, fromMs: at }) => (fault ? [{ ...fault, at }] : []))
    return figuresFrom({
      samples,
      from: samples[0]?.start ?? to,
      to,
      intervalMsMin: intervalMsMin / factor,
      counts: this.#counted,
      faults: spans,
      standing: basisOf(lab, { ...this.#scenario, faults: applied }, false),
      thinkMs: this.#scenario.load?.thinkMs,
      leadership: { events: this.#counts.leaderEvents.map(scaled), end: feed.now() / factor },
      sites: faults.sites,
      reasons: clients.history.reasons,
      safeguards: safeguardCounts(lab.form?.safeguards, feed.marks),
    })
  }
}
