import { setAlarm, systemClock } from '@lockstep/process'

/** A port to the real code of a single node `n1`, in memory. Its disk keeps nothing and syncs at once. */
export class SoloPort {
  readonly id = 'c1'
  isClosed = false
  /** Whether the node gets no requests. */
  isDown = false
  requests = 0
  readonly #clock
  readonly #node
  readonly #calls = new Map()
  readonly #timers = new Map()
  #end = 0
  #synced = 0

  /** The client uses `clock`. The node's timers run on real time. */
  constructor(build, clock) {
    this.#clock = clock
    const send = (_to, reply) => this.#calls.get(reply.re)?.(reply)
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

  wall = () => this.#clock.wall()
  elapsed = () => this.#clock.elapsed()
  random = () => 0.5
  sleep = (after, options?) => this.#clock.sleep(after, options)

  call(_to, request, timeout) {
    const id = ++this.requests
    return new Promise((resolve) => {
      if (this.isClosed) return resolve(undefined)
      let clear = () => {}
      const settle = (reply?) => {
        this.#calls.delete(id)
        clear()
        resolve(reply)
      }
      this.#calls.set(id, settle)
      if (!this.isDown) this.#step(() => this.#node.receive(this.id, { ...request, id }))
      if (this.#calls.has(id)) clear = setAlarm(this.#clock, timeout, settle)
    })
  }

  /** Ends the open calls and the node. */
  async [Symbol.asyncDispose]() {
    this.isClosed = true
    for (const settle of this.#calls.values()) settle()
    for (const clear of this.#timers.values()) clear()
  }

  #step(react) {
    react()
    this.#node.flush()
    while (this.#synced < this.#end) {
      this.#synced = this.#end
      this.#node.synced(this.#end - 1)
      this.#node.flush()
    }
  }
}
