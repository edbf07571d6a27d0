/** Coverage-guided fuzzing of a protocol: drawn scripts reach states, and those that reach rare ones are varied. */
import type { Choices } from '../generation/choices.ts'
import { combinedFaults } from '../generation/combined.ts'
import { interruptedOperations } from '../generation/interrupted.ts'
import { interleavedRounds } from '../generation/rounds.ts'
import { stepsOf } from '../generation/steps.ts'
import type { Generation, Script, Workload } from '../generation/workload.ts'
import { confirmed } from './confirmation.ts'
import { Corpus } from './corpus.ts'
import { Draft } from './draft.ts'
import { addPartitions, addScattered, drawnCluster } from './drawn-scripts.ts'
import type { Executor } from './executor.ts'
import type { Moment } from './features.ts'
import { largeMutations, smallMutations } from './mutations.ts'
import type { Strategy } from './search.ts'
import { Values } from './values.ts'

export function timedRuns(workload: Workload, numbers: readonly number[]): readonly Strategy[] {
  const fuzzer = new Fuzzer(workload, numbers)
  return [
    fuzzer.strategy(3, (choices) => fuzzer.drawn(choices)),
    fuzzer.strategy(2, (choices) => fuzzer.generated(choices)),
    fuzzer.strategy(6, (choices) => fuzzer.varied(choices, smallMutations)),
    fuzzer.strategy(3, (choices) => fuzzer.varied(choices, largeMutations)),
  ]
}

class Fuzzer {
  readonly #workload: Workload
  readonly #numbers: readonly number[]
  readonly #corpus = new Corpus()

  constructor(workload: Workload, numbers: readonly number[]) {
    this.#workload = workload
    this.#numbers = numbers
  }

  strategy(weight: number, scriptsOf: (choices: Choices) => Generation): Strategy {
    const turn = async (executor: Executor, choices: Choices) => {
      const scripts = scriptsOf(choices)
      for (let next = scripts.next(); next.done !== true; ) {
        const run = await executor.run({ scenario: this.#withValues(next.value) })
        const trial = await confirmed(executor, run)
        if (trial !== undefined) return { trial }
        this.#corpus.add(next.value, run)
        next = scripts.next(run)
      }
      return undefined
    }
    return { weight, turn }
  }

  *drawn(choices: Choices): Generation {
    const { services } = this.#workload
    const draft = this.#draft(choices, drawnCluster(this.#workload, choices))
    const fromMs = 20 + choices.below(choices.pick([100, 600]))
    // A service notices a silent node only after a while.
    for (const service of services.filter(() => choices.chance(0.7)))
      draft.disturb(service, choices.pick(draft.nodes), choices.below(fromMs), 1_500)
    if (draft.nodes.length > 2 && choices.chance(0.4))
      addPartitions(draft, fromMs, 2 + choices.below(5))
    else addScattered(draft, fromMs)
    yield draft.script
  }

  /** The stored scenarios and the random families of the earlier stage, with other seeds and values. */
  *generated(choices: Choices): Generation {
    const { stored, hasLosses, sizes } = this.#workload
    if (stored.length > 0) yield { ...choices.pick(stored), seed: choices.seed() }
    const hasPeers = hasLosses && !sizes.includes(1)
    const families = [
      combinedFaults,
      ...(hasPeers ? [interruptedOperations, interleavedRounds] : []),
    ]
    yield* choices.pick(families)(this.#workload, choices.below(2 ** 28))
  }

  /** Mutates a run at its rare moment, and then at later steps of each resulting run. */
  *varied(choices: Choices, first: typeof smallMutations): Generation {
    const example = this.#corpus.pick(choices)
    if (example === undefined) return yield* this.drawn(choices)
    const draft = this.#draft(choices, example.script)
    let moment: Moment = example
    for (let depth = 0; depth < 3; depth++) {
      if (!draft.nodes.includes(moment.node))
        moment = { ...moment, node: choices.pick(draft.nodes) }
      if (choices.chance(0.5)) choices.pick(smallMutations)(draft, moment)
      choices.pick(depth === 0 ? first : smallMutations)(draft, moment)
      const { atMs } = moment
      const kind = choices.pick(['write', 'message', 'reply', 'reply'])
      const later = stepsOf(yield draft.script).filter((one) => one.is === kind && one.atMs >= atMs)
      if (later.length === 0) return
      moment = choices.pick(choices.chance(0.3) ? later.slice(-3) : later)
    }
  }

  #draft(choices: Choices, script: Script): Draft {
    return new Draft(this.#workload, choices, this.#numbers, script)
  }

  /** The values depend on the seed and on the earlier operations, so adding an operation changes none. */
  #withValues(script: Script): Script {
    const { work, seed } = script
    const operations = this.#workload.redrawn(work.script, new Values(seed, this.#numbers))
    const healMs = Math.ceil(Math.max(script.healMs, ...operations.map(([, atMs]) => atMs + 1)))
    return { ...script, healMs, work: { ...work, script: operations } }
  }
}
