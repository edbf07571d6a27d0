import type { Bounds, NamedSearch } from '../../lab/exploring.ts'
import type { Draw, Lab } from '../../lab/lab.ts'
import { boundMax, type Choice, type Space, spaceOf, spacesOf } from '../space.ts'
import { widestOf } from '../step-caches.ts'

/** A batch leaves out each of these by chance. With few kinds of fault, a rare state is one that is hard to reach. */
const optionalFaults = ['cuts', 'overlaps', 'delays', 'duplicates', 'stalls', 'partialWrites']
const droppedShare = 0.55
const widening = 4
/** More of these may be more than the protocol tolerates. */
const fixedBounds = ['nodes', 'lostDisks']

/** Returns a function that draws the space of a batch of random runs. The caller's bounds and settings stay as they are. */
export function randomSpaces<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  choice: Choice<Config>,
): (draw: Draw) => Space<Config, Op> {
  const { flaws = [] } = choice
  const defaults = spacesOf(lab, { flaws })
  return (draw) => {
    const space = defaults[Math.floor(draw('search') * defaults.length)] as Space<Config, Op>
    const { exploring } = space
    const drawn = exploring.drawSpace?.(draw) ?? widened(space, defaults)
    const whole = spaceOf(lab, exploring, flaws, 'random', [drawn, choice])
    const dropped = optionalFaults.filter((name) => draw(name) < droppedShare)
    return {
      ...whole,
      bounds: { ...whole.bounds, ...Object.fromEntries(dropped.map((name) => [name, 0])) },
    }
  }
}

/** Only searches with equal settings lend their bounds, since other settings may tolerate other faults. */
function widened<Config, Op>(
  { scenario, setup = [] }: Space<Config, Op>,
  all: readonly Space<Config, Op>[],
): NamedSearch<Config> {
  const alike = all.filter((other) => JSON.stringify(other.scenario) === JSON.stringify(scenario))
  const widest = Object.entries(widestOf(alike.map((one) => one.bounds)))
  const bounds: Bounds = Object.fromEntries(
    widest.map(([name, bound]) => [
      name,
      fixedBounds.includes(name) || bound === Infinity
        ? bound
        : Math.min(boundMax, widening * bound),
    ]),
  )
  return { bounds, config: scenario.config ?? {}, setup }
}
