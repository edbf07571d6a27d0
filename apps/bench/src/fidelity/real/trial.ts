import { setTimeout as sleep } from 'node:timers/promises'
import type { Milliseconds } from '@lockstep/process'
import { median } from '../../rounds.ts'
import {
  isFault,
  type LeaderFault,
  outageMsMax,
  phaseMs,
  type ResolvedCase,
  thinkMs,
} from '../case.ts'
import {
  at,
  type Deployment,
  holdsWithin,
  type PlacedServer,
  type Trial,
  until,
} from './deployment.ts'
import { deployEtcd } from './etcd.ts'
import { deployMysql } from './mysql.ts'
import { Network } from './network.ts'
import { deployRedis } from './redis.ts'
import { deployZooKeeper } from './zookeeper.ts'

/** How much to measure. */
export interface Effort {
  /** Trials of an outage, each on new servers. */
  readonly outages: number
  /** Periods in which a latency or a throughput is measured, one after the other on the same servers. */
  readonly periods: number
  readonly periodMs: Milliseconds
}

export interface RealResult {
  readonly version: string
  /** The case's figure in each trial or period. `null` is an outage that did not end within `outageMsMax`. */
  readonly values: readonly (number | null)[]
}

/** Each starts the servers and clients of one system. */
export const deployers: Readonly<
  Record<ResolvedCase['system'], (trial: Trial) => Promise<Deployment>>
> = {
  etcd: deployEtcd,
  zookeeper: deployZooKeeper,
  redis: deployRedis,
  mysql: deployMysql,
}
/** The load goes on for this long after an outage, because a second one may follow. */
const aftermathMs = 2_000

/** Plays a case on real servers. Rejects if they do not start, or answer nothing. */
export async function measureReal(one: ResolvedCase, effort: Effort): Promise<RealResult> {
  const { figure } = one
  if (!isFault(figure)) return underLoad(one, (load) => measurePeriods(one, load, effort))
  const results: RealResult[] = []
  while (results.length < effort.outages) {
    results.push(
      await underLoad(one, async (load, leader) => [await outageOf(one, figure, load, leader)]),
    )
  }
  return { ...at(results, 0), values: results.flatMap(({ values }) => values) }
}

async function underLoad(
  one: ResolvedCase,
  measure: (load: ClosedLoop, leader: PlacedServer) => Promise<RealResult['values']>,
): Promise<RealResult> {
  await using cleanup = new AsyncDisposableStack()
  const trial: Trial = { one, cleanup, network: cleanup.use(new Network(one)) }
  const { version, servers, clients } = await deployers[one.system](trial)
  using load = new ClosedLoop(clients)
  await until('every client to be answered', () => load.isWarm)
  return { version, values: await measure(load, at(servers, 0)) }
}

async function measurePeriods(
  { figure }: ResolvedCase,
  load: ClosedLoop,
  { periods, periodMs }: Effort,
): Promise<readonly number[]> {
  const values: number[] = []
  while (values.length < periods) {
    const fromMs = performance.now()
    await sleep(periodMs)
    const answers = load.answers.filter(({ endMs }) => endMs >= fromMs)
    if (answers.length === 0) throw new Error(`Nothing was answered for ${periodMs} ms.`)
    values.push(
      figure === 'throughput'
        ? (1000 * answers.length) / (performance.now() - fromMs)
        : median(answers.map(({ startMs, endMs }) => endMs - startMs)),
    )
  }
  return values
}

/** The longest gap between two acknowledged writes, of whichever clients. */
async function outageOf(
  one: ResolvedCase,
  fault: LeaderFault,
  load: ClosedLoop,
  { machine, server }: PlacedServer,
): Promise<Milliseconds | null> {
  await sleep(phaseMs * (0.5 + Math.random()))
  const [first, faultMs] = [load.answers.length - 1, performance.now()]
  if (fault === 'partition') machine.isIsolated = true
  else process.kill(server.pid, { kill: 'SIGKILL', freeze: 'SIGSTOP', shutdown: 'SIGTERM' }[fault])
  // A server that shuts down may still answer for a moment.
  const isOver = (): boolean => load.answers.some(({ startMs }) => startMs > faultMs + 1_000)
  if (!(await holdsWithin(outageMsMax(one), isOver))) return null
  await sleep(aftermathMs)
  const ends = load.answers.slice(first).map(({ endMs }) => endMs)
  return Math.max(...ends.slice(1).map((endMs, index) => endMs - at(ends, index)))
}

/** Clients that pause between their operations as the simulator's do. */
class ClosedLoop implements Disposable {
  readonly #answers: { readonly startMs: Milliseconds; readonly endMs: Milliseconds }[] = []
  #cold: number
  #isStopped = false
  #failure: { readonly error: unknown } | undefined

  constructor(clients: Deployment['clients']) {
    this.#cold = clients.length
    for (const operation of clients) {
      this.#run(operation).catch((error: unknown) => {
        this.#failure ??= { error }
      })
    }
  }

  /** The acknowledged operations in the order of their ends. Throws if a client has broken down. */
  get answers(): readonly { readonly startMs: Milliseconds; readonly endMs: Milliseconds }[] {
    if (this.#failure !== undefined) throw this.#failure.error
    return this.#answers
  }

  /** Whether each client has had a few answers. */
  get isWarm(): boolean {
    return this.answers.length > 0 && this.#cold === 0
  }

  [Symbol.dispose](): void {
    this.#isStopped = true
  }

  async #run(operation: Deployment['clients'][number]): Promise<void> {
    for (let answered = 0; !this.#isStopped; await sleep(thinkMs * (0.5 + Math.random()))) {
      const startMs = performance.now()
      if (!(await operation())) continue
      this.#answers.push({ startMs, endMs: performance.now() })
      if (++answered === 5) this.#cold--
    }
  }
}
