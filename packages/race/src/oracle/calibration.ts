import { isDeepStrictEqual } from 'node:util'
import type { RaceStep } from '../result.ts'
import type { Harness } from '../run/harness.ts'
import { isRenewal } from '../run/periodic.ts'
import { lineOf } from '../file/request-line.ts'
import { noResponse } from '../run/replies.ts'
import type { RunOptions } from '../run/run.ts'
import { statementsIn } from '../run/step-log.ts'
import type { Statement } from '../statement.ts'
import { type Contents, rowsOf, touchedTables } from '../stores/stores.ts'
import { expiriesOf } from './expiries.ts'
import { outcomeOf } from './observe.ts'
import { isMessageExpiry, meaningOf, type Outcome, textOf } from './outcome.ts'
import { SerialOracle } from './serial-oracle.ts'

interface SerialRun {
  readonly order: readonly number[]
  readonly outcome: Outcome
  readonly steps: readonly RaceStep[]
  readonly holds: boolean | undefined
}

/**
 * Runs every order of every subset of the requests, in passes. That gives the serial outcomes, and shows whether a
 * search would mean anything: the requests must succeed, and a reset must really reset the service.
 */
export class Calibration {
  readonly oracle: SerialOracle
  runs = 0
  /** A serial order in which a queue failed. That ends the calibration. */
  failingOrder: readonly number[] | undefined
  /** The service remembers earlier runs, and restarts would take too long. So no further run shows anything. */
  keepsState = false
  readonly #harness: Harness
  #first: readonly SerialRun[] = []
  readonly #triedExpiries = new Set<string>()

  constructor(harness: Harness) {
    this.#harness = harness
    this.oracle = new SerialOracle({
      ...harness.settings,
      ignore: (name) => harness.isLeftOut(name),
    })
  }

  get firstPass(): readonly SerialRun[] {
    return this.#first
  }

