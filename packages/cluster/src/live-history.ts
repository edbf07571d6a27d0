import type { History, HistoryEvent, NodeId, Recorder } from '@lockstep/process'

/**
 * The history of all clients of a live system, for a judge. `now` is the clock that they share, in
 * microseconds; by default that of this process. `onEvent` hears each event.
 */
export class LiveHistory<Op = unknown, Value = unknown> {
  readonly #events: HistoryEvent<Op, Value>[] = []
  readonly #now: () => number
  readonly #onEvent: (event: HistoryEvent<Op, Value>) => void
  /** The clients of `record` that have no open operation. */
  readonly #idle: Recorder<Op, Value>[] = []
  #callers = 0
  #lastId = 0

  constructor(
    now: () => number = () => performance.now() * 1000,
    onEvent: (event: HistoryEvent<Op, Value>) => void = () => {},
  ) {
    this.#now = now
    this.#onEvent = onEvent
  }

  get events(): History<Op, Value> {
    return this.#events
  }

  /**
   * Carries out one operation, notes it, and passes its value or its error on. Any number may be under way.
   *
   * After an error nobody knows whether the operation had an effect, unless `hadNoEffect` says so.
   */
  async record(
    op: Op,
    perform: () => Promise<Value>,
    hadNoEffect: (error: unknown) => boolean = () => false,
  ): Promise<Value> {
    const recorder = this.#idle.pop() ?? this.recorder(`caller${++this.#callers}`)
    const id = recorder.invoke(op)
    try {
      const value = await perform()
      recorder.ok(id, value)
      return value
    } catch (error) {
      recorder[hadNoEffect(error) ? 'fail' : 'info'](id, String(error))
      throw error
    } finally {
      this.#idle.push(recorder)
    }
  }

  /**
   * A recorder for one client. If nobody knows how an operation ended, it may still be under way,
   * so the client goes on under a new name.
   */
  recorder(name: NodeId): Recorder<Op, Value> {
    let client = name
    let lives = 1
    const note = (event: HistoryEvent<Op, Value>): void => {
      this.#events.push(event)
      this.#onEvent(event)
    }
    return {
      invoke: (op) => {
        const id = ++this.#lastId
        note({ type: 'invoke', at: this.#now(), client, id, op })
        return id
      },
      ok: (id, value) => note({ type: 'ok', at: this.#now(), client, id, value }),
      fail: (id, why) => note({ type: 'fail', at: this.#now(), client, id, why }),
      info: (id, why) => {
        note({ type: 'info', at: this.#now(), client, id, why })
        lives += 1
        client = `${name}.${lives}`
      },
    }
  }
}
