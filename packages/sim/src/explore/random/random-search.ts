/**
 * Random runs reach states, and short exhaustive searches start from the rare ones.
 *
 * The runs come in batches. A batch draws its bounds and settings, and keeps its steps and rare states until it
 * ends, which bounds the memory. Most runs continue from a rare state with new odds, so they grow longer.
 */
import { Draws, type Stream } from '../../draws.ts'
import type { Bounds } from '../../lab/exploring.ts'
import type { Draw, Lab } from '../../lab/lab.ts'
import { confirmByReplay } from '../counterexample.ts'
import { EventCounts } from '../event-counts.ts'
import type { FailingRun } from '../round.ts'
import { ignoreEndless } from '../endless-round.ts'
import { Search } from '../search.ts'
import type { Choice, Space } from '../space.ts'
import { randomSpaces } from './random-spaces.ts'
import { RareStates } from './rare-states.ts'
import { oneOf, RunProfile } from './run-profile.ts'
import { pathTo, type RunState, RunTree } from './run-tree.ts'
import type { Discovery, Sampler } from './sampler.ts'
import { shrinkRun } from './shrink-run.ts'
import { warmUp } from './warm-up.ts'

interface RunBatch<Config, Op> {
  readonly space: Space<Config, Op>
  readonly tree: RunTree
  readonly root: RunState
  /** Where fresh runs begin. */
  readonly base: RunState
  readonly rare: RareStates
  /** How often each feature of a stimulus was drawn. */
  readonly tried: Map<number, number>
  /** The count of steps at which it ends. */
  readonly endsAt: number
}

const stepsPerBatch = 2_500
/** A batch lasts this much longer if it has reached what few others do. */
const extraStepsMax = 6_000
/** The length of a fresh run, and the lengths of those from a rare state, whose effect soon wears off. */
const freshRounds = 30
const continuedRounds = [6, 10, 24]
const freshRunShare = 0.35
/** The share of the steps that the short searches get, and the limits of each. */
const searchShare = 0.1
const searchStepsMax = 1_000
const searchDepthMax = 4
/** A step here is frozen, projected and cached, so it takes about as long as this many in the simulator. */
const workPerStep = 3

export class RandomSearch<Config, Op, Value> implements Sampler<Config, Op> {
  /** The steps of real code, and one for each round, which may take only cached steps. */
  steps = 0
  readonly marks: Set<string> = new Set()
  readonly #lab: Lab<Config, Op, Value>
  readonly #drawSpace: (draw: Draw) => Space<Config, Op>
  readonly #stream: Stream
  readonly #depthMax: number
  readonly #happened = new EventCounts()
  readonly #reached = new Map<string, number>()
  readonly #counts = { runs: 0, starts: 0, undecided: 0 }
  readonly #situationStarts = new Map<string, number>()
  #searchSteps = 0
  #batch: RunBatch<Config, Op> | undefined

  constructor(lab: Lab<Config, Op, Value>, choice: Choice<Config>, seed: number, depthMax = 100) {
    this.#lab = lab
    this.#drawSpace = randomSpaces(lab, choice)
    this.#stream = new Draws(seed).stream('random runs')
    this.#depthMax = depthMax
  }

  get work(): number {
    return this.steps * workPerStep
  }

