import { type Milliseconds, systemClock } from '@lockstep/process'
import { platformTurn } from '../turn.ts'
import type { Exploration, ExploreProgress } from './exploration.ts'
import type { ExploreOptions } from './explore-options.ts'
import { isHeapFull, residentBytes } from './platform.ts'
import type { Discovery, Sampler } from './random/sampler.ts'
import type { Finding } from './search.ts'
import { type OpenSearch, type SearchSet, totalOf, workOf } from './search-set.ts'

/** The search that found a violation. */
export type Finder<Config, Op> =
  | (OpenSearch<Config, Op> & { readonly finding: Finding })
  | { readonly sampler: Sampler<Config, Op>; readonly discovery: Discovery<Config, Op> }

type Limits = Omit<ExploreOptions, 'config'>

const defaultTimeoutMs: Milliseconds = 60_000
const progressEveryMs: Milliseconds = 100
const roundsPerClockRead = 16
/** An upper bound on the states added between two memory checks. */
const statesAhead = 200_000
/** The exhaustive searches have a head start, so that a small one reports its shortest counterexample. */
const headStartWork = 200_000
/** Converts a sampler's work so that the exhaustive searches get most of the time until they end. */
const samplerWorkWeight = 6

/** Lets the exhaustive and the random searches take turns by counted work, within the caller's limits. */
export class Scheduler<Config, Op> {
  /** The limit that left exhaustive searches unfinished, and the one that ended the random runs. */
  limit: Exploration['limit']
  randomLimit: Exploration['limit']
  readonly #set: SearchSet<Config, Op>
  readonly #samplers: readonly Sampler<Config, Op>[]
  readonly #limits: Limits
  readonly #startedAt = systemClock.elapsed()
  /** The time that the random runs have taken. */
  #randomMs: Milliseconds = 0
  #nextCheckAt: Milliseconds = 0
  #rounds = 0
  #work = 0
  #isTooDeep = false
  #isMemoryFull = false

  constructor(
    set: SearchSet<Config, Op>,
    samplers: readonly Sampler<Config, Op>[],
    limits: Limits,
  ) {
    this.#set = set
    this.#samplers = samplers
    this.#limits = limits
  }

  get progress(): ExploreProgress {
    const total = totalOf(this.#set.outcomes.map(({ summary }) => summary))
    return this.#samplers.length === 0
      ? total
      : { ...total, runs: this.#sum(({ summary }) => summary.runs) }
  }

  async run(): Promise<Finder<Config, Op> | undefined> {
    const turn = platformTurn()
    for (;;) {
      const checkAt = this.#nextCheckAt
      const search = this.limit === undefined ? this.#set.next : undefined
      const isAhead = this.#work > headStartWork + samplerWorkWeight * this.#sum(({ work }) => work)
      const sampler = search === undefined || isAhead ? this.#nextSampler() : undefined
      if (sampler !== undefined) {
        const beganAt = systemClock.elapsed()
        const discovery = await sampler.advance()
        this.#randomMs += systemClock.elapsed() - beganAt
        if (discovery !== undefined) return { sampler, discovery }
      } else if (search === undefined) break
      else {
        const finding = await this.#advance(search)
        if (finding !== undefined) return { ...search, finding }
      }
      // Yield to the event loop.
      if (checkAt !== this.#nextCheckAt) await turn()
    }
    if (this.#isTooDeep) this.limit ??= 'depth'
    return undefined
  }

  /** Checks the memory and reports the progress if that is due, and returns the time. */
  poll(): Milliseconds {
    const now = systemClock.elapsed()
    if (now < this.#nextCheckAt) return now
    this.#nextCheckAt = now + progressEveryMs
    const { memoryBytesMax = 2 ** 31, onProgress } = this.#limits
    const bytes = residentBytes() + this.#set.growthBytes(statesAhead)
    this.#isMemoryFull ||= bytes > memoryBytesMax || isHeapFull()
    onProgress?.(this.progress)
    return now
  }

  #nextSampler(): Sampler<Config, Op> | undefined {
    if (this.#samplers.length === 0) return undefined
    const { stepsMax = Infinity } = this.#limits
    this.randomLimit ??=
      this.#sum(({ steps }) => steps) >= stepsMax ? 'steps' : this.#limitOf('random')
    return this.randomLimit === undefined
      ? this.#samplers.reduce((a, b) => (b.work < a.work ? b : a))
      : undefined
  }

  /** Gives an exhaustive search one turn. */
  async #advance(current: OpenSearch<Config, Op>): Promise<Finding | undefined> {
    const { search } = current
    const { asyncSteps, counts } = search.context
    const { depthMax = Infinity } = this.#limits
    const [stepsBefore, workBefore] = [counts.steps, workOf(current)]
    await asyncSteps.complete(() => search.advance(() => this.#mustEnd(current)))
    current.steps += counts.steps - stepsBefore
    this.#work += workOf(current) - workBefore
    if (search.finding !== undefined) return search.finding
    if (this.limit === undefined && (search.isExhausted || search.depth >= depthMax)) {
      this.#isTooDeep ||= !search.isExhausted
      this.#set.close(current)
    }
    return undefined
  }

  #mustEnd(current: OpenSearch<Config, Op>): boolean {
    const { roundsMax = Infinity } = this.#limits
    current.rounds++
    if (++this.#rounds > roundsMax) this.limit = 'rounds'
    else if (this.#rounds % roundsPerClockRead === 0) this.limit = this.#limitOf('exhaustive')
    return this.limit !== undefined
  }

  /** The caller's timeout is for all searches together. Without one, each kind has its own time. */
  #limitOf(kind: 'exhaustive' | 'random'): Exploration['limit'] {
    const { timeoutMs, stepsMax } = this.#limits
    const passedMs = this.poll() - this.#startedAt
    const isOwnTimeOver =
      kind === 'random'
        ? stepsMax === undefined && this.#randomMs >= defaultTimeoutMs
        : passedMs - this.#randomMs >= defaultTimeoutMs * (this.#set.areOwnSearches ? 3 : 1)
    if (timeoutMs === undefined ? isOwnTimeOver : passedMs >= timeoutMs) return 'time'
    return this.#isMemoryFull ? 'memory' : undefined
  }

  #sum(amountOf: (sampler: Sampler<Config, Op>) => number): number {
    return this.#samplers.reduce((sum, one) => sum + amountOf(one), 0)
  }
}
