import type { Message, Milliseconds, NodeId, TimedFault, TraceEvent } from '@lockstep/process'
import { type RaftMessage, replicatedStore, StoreClient, type StoreView } from '@lockstep/raft'
import { defineLab, type Execution, execute, type GlyphShape, type NodeState } from '@lockstep/sim'
import type { ShownMessage } from '../../../stage/messages.ts'
import { type Frame, members, type NodeFrame } from './frame.ts'
import { storyOf } from './story.ts'

/** No round lasts longer, which bounds its trace, its faults and the cost of a rerun. */
export const roundMsMax: Milliseconds = 24_000
/** A crashed node restarts after this time. */
export const downMs: Milliseconds = 900
/** Every message takes the same time, so its position follows from its departure. */
const delayMs: Milliseconds = 20
const thinkMs: Milliseconds = 120

const write = { type: 'request' } as const
type Write = typeof write

/** The library's store, with one client that increments a counter and never gives up. */
const lab = defineLab<object, Write, number>({
  name: 'counter',
  build: (context, nodes) => replicatedStore({ nodes })(context),
  client: async ({ port, operations, record }) => {
    if (operations.length === 0) return
    const timeouts = { timeoutMs: 2 * roundMsMax, attemptTimeoutMs: 120 }
    const store = new StoreClient(port, { nodes: members, ...timeouts })
    for (;;) {
      const id = record.invoke(write)
      record.ok(id, await store.increment('writes'))
      await port.sleep(thinkMs)
    }
  },
  judges: [],
  net: { delayMinMs: delayMs, delaySpreadMs: 0, tailShare: 0 },
  scenario: {
    nodes: members.length,
    work: { script: [[0, 0, write]], timeoutMs: 2 * roundMsMax },
    healMs: 2 * roundMsMax,
  },
})

/** One simulated run of a Raft cluster. A crash is added to its scenario, which then runs again up to now. */
export class Round {
  readonly #seed: number
  #crashes: readonly (TimedFault & { readonly node: NodeId })[] = []
  #execution: Execution<object, Write, number>
  #nowMs: Milliseconds = 0
  /** The number of trace rows that have been read. */
  #rows = 0
  #sends: readonly TraceEvent[] = []
  readonly #electedAtMs = new Map<NodeId, Milliseconds>()

  constructor(seed: number) {
    this.#seed = seed
    this.#execution = this.#execute()
  }

  get nowMs(): Milliseconds {
    return this.#nowMs
  }

  /** The time since the last crash, or since the start. */
  get calmMs(): Milliseconds {
    return this.#nowMs - (this.#crashes.at(-1)?.at ?? 0)
  }

  /** Does nothing to a node that is down. */
  crash(node: NodeId): void {
    if (this.#crashes.some((one) => one.node === node && this.#nowMs <= one.at + downMs)) return
    // Just after now, so that no event that was shown changes.
    const at = Math.floor(this.#nowMs) + 1
    this.#crashes = [...this.#crashes, { at, do: 'crash', node, for: downMs }]
    this.#nowMs = at
    this.#execution = this.#execute()
    this.#rows = 0
    this.#sends = []
  }

  async advance(forMs: Milliseconds): Promise<Frame> {
    this.#nowMs += forMs
    const execution = this.#execution
    await execution.advance({ untilMs: this.#nowMs })
    this.#readTrace()
    const nodes = new Map(execution.states().map((state) => [state.id, nodeFrameOf(state)]))
    const crash = this.#crashes.at(-1)
    const story = storyOf({
      nodes,
      lastCrash: crash && { node: crash.node, atMs: crash.at },
      electedAtMs: this.#electedAtMs,
      counts: execution.history.flatMap((event) =>
        event.type === 'ok' ? [{ value: event.value, atMs: event.at / 1000 - delayMs }] : [],
      ),
    })
    return { nodes, story, flights: this.#sends.flatMap((send) => this.#flightOf(send)) }
  }

  #execute(): Execution<object, Write, number> {
    const scenario = { ...lab.scenario, seed: this.#seed, faults: this.#crashes }
    return execute(lab, scenario, { keeping: { rows: 'all', hash: 'none' } })
  }

  #readTrace(): void {
    const { trace } = this.#execution
    const sends = [...this.#sends]
    for (const event of trace.events(this.#rows)) {
      const { kind, name, node = '', at } = event
      if (kind === 'send') sends.push(event)
      if (kind === 'mark' && name === 'became leader') this.#electedAtMs.set(node, at / 1000)
    }
    this.#rows = trace.length
    this.#sends = sends.filter(({ at }) => at / 1000 + delayMs > this.#nowMs)
  }

  /** The client's messages are not drawn. */
  #flightOf({ node: from = '', peer: to = '', at, data }: TraceEvent): readonly ShownMessage[] {
    if (!members.includes(from) || !members.includes(to)) return []
    const message = data as RaftMessage
    const glyph = { shape: shapeOf(message), epoch: 'term' in message ? message.term : 0 }
    return [{ from, to, glyph, share: (this.#nowMs - at / 1000) / delayMs }]
  }
}

function shapeOf(message: Message & { readonly entries?: readonly unknown[] }): GlyphShape {
  if (message.type.endsWith('Vote')) return 'triangle'
  return (message.entries?.length ?? 0) > 0 ? 'square' : 'dot'
}

function nodeFrameOf({ process }: NodeState): NodeFrame {
  if (process === undefined) return { role: 'down', term: 0 }
  const { role, term } = process.view() as StoreView
  return { role: role === 'pre-candidate' ? 'candidate' : role, term }
}
