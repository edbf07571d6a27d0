/** What one connection may cost. A client that exceeds a rate or a size loses its connection (RFC 9113, §10.5). */
import { demand } from './frames.ts'

/** A client may send `burst` frames at once, and `perSecond` in the long run. */
interface Rate {
  readonly burst: number
  readonly perSecond: number
}

export const limits = {
  /** The open streams. Further ones are refused. */
  streams: 4096,
  /** How much a client may send on a stream whose reader is paused. */
  streamWindowBytes: 1_048_576,
  connectionWindowBytes: 4_194_304,
  /** The size of a header block, both as it is sent and as it is decoded. */
  headerBytes: 65_536,
  /** The frames of one header block. */
  headerFrames: 64,
  /** The time for the preface with its SETTINGS, and for one header block. */
  unfinishedMs: 10_000,
  /** Beyond this many bytes in the socket, DATA frames wait in their streams. */
  unsentDataBytes: 262_144,
  /** Beyond this many, the client's frames are not read, since each may need a response. */
  unsentBytes: 2_097_152,
  /** How long a client may take to read the last frames of its connection. */
  lingerMs: 1000,
  /** Streams that either side resets. Clients end every long-lived call like that, so this is generous. */
  resets: { burst: 100_000, perSecond: 10_000 },
  settings: { burst: 100, perSecond: 10 },
  /** Each DATA frame that is sent allows one more, because clients measure the bandwidth with pings. */
  pings: { burst: 1000, perSecond: 100 },
  /** Frames without effect: empty DATA, PRIORITY, GOAWAY, acknowledgements and unknown types. */
  emptyFrames: { burst: 10_000, perSecond: 1000 },
} as const

/** A token bucket for one kind of frame. */
export class RateLimit {
  readonly #rate: Rate
  readonly #excess: string
  #tokens: number
  #refilledAt = performance.now()

  constructor(rate: Rate, what: string) {
    this.#rate = rate
    this.#excess = `too many ${what}`
    this.#tokens = rate.burst
  }

  /** @throws {ConnectionError} if the client exceeds the rate. */
  take(): void {
    const now = performance.now()
    this.add(((now - this.#refilledAt) / 1000) * this.#rate.perSecond)
    this.#refilledAt = now
    demand(this.#tokens-- >= 1, 'enhanceYourCalm', this.#excess)
  }

  add(tokens: number): void {
    this.#tokens = Math.min(this.#rate.burst, this.#tokens + tokens)
  }
}
