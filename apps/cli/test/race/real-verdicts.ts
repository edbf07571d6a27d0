/** What `lockstep race` finds on MySQL and Redis. Both a new search and the simulator must agree with it. */
import {
  type Design,
  designs,
  type Situation,
  situationsOf,
} from '../../src/race/designs/designs.ts'

const oversold = 'nothing oversold'
const twice = 'one order per buyer'
const lost = 'every answer true'
const undersold = 'nothing undersold'

const everywhere = {
  nothing: oversold,
  'double-click': oversold,
  payment: oversold,
  pause: oversold,
  crash: oversold,
  partition: oversold,
  redis: oversold,
}

/** A rule that each design breaks, by situation. In the other situations, all rules hold. */
const broken: Readonly<Record<string, Partial<Record<Situation, string>>>> = {
  'check-then-decrement': everywhere,
  synchronized: everywhere,
  'unlock-before-commit': everywhere,
  'redis-lock': { 'double-click': twice, pause: oversold, redis: oversold },
  'conditional-update': { 'double-click': twice },
  'for-update': { 'double-click': twice },
  version: { 'double-click': twice },
  'look-for-order': { 'double-click': twice },
  'unique-key': {},
  'counter-queue': {
    'double-click': undersold,
    payment: undersold,
    crash: undersold,
    partition: undersold,
  },
  'lua-broker': { payment: lost, crash: undersold, partition: undersold, redis: lost },
  'lua-stream': { payment: lost, redis: lost },
  'ack-first': { payment: lost, crash: lost, partition: lost, redis: lost },
  'unchecked-consumer': { payment: lost, crash: oversold, partition: oversold, redis: oversold },
  reconciled: {},
}

export interface Cell {
  /** Such as `redis-lock, pause`. */
  readonly name: string
  readonly design: Design
  readonly situation: Situation
  /** A rule that some schedule breaks, or undefined if all hold. */
  readonly broken: string | undefined
}

export const cells: readonly Cell[] = designs.flatMap((design) =>
  situationsOf(design).map((situation) => ({
    name: `${design.name}, ${situation}`,
    design,
    situation,
    broken: broken[design.name]?.[situation],
  })),
)

export function cellNamed(name: string): Cell {
  const cell = cells.find((one) => one.name === name)
  if (cell === undefined) throw new RangeError(`There is no cell '${name}'`)
  return cell
}
