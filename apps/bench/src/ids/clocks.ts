/** Compares generators while the clock misbehaves, in five ways that are the same for all. */
import { Order, Uniqueness } from '@lockstep/check'
import {
  type InterruptibleClock,
  Snowflake,
  type SnowflakeOptions,
  Ulid,
  UuidV7,
} from '@lockstep/idgen'
import { monotonicFactory } from 'ulid'
import { v7 } from 'uuid'
import { peers } from './peers.ts'

/** A generator's result in each scenario: 'ok', or what went wrong. */
export interface ClockRow {
  readonly generator: string
  readonly overflow: string
  readonly 'back 5 ms': string
  readonly 'back 200 ms': string
  readonly 'back 10 s': string
  readonly storm: string
}

/** One way in which the clock misbehaves. */
interface ClockScenario {
  readonly name: Exclude<keyof ClockRow, 'generator'>
  /** Clock reads per millisecond. */
  readonly readsPerMs: number
  /** The number of ids taken before each rollback, and the rollback's size. `finalCount` more follow the last one. */
  readonly steps: readonly { readonly after: number; readonly backMs: number }[]
  readonly finalCount: number
}

/** One rollback, after generating ids for longer than the clock then goes back. */
function back(name: ClockScenario['name'], backMs: number): ClockScenario {
  return {
    name,
    readsPerMs: 20_000 / (1.2 * backMs),
    steps: [{ after: 20_000, backMs }],
    finalCount: 40_000,
  }
}

const scenarios: readonly ClockScenario[] = [
  { name: 'overflow', readsPerMs: 6000, steps: [], finalCount: 60_000 },
  back('back 5 ms', 5),
  back('back 200 ms', 200),
  back('back 10 s', 10_000),
  {
    name: 'storm',
    readsPerMs: 100,
    steps: Array.from({ length: 50 }, () => ({ after: 500, backMs: 3 })),
    finalCount: 5000,
  },
]

/** Later than now, because some generators keep one state per process, which has seen the real time. */
const startMs = Date.UTC(2030, 0)

/** A clock that advances when it is read or slept on. */
class ScenarioClock implements InterruptibleClock {
  #elapsedMs = 0
  #offsetMs: number
  readonly #readMs: number

  constructor(fromMs: number, readsPerMs: number) {
    this.#offsetMs = fromMs
    this.#readMs = 1 / readsPerMs
  }

