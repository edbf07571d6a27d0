import type { ShownClient } from '@lockstep/host'

/** A request of an outside client. */
export interface OutsideRequest {
  /** When it arrived, in microseconds since 1970. */
  readonly at: number
  readonly text: string
  /** `null` while it has no answer. */
  readonly outcome: string | null
}

/** A connection to the gateway of a node. */
export interface OutsideClient {
  /** Where it comes from, as `host:port`. */
  readonly address: string
  readonly isConnected: boolean
  readonly sessions: readonly string[]
  readonly watches: readonly string[]
  /** How many requests it has sent. */
  readonly asked: number
  /** The latest of them, the newest one first. */
  readonly requests: readonly OutsideRequest[]
}

/** The clients of one gateway. The size of this does not depend on their number. */
export interface OutsideReport {
  /** How many connections are open. */
  readonly connected: number
  /** Those that were active last, the most recent one first. Some may have left. */
  readonly clients: readonly OutsideClient[]
}

const shownMax = { clients: 8, requests: 6, held: 6, characters: 120 } as const

type Holdings = ReturnType<Parameters<ShownClient['holds']>[0]>

interface Entry {
  readonly address: string
  readonly requests: { readonly at: number; readonly text: string; outcome: string | null }[]
  asked: number
  isConnected: boolean
  read: () => Holdings
}

const nothing = (): Holdings => ({ sessions: [], watches: [] })

/** Remembers the latest clients of a gateway. A command such as `etcdctl put` has left before anybody looks. */
export class OutsideClients {
  /** The one that was active longest ago is the first. */
  readonly #recent = new Set<Entry>()
  #connected = 0

  /** Takes a new connection. */
  readonly show = (address: string): ShownClient => {
    const entry: Entry = { address, requests: [], asked: 0, isConnected: true, read: nothing }
    this.#connected++
    this.#touch(entry)
    return {
      holds: (read) => {
        if (entry.isConnected) entry.read = read
      },
      asked: (text) => this.#asked(entry, text),
      left: () => {
        if (entry.isConnected) this.#connected--
        entry.isConnected = false
        entry.read = nothing
      },
    }
  }

  get report(): OutsideReport {
    const clients = Array.from(this.#recent, ({ read, requests, ...rest }) => {
      const { sessions, watches } = read()
      const copies = requests.map((request) => ({ ...request }))
      return { ...rest, sessions: firstOf(sessions), watches: firstOf(watches), requests: copies }
    })
    return { connected: this.#connected, clients: clients.toReversed() }
  }

  #asked(entry: Entry, text: string): (outcome: string) => void {
    const at = Math.floor((performance.timeOrigin + performance.now()) * 1000)
    const request: Entry['requests'][number] = { at, text: clipped(text), outcome: null }
    entry.asked++
    if (entry.requests.unshift(request) > shownMax.requests) entry.requests.pop()
    this.#touch(entry)
    return (outcome) => {
      request.outcome = clipped(outcome)
    }
  }

  /** A client that has left makes room before one that is only quiet. */
  #touch(entry: Entry): void {
    this.#recent.delete(entry)
    if (this.#recent.size >= shownMax.clients) {
      const all = [...this.#recent]
      this.#recent.delete(all.find((one) => !one.isConnected) ?? (all[0] as Entry))
    }
    this.#recent.add(entry)
  }
}

function firstOf(all: Iterable<string>): readonly string[] {
  const first: string[] = []
  for (const one of all) {
    if (first.length === shownMax.held) return [...first, '…']
    first.push(clipped(one))
  }
  return first
}

/** A client's text reaches terminals, so it loses its control characters. */
function clipped(text: string): string {
  const start = text.slice(0, shownMax.characters).replaceAll(/[\p{Cc}\p{Cs}]/gu, '\ufffd')
  return text.length > shownMax.characters ? `${start}…` : start
}
