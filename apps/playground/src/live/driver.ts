import { serversOf } from '@lockstep/cluster'
import type { NodeId } from '@lockstep/process'
import type { LivePlan } from './plan.ts'
import type { LiveWorld } from './world.ts'

/** The client that puts a light background load on a live cluster, to have something to show and check. */
const loadId: NodeId = 'c1'

/** About an hour of work, at a pace that people can follow. */
const work = { clients: 1, operations: 8_000, thinkMs: 400, timeoutMs: 5_000 }

/** Does to a live cluster what its plan says. */
export class LiveDriver {
  readonly #world: LiveWorld
  readonly #plan: LivePlan
  #timer: NodeJS.Timeout | undefined
  #script: readonly (readonly [number, number, unknown])[] = []
  #next = 0
  #isRunning = false

  constructor(world: LiveWorld, plan: LivePlan) {
    this.#world = world
    this.#plan = plan
  }

  /** Starts the work, or goes on with it after `stop`. */
  start(): void {
    if (this.#isRunning) return
    this.#isRunning = true
    const { lab } = this.#world
    const { scenario } = this.#plan
    const nodes = serversOf(lab, scenario).flatMap(({ is, id }) => (is === 'node' ? [id] : []))
    if (this.#script.length === 0)
      this.#script = lab.generate(
        { ...lab.knobs, ...work },
        nodes,
        () => Math.random(),
        scenario.config,
      ).script
    this.#step()
  }

  /** Begins no further operation or fault. Operations in flight go on: see `LiveClients.idle`. */
  stop(): void {
    this.#isRunning = false
    clearTimeout(this.#timer)
  }

  #step(): void {
    const op = this.#script[this.#next++]?.[2]
    if (op === undefined) return
    void this.#world.clients.operate(loadId, op).then(() => {
      if (this.#isRunning) this.#timer = setTimeout(() => this.#step(), work.thinkMs)
    })
  }
}