  /** Whether some serial order of all requests breaks the invariant. */
  get failsSerially(): boolean {
    const { requests } = this.#harness.settings
    return this.#first.some(
      ({ order, holds }) => order.length === requests.length && holds === false,
    )
  }

  /** Returns whether a search can follow. */
  async calibrate(): Promise<boolean> {
    const { profile } = this.#harness
    const { revision } = profile
    this.#first = (await this.#pass()) ?? []
    if (this.#first.length === 0) return false
    const second = (await this.#pass()) ?? []
    if (this.failingOrder !== undefined) return false
    this.#noteRegularity(second)
    // A watchdog that fired in only one pass would pass for state in the process.
    if (profile.revision === revision) await this.#findWatchdogs()
    if (profile.revision === revision) await this.#checkState(second)
    return profile.revision === revision && !this.keepsState && this.#checkRequests()
  }

  /** Runs another pass, which must end like the first. */
  async repeat(): Promise<void> {
    const { profile } = this.#harness
    const { revision } = profile
    const pass = (await this.#pass()) ?? []
    if (profile.revision === revision) await this.#checkState(pass)
  }

  /** Runs the orders again, and lets expire between two requests what has expired in these steps. What that allows needs no race. */
  async tryExpiry(steps: readonly RaceStep[]): Promise<void> {
    const kinds = {
      keys: steps.some(({ type }) => type === 'expire'),
      messages: steps.some(isMessageExpiry),
    }
    for (const { order } of this.#first) {
      const prefixes = order.map(
        (_, length) =>
          this.#first.find((run) => run.order.join() === order.slice(0, length).join())?.outcome,
      )
      for (const expiries of expiriesOf(order, prefixes, kinds)) {
        const name = JSON.stringify([order, expiries])
        if (this.#triedExpiries.has(name)) continue
        this.#triedExpiries.add(name)
        const run = await this.#run(order, { expiries })
        if (run !== undefined) this.oracle.addWithExpiry(order, run.outcome)
      }
    }
  }

  #noteRegularity(pass: readonly SerialRun[]): void {
    const { profile } = this.#harness
    for (const [index, run] of pass.entries()) {
      const first = this.#first[index] ?? run
      for (const shape of [...statementsOf(first).keys(), ...statementsOf(run).keys()]) {
        const isEqual = countOf(shape, first) === countOf(shape, run)
        profile[isEqual ? 'regular' : 'irregular'].add(shape)
      }
    }
  }

  /** If a pass differs from the first, only runs on fresh processes can still show a violation. */
  async #checkState(pass: readonly SerialRun[]): Promise<void> {
    const harness = this.#harness
    const areSwapped = this.#first.map(({ steps }, index) =>
      harness.profile.parallelPairs.learn(steps, pass[index]?.steps ?? steps),
    )
    // The timing of threads may have caused every other difference, and the oracle has taken those for noise.
    if (areSwapped.includes(true)) return harness.profile.revise()
    const changes = this.#first.flatMap(
      (first, index) => this.#compare(first, pass[index] ?? first) ?? [],
    )
    // A job carries data across a reset, and has its own doubt.
    if (changes[0] === undefined || harness.timerWrites.ofJobs.size > 0) return
    harness.doubt('process-state', changes[0])
    if (harness.isRestarting) return
    // Two passes, and as many runs again for the first schedules and their replays.
    if (await harness.beginRestarts(4 * pass.length)) harness.profile.revise()
    else this.keepsState = true
  }

  /** Short orders come first, because state in the process may show only after the longer ones. */
  async #pass(): Promise<readonly SerialRun[] | undefined> {
    const indexes = this.#harness.settings.requests.map((_, index) => index)
    const pass: SerialRun[] = []
    for (const order of ordersOf(indexes).toSorted((a, b) => a.length - b.length)) {
      const run = await this.#run(order)
      if (run === undefined) return undefined
      this.oracle.add(order, run.outcome)
      pass.push(run)
    }
    return pass
  }

  #run(order: readonly number[], options: RunOptions = {}): Promise<SerialRun | undefined> {
    const harness = this.#harness
    const { invariant } = harness.settings
    this.runs++
    return harness.run({ ...options, order }, async (run, hasEnded) => {
      const { steps } = run
      harness.checkTraffic()
      if (harness.isDistorted) return undefined
      if (run.queueFailure !== undefined) this.failingOrder ??= order
      if (!hasEnded) harness.doubt('stuck', run.unfinishedJobs[0] ?? this.#linesOf(order))
      if (!hasEnded || run.queueFailure !== undefined) return undefined
      const after = await harness.after(run)
      const bodies = after.map(({ body }) => body)
      const holds =
        invariant === undefined || (await harness.deployment.stores.holds(invariant, bodies))
      return { order, steps, holds, outcome: await outcomeOf(harness, run, after) }
    })
  }

  /** What shows that the service remembered something between two runs of an order. */
  #compare(a: SerialRun, b: SerialRun): string | undefined {
    const harness = this.#harness
    const { profile } = harness
    const [ours, theirs] = [statementsOf(a), statementsOf(b)]
    if (this.#summaryOf(a, b) !== this.#summaryOf(b, a)) return this.#linesOf(a.order)
    const strays = [...ours.values(), ...theirs.values()].filter(
      ({ shape }) => ours.has(shape) !== theirs.has(shape),
    )
    for (const stray of strays)
      if (isRenewal(stray)) profile.recordBackground(stray, 'watchdog')
      else if (profile.ofStartup.has(stray.shape)) profile.recordBackground(stray, 'poller')
    // A cache of data that never changes is harmless, and so is a table that is created on first use.
    return strays
      .filter(({ shape }) => profile.background.get(shape)?.stepPoints.size !== 0)
      .filter(({ text }) => !/^(create|alter) /i.test(text))
      .find(({ reads, writes }) =>
        [...reads, ...writes].some((name) => profile.isWritten(name) && !harness.isLeftOut(name)),
      )?.shape
  }

  #summaryOf({ outcome, holds }: SerialRun, other: SerialRun): string {
    const harness = this.#harness
    const counts = touchedTables(outcome.contents, other.outcome.contents)
      .filter((name) => !harness.isLeftOut(name))
      .map((name) => `${name} ${rowsOf(outcome.contents, name).length}`)
    const responses = [...outcome.responses.values()].map(
      (one) => `${one.status} ${meaningOf(one, harness.settings)}`,
    )
    return [holds, ...counts.sort(), ...responses].join()
  }

  /** Holds each kind of request in its middle and before its last statement, where it is likely to have its lock. */
  async #findWatchdogs(): Promise<void> {
    const alone = this.#first.filter(({ order }) => order.length === 1)
    const kinds = new Map(alone.map((run) => [[...statementsOf(run).keys()].join(), run]))
    for (const { order, steps } of kinds.values()) {
      const last = steps.findLastIndex(({ type }) => type === 'statement')
      await this.#run(order, { probes: [Math.ceil(last / 2), last] })
    }
  }

  /** Doubts each request that does nothing, and returns whether any is worth ordering. */
  #checkRequests(): boolean {
    const harness = this.#harness
    const { settings } = harness
    const changes = settings.requests.map((_, index) => this.#changesData(index))
    const works = settings.requests.map((request, index) => {
      const responses = this.#first.flatMap(({ outcome }) => outcome.responses.get(index) ?? [])
      const detail = `${lineOf(request)} → ${textOf(responses[0] ?? noResponse)}`
      const isOwn = ({ type, actor }: RaceStep): boolean => type === 'statement' && actor === index
      const mayOnlyRead =
        changes.includes(true) && (request.method === 'GET' || settings.refusal !== undefined)
      if (responses.every((one) => meaningOf(one, settings) !== 'success'))
        harness.doubt('never-succeeds', detail)
      else if (!this.#first.some(({ steps }) => steps.some(isOwn)))
        harness.doubt('no-statements', lineOf(request))
      else if (!changes[index] && !mayOnlyRead) harness.doubt('no-effect', detail)
      else return true
      return false
    })
    const failing = settings.after.flatMap((request, index) => {
      const responses = this.#first.flatMap(({ outcome }) => outcome.after[index] ?? [])
      const isFailing = responses.every((one) => meaningOf(one, settings) !== 'success')
      return isFailing ? [`${lineOf(request)} → ${textOf(responses[0] ?? noResponse)}`] : []
    })
    for (const detail of failing) harness.doubt('never-succeeds', detail)
    // An invariant that fails only because a request does would be a false alarm.
    return (
      failing.length === 0 && (this.failsSerially ? !works.includes(false) : works.includes(true))
    )
  }

  /** Whether a request changes a row or leaves other keys, at the end of some order. */
  #changesData(index: number): boolean {
    const { ofJobs } = this.#harness.timerWrites
    return this.#first.some(({ order, outcome }) => {
      if (order.at(-1) !== index) return false
      const own = statementsIn(outcome.steps).filter(({ actor }) => actor === index)
      if (own.some(({ statement }) => statement.writes.some((name) => ofJobs.has(name))))
        return true
      const before = this.#first.find((run) => run.order.join() === order.slice(0, -1).join())
      if (before === undefined) return false
      // Without an earlier request, even a random value is this one's doing.
      if (order.length === 1) return !areEqual(before.outcome.contents, outcome.contents)
      return !this.oracle.hasSameData(before.outcome, outcome)
    })
  }

  #linesOf(order: readonly number[]): string {
    return order
      .flatMap((index) => this.#harness.settings.requests[index] ?? [])
      .map(lineOf)
      .join(', ')
  }
}

function areEqual(a: Contents, b: Contents): boolean {
  const hasSameRows = (name: string): boolean => isDeepStrictEqual(rowsOf(a, name), rowsOf(b, name))
  return isDeepStrictEqual(a.keys, b.keys) && touchedTables(a, b).every(hasSameRows)
}

function ordersOf(items: readonly number[]): readonly (readonly number[])[] {
  const beginningWith = (first: number): readonly (readonly number[])[] =>
    ordersOf(items.filter((item) => item !== first)).map((rest) => [first, ...rest])
  return [[], ...items.flatMap(beginningWith)]
}

function countOf(shape: string, { steps }: SerialRun): number {
  return steps.filter((step) => step.type === 'statement' && step.statement.shape === shape).length
}

/** By shape. */
function statementsOf({ steps }: SerialRun): ReadonlyMap<string, Statement> {
  return new Map(
    steps.flatMap((step) =>
      step.type === 'statement' ? [[step.statement.shape, step.statement]] : [],
    ),
  )
}
