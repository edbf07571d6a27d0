import { Duplex } from 'node:stream'
import { vi } from 'vitest'
import { Session, type SessionHandler } from '../../src/node/http2/session.ts'
import { echo } from './echo.ts'
import { framesIn, opening, types, type WireFrame } from './wire.ts'

/** A socket in memory, with a client at its other end that a test plays. */
export class Peer {
  readonly socket: Duplex
  /** Is called after each write of the server. */
  onWrite = (): void => {}
  readonly #written: Buffer[] = []
  /** The writes that the client has not read, while it does not read. */
  #unread: (() => void)[] | undefined

  constructor() {
    this.socket = new Duplex({
      read: () => {},
      write: (chunk: Buffer, _, done) => {
        const take = (): void => {
          this.#written.push(Buffer.from(chunk))
          done()
          this.onWrite()
        }
        if (this.#unread === undefined) take()
        else this.#unread.push(take)
      },
    })
  }

  /** Resolves once the server has handled what it will, and has written its responses. */
  async send(...chunks: readonly Buffer[]): Promise<void> {
    for (const chunk of chunks) this.socket.push(chunk)
    await new Promise(setImmediate)
    await new Promise(setImmediate)
  }

  stopReading(): void {
    this.#unread = []
  }

  readAgain(): void {
    const unread = this.#unread ?? []
    this.#unread = undefined
    for (const take of unread) take()
  }

  get writes(): number {
    return this.#written.length
  }

  get bytes(): Buffer {
    return Buffer.concat(this.#written)
  }

  frames(type?: number): WireFrame[] {
    return framesIn(this.bytes).filter((one) => type === undefined || one.type === type)
  }

  /** The error code of the server's last GOAWAY. */
  get goAwayCode(): number | undefined {
    return this.frames(types.goAway).at(-1)?.payload.readUInt32BE(4)
  }

  /** The streams that the server has reset, with the error codes. */
  get resets(): [number, number][] {
    return this.frames(types.reset).map(({ id, payload }) => [id, payload.readUInt32BE()])
  }
}

/** Stops the clock and the timers, but not the turns of the event loop. */
export function freezeTime(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
}

/** A session whose client has sent its preface. By default it echoes. */
export async function connected(handler: Partial<SessionHandler> = {}, first: Buffer = opening) {
  const peer = new Peer()
  const failures: string[] = []
  const onFailure = (why: string): void => void failures.push(why)
  const session = new Session(peer.socket, { onRequest: echo, onFailure, ...handler })
  await peer.send(first)
  return { peer, session, failures }
}