  wall(): number {
    this.#elapsedMs += this.#readMs
    return Math.floor(this.#offsetMs + this.#elapsedMs)
  }

  elapsed(): number {
    return this.#elapsedMs
  }

  async sleep(ms: number): Promise<void> {
    this.#elapsedMs += Math.max(ms, this.#readMs)
  }

  back(ms: number): void {
    this.#offsetMs -= ms
  }
}

type Id = bigint | string

/** Creates a synchronous or asynchronous generator on a clock. */
type Factory = (clock: InterruptibleClock) => () => Id | Promise<Id>

function ours(options: Partial<SnowflakeOptions>, method: 'next' | 'nextSync'): Factory {
  return (clock) => {
    const ids = new Snowflake({ worker: 1, clock, ...options })
    return () => ids[method]()
  }
}

const reserveLayout = { timeBits: 39, turnBits: 2, epochMs: Date.UTC(2025, 0) }

const generators: readonly (readonly [name: string, make: Factory])[] = [
  ['Snowflake of ours, wait, next()', ours({}, 'next')],
  ['Snowflake of ours, wait, nextSync()', ours({}, 'nextSync')],
  ['Snowflake of ours, throw, nextSync()', ours({ clockBack: { policy: 'throw' } }, 'nextSync')],
  [
    'Snowflake of ours, borrow 1 s, nextSync()',
    ours({ clockBack: { policy: 'borrow' } }, 'nextSync'),
  ],
  ['Snowflake of ours, borrow 1 s, next()', ours({ clockBack: { policy: 'borrow' } }, 'next')],
  [
    'Snowflake of ours, reserve 4 turns, nextSync()',
    ours({ clockBack: { policy: 'reserve' }, layout: reserveLayout }, 'nextSync'),
  ],
  [
    'Snowflake of ours, reserve 4 turns, next()',
    ours({ clockBack: { policy: 'reserve' }, layout: reserveLayout }, 'next'),
  ],
  [
    'UuidV7 of ours',
    (clock) => {
      const ids = new UuidV7({ clock })
      return () => ids.nextSync()
    },
  ],
  [
    'Ulid of ours',
    (clock) => {
      const ids = new Ulid({ clock })
      return () => ids.nextSync()
    },
  ],
  ['uuid v7', () => () => v7()],
  ['ulid monotonicFactory', () => monotonicFactory()],
  ['nodejs-snowflake', peers['nodejs-snowflake']],
  ['@sapphire/snowflake', peers['@sapphire/snowflake']],
  ['snowyflake', peers.snowyflake],
  ['simple-flakeid (Yitter)', peers['simple-flakeid (Yitter)']],
  [
    'flake-idgen',
    () => {
      const next = peers['flake-idgen']()
      return () => next().readBigUInt64BE()
    },
  ],
  [
    '@akashrajpurohit/snowflake-id',
    () => {
      const next = peers['@akashrajpurohit/snowflake-id']()
      return () => BigInt(next())
    },
  ],
]

/** Runs every generator on every clock. */
export async function benchClocks(): Promise<readonly ClockRow[]> {
  const rows: ClockRow[] = []
  let fromMs = startMs
  for (const [generator, make] of generators) {
    const summary: [string, string][] = []
    for (const scenario of scenarios) {
      summary.push([scenario.name, await runScenario(scenario, make, fromMs)])
      fromMs += 3_600_000
    }
    rows.push({ generator, ...Object.fromEntries(summary) } as ClockRow)
  }
  return rows
}

/**
 * Takes ids from a generator on a misbehaving clock. The published generators read `Date`, so
 * `Date` shows that clock meanwhile.
 */
async function runScenario(
  scenario: ClockScenario,
  make: Factory,
  fromMs: number,
): Promise<string> {
  const clock = new ScenarioClock(fromMs, scenario.readsPerMs)
  const RealDate = globalThis.Date
  globalThis.Date = dateOf(clock)
  try {
    const checker = new IdChecker(make(clock))
    for (const { after, backMs } of scenario.steps) {
      await checker.take(after)
      clock.back(backMs)
    }
    await checker.take(scenario.finalCount)
    return checker.summary()
  } finally {
    globalThis.Date = RealDate
  }
}

/** A `Date` that shows the time of a clock as the present. */
function dateOf(clock: InterruptibleClock): DateConstructor {
  return new Proxy(Date, {
    construct: (target, given) =>
      Reflect.construct(target, given.length === 0 ? [clock.wall()] : given),
    get: (target, name) => (name === 'now' ? () => clock.wall() : Reflect.get(target, name)),
  })
}

/** Takes ids and checks them. */
class IdChecker {
  readonly #next: () => Id | Promise<Id>
  readonly #unique = new Uniqueness()
  readonly #order = new Order<Id>()
  #refused = 0

  constructor(next: () => Id | Promise<Id>) {
    this.#next = next
  }

  async take(count: number): Promise<void> {
    const ids: Id[] = []
    for (let calls = 0; calls < count; calls += 1) {
      try {
        const next = this.#next()
        ids.push(next instanceof Promise ? await next : next)
      } catch {
        this.#refused += 1
      }
    }
    this.#unique.add('it', ids as readonly bigint[] | readonly string[])
    this.#order.add('it', ids)
  }

  summary(): string {
    const wrong = [
      [this.#unique.duplicates(), 'twice'],
      [this.#order.inversions(), 'not in order'],
      [this.#refused, 'refused'],
    ] as const
    const problems = wrong.filter(([count]) => count > 0)
    return (
      problems.map(([count, what]) => `${count.toLocaleString('en')} ${what}`).join(', ') || 'ok'
    )
  }
}
