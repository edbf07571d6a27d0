import {
  type Build,
  type InterruptibleClock,
  type Message,
  type Process,
  setAlarm,
  type SleepOptions,
  systemClock,
} from '@lockstep/process'

/** A port to the real code of a single node `n1`, in memory. Its disk keeps nothing and syncs at once. */
export class SoloPort {
  readonly id = 'c1'
  isClosed = false
  /** Whether the node gets no requests. */
  isDown = false
  requests = 0
  readonly #clock: InterruptibleClock
  readonly #node: Process
  readonly #calls = new Map<unknown, (reply?: Message) => void>()
  readonly #timers = new Map<string, () => void>()
  #end = 0
  #synced = 0

  /** The client uses `clock`. The node's timers run on real time. */
  constructor(build: Build, clock: InterruptibleClock) {
    this.#clock = clock
    const send = (_to: string, reply: Message): void =>
      this.#calls.get(Reflect.get(reply, 're'))?.(reply)
    this.#node = build({
      id: 'n1',
      incarnation: 1,
      wall: () => systemClock.wall(),
      elapsed: () => Math.floor(systemClock.elapsed()),
      random: () => 0.5,
      send,
      sendOnceSynced: send,
      setTimer: (name, after) => {
        this.#timers.get(name)?.()
        const ring = () => this.#step(() => this.#node.timeout(name))
        this.#timers.set(name, setAlarm(systemClock, after, ring, { background: true }))
      },
      clearTimer: (name) => this.#timers.get(name)?.(),
      append: () => this.#end++,
      saveSnapshot() {},
      compact() {},
      mark() {},
    })
    this.#step(() => this.#node.start({ snapshot: undefined, first: 0, entries: [] }))
  }

  wall = (): number => this.#clock.wall()
  elapsed = (): number => this.#clock.elapsed()
  random = (): number => 0.5
  sleep = (after: number, options?: SleepOptions): Promise<void> =>
    this.#clock.sleep(after, options)

  call(_to: string, request: Message, timeout: number): Promise<Message | undefined> {
    const id = ++this.requests
    const numbered = { ...request, id }
    return new Promise((resolve) => {
      if (this.isClosed) return resolve(undefined)
      let clear = () => {}
      const settle = (reply?: Message): void => {
        this.#calls.delete(id)
        clear()
        resolve(reply)
      }
      this.#calls.set(id, settle)
      if (!this.isDown) this.#step(() => this.#node.receive(this.id, numbered))
      if (this.#calls.has(id)) clear = setAlarm(this.#clock, timeout, settle)
    })
  }

  /** Ends the open calls and the node. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.isClosed = true
    for (const settle of this.#calls.values()) settle()
    for (const clear of this.#timers.values()) clear()
  }

  #step(react: () => void): void {
    react()
    this.#node.flush?.()
    while (this.#synced < this.#end) {
      this.#synced = this.#end
      this.#node.synced?.(this.#end - 1)
      this.#node.flush?.()
    }
  }
}
