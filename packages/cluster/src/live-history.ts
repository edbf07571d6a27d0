import type { Fact, History, HistoryEvent, NodeId, Recorder } from '@lockstep/process'

const reasonsMax = 10_000

/**
 * Records the history of all clients of a live system, for a checker (`Judge`). `now` is their shared clock,
 * in microseconds; by default that of this process. `onEvent` is called with each event.
 */
export class LiveHistory<Op = unknown, Value = unknown> {
  /**
   * The fact behind each `why`, as far as the clients gave one.
   *
   * @internal
   */
  readonly reasons: Map<string, Fact> = new Map()
  readonly #events: HistoryEvent<Op, Value>[] = []
  readonly #now: () => number
  readonly #onEvent: (event: HistoryEvent<Op, Value>) => void
  /** The clients of `record` that have no pending operation. */
  readonly #idle: Recorder<Op, Value>[] = []
  /** How many names each client has had. */
  readonly #names = new Map<NodeId, number>()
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
   * Runs and records one operation, and passes on its result or error. Calls may be concurrent.
   *
   * An error is recorded as indeterminate, unless `hadNoEffect` returns true.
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
   * A recorder for one client. An indeterminate operation may still be in flight, so after one the client
   * continues under a new name.
   */
  recorder(name: NodeId): Recorder<Op, Value> {
    if (!this.#names.has(name)) this.#names.set(name, 1)
    return this.#recorder(name, name)
  }

  /**
   * A recorder for another session of a client. What a checker demands of one session does not hold across two, so
   * each has its own name, as in the simulator: c1, c1.2.
   *
   * @internal
   */
  sessionRecorder(name: NodeId): Recorder<Op, Value> {
    return this.#recorder(name, this.#nextName(name))
  }

  #nextName(name: NodeId): NodeId {
    const count = (this.#names.get(name) ?? 0) + 1
    this.#names.set(name, count)
    return count === 1 ? name : `${name}.${count}`
  }

  #recorder(name: NodeId, first: NodeId): Recorder<Op, Value> {
    let client = first
    const note = (event: HistoryEvent<Op, Value>): void => {
      this.#events.push(event)
      this.#onEvent(event)
    }
    const fail = (type: 'fail' | 'info', id: number, why: string, fact: Fact | undefined): void => {
      if (fact !== undefined && this.reasons.size < reasonsMax) this.reasons.set(why, fact)
      note({ type, at: this.#now(), client, id, why })
    }
    return {
      invoke: (op) => {
        const id = ++this.#lastId
        note({ type: 'invoke', at: this.#now(), client, id, op })
        return id
      },
      ok: (id, value) => note({ type: 'ok', at: this.#now(), client, id, value }),
      fail: (id, why, fact) => fail('fail', id, why, fact),
      info: (id, why, fact) => {
        fail('info', id, why, fact)
        client = this.#nextName(name)
      },
    }
  }
}