  get summary(): Sampler<Config, Op>['summary'] {
    const happened = this.#happened.byKind
    const reached = Object.fromEntries([...this.#reached].filter(([name]) => happened[name] !== 0))
    return {
      name: 'random',
      ...this.#counts,
      steps: this.steps,
      reached,
      happened,
    }
  }

  async advance(): Promise<Discovery<Config, Op> | undefined> {
    const batch = this.#batch
    const isRare = batch?.rare.hasRareSituation === true
    if (batch === undefined || this.steps >= batch.endsAt + (isRare ? extraStepsMax : 0))
      return this.#beginBatch()
    const { space, tree, root, base, rare } = batch
    const { counts, marks } = tree.cache.context
    const [stepsBefore, realBefore] = [this.steps++, counts.steps]
    const isSearch = this.#searchSteps < searchShare * (this.steps - searchStepsMax)
    const isFresh = !isSearch && !isRare && this.#stream.chance(freshRunShare)
    const start = isFresh ? base : (rare.draw(this.#stream) ?? base)
    const roundsLeft = root.depth + this.#depthMax - start.depth
    let failing: FailingRun | undefined
    try {
      failing = await (isSearch
        ? this.#search(tree, start, roundsLeft)
        : this.#run(batch, start, roundsLeft))
    } catch (error) {
      ignoreEndless(error)
      this.#counts.undecided++
    }
    this.steps += counts.steps - realBefore
    if (isSearch) this.#searchSteps += this.steps - stepsBefore
    for (const mark of marks) this.marks.add(mark)
    for (const [name, level] of tree.rounds.levels.reached) this.#reach(name, level)
    return failing && this.#discovery(space, failing, batch)
  }

  async #beginBatch(): Promise<Discovery<Config, Op> | undefined> {
    const space = this.#drawSpace(() => this.#stream.next())
    const tree = new RunTree(space)
    const root = await tree.root()
    if ('violation' in root) return this.#discovery(space, root)
    const base = await warmUp(tree, root, this.#stream, this.#depthMax)
    this.steps += tree.cache.context.counts.steps
    if ('violation' in base) return this.#discovery(space, base, { tree, root })
    this.#reach('nodes', space.scenario.nodes)
    this.#batch = {
      space,
      tree,
      root,
      base,
      rare: new RareStates(tree.cache.context, this.#situationStarts),
      tried: new Map(),
      endsAt: this.steps + stepsPerBatch,
    }
    return undefined
  }

  async #run(
    { tree, base, rare, tried }: RunBatch<Config, Op>,
    start: RunState,
    roundsLeft: number,
  ): Promise<FailingRun | undefined> {
    this.#counts.runs++
    const profile = new RunProfile(this.#stream, tree.cache.context.servers, tried)
    let state = start
    for (
      let left = Math.min(
        start === base ? freshRounds : oneOf(this.#stream, continuedRounds),
        roundsLeft,
      );
      left > 0;
      left--
    ) {
      const first = profile.drawStimulus(tree.choicesAfter(state), state.ranks)
      if (first === undefined) break
      this.steps++
      const next = await tree.play(state, first, profile.drawFaults())
      if (next === undefined) continue
      this.#happened.add(tree.rounds)
      if ('violation' in next) return next
      state = next
      if (state.depth - start.depth < roundsLeft) rare.add(state)
    }
    for (const [at, name] of tree.rounds.boundNames.entries())
      this.#reach(name, state.used[at] as number)
    return undefined
  }

  /** Tries all short runs after a state that have a few drawn kinds of events, breadth first. */
  async #search(
    tree: RunTree,
    start: RunState,
    roundsLeft: number,
  ): Promise<FailingRun | undefined> {
    this.#counts.starts++
    const { counts, asyncSteps } = tree.cache.context
    const search = new Search(
      { bounds: this.#drawBounds(tree, start), start },
      tree.cache,
      this.#happened,
    )
    const endsAt = this.steps + counts.steps + searchStepsMax
    const isSpent = (): boolean => ++this.steps + counts.steps >= endsAt
    while (
      !search.isExhausted &&
      search.depth < Math.min(searchDepthMax, roundsLeft) &&
      !isSpent()
    ) {
      await asyncSteps.complete(() => search.advance(isSpent))
      const { finding } = search
      if (finding === undefined) continue
      return {
        violation: finding.violation,
        path: [...pathTo(start), ...(await search.pathTo(finding))],
      }
    }
    return undefined
  }

  #drawBounds(tree: RunTree, start: RunState): Bounds {
    const levels = tree.rounds.levels.reached
    const left = Object.entries(tree.boundsAfter(start))
    const kinds = left.filter(([name, room]) => room > 0 && name !== 'nodes' && !levels.has(name))
    const drawn = [
      'partitions',
      ...Array.from({ length: Math.min(4, kinds.length) }, () => oneOf(this.#stream, kinds)[0]),
    ]
    return Object.fromEntries(
      left.map(([name, room]) => [
        name,
        levels.has(name) ? room : Math.min(room, drawn.filter((one) => one === name).length),
      ]),
    )
  }

  #reach(name: string, amount: number): void {
    if (amount > (this.#reached.get(name) ?? 0)) this.#reached.set(name, amount)
  }

  #discovery(
    { scenario, bounds }: Space<Config, Op>,
    failing: FailingRun,
    batch?: Pick<RunBatch<Config, Op>, 'tree' | 'root'>,
  ): Discovery<Config, Op> {
    return {
      violation: failing.violation,
      bounds,
      config: scenario.config ?? {},
      confirm: async (onWork) => {
        const small = batch && (await shrinkRun(batch.tree, batch.root, failing, onWork))
        return confirmByReplay(this.#lab, scenario, small ?? failing)
      },
    }
  }
}
