import type {
  InterruptibleClock,
  Message,
  Milliseconds,
  NodeId,
  Port,
  Reply,
  SleepOptions,
} from '@lockstep/process'

/**
 * The port of a client that people can break. A paused client stands still, its clock may jump or
 * run at another rate, and after `end` it gets no more answers.
 */
export class BreakablePort implements Port {
  readonly id: NodeId
  readonly #port: InterruptibleClock & Port
  #isEnded = false
  #paused: { readonly over: Promise<void>; readonly resume: () => void } | undefined
  #rate = 1
  /** The clock's time when its rate was last set, by the port's clock and by its own. */
  #since: { readonly true: Milliseconds; readonly own: Milliseconds }
  #wallOffset = 0

  constructor(port: Port) {
    this.id = port.id
    this.#port = port
    this.#since = { true: port.elapsed(), own: port.elapsed() }
  }

  wall(): Milliseconds {
    const drift = this.elapsed() - this.#port.elapsed()
    return Math.floor(this.#port.wall() + drift + this.#wallOffset)
  }

  elapsed(): Milliseconds {
    return this.#since.own + (this.#port.elapsed() - this.#since.true) * this.#rate
  }

  random(label: string): number {
    return this.#port.random(label)
  }

  sleep(after: Milliseconds, options?: SleepOptions): Promise<void> {
    return this.#awaited(this.#port.sleep(after / this.#rate, options))
  }

  call(to: NodeId, request: Message, timeout: Milliseconds): Promise<Reply | undefined> {
    return this.#awaited(this.#port.call(to, request, timeout / this.#rate))
  }

  locate(node: NodeId, address: string): void {
    this.#port.locate?.(node, address)
  }

  /** Whether the client stands still. */
  get isPaused(): boolean {
    return this.#paused !== undefined
  }

  /** Holds back everything that the client waits for until `resume`. */
  pause(): void {
    if (this.#paused !== undefined) return
    let resume = (): void => {}
    const over = new Promise<void>((resolve) => {
      resume = resolve
    })
    this.#paused = { over, resume }
  }

  resume(): void {
    this.#paused?.resume()
    this.#paused = undefined
  }

  /** Moves the wall clock, and sets the rate of both clocks; 1 is true time. */
  setClock({ jump = 0, rate = this.#rate }: { jump?: Milliseconds; rate?: number }): void {
    this.#wallOffset += jump
    this.#since = { true: this.#port.elapsed(), own: this.elapsed() }
    this.#rate = rate
  }

  /** Abandons the client where it is. */
  end(): void {
    this.#isEnded = true
    this.resume()
  }

  async #awaited<Value>(value: Promise<Value>): Promise<Value> {
    const settled = await value
    while (this.#paused !== undefined) await this.#paused.over
    return this.#isEnded ? new Promise<never>(() => {}) : settled
  }
}
