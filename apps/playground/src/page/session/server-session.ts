import type { FromSession, LocalizedMessage, ToSession } from '../../session/protocol.ts'
import { openRequests, runMessages, runRequests } from './kinds.ts'
import { servesOwnLab } from './own-lab.ts'
import { openSocket, tooLarge } from './socket.ts'
import type { Listener, Transport } from './transport.ts'
import { connectWorker } from './worker-port.ts'

const runsHere = { text: 'Simulations run in this page.', zh: '模拟将在本页面中运行。' }
const builtInOnly = {
  text: 'The built-in labs run in this page, but the lab that the server adds runs only there. Reload later.',
  zh: '内置的实验室可以在本页面中运行，但服务器添加的实验室只能在服务器上运行，请稍后刷新。',
}

/** Why the server has refused a WebSocket, in words; `undefined` if it does not answer at all. */
export async function whyRefused(hasSession: boolean): Promise<LocalizedMessage | undefined> {
  const query = new URLSearchParams({ origin: location.origin })
  const standing: unknown = await fetch(`./session?${query}`)
    .then((response) => response.json())
    .catch(() => undefined)
  const flag = `--allow-host ${location.hostname}`
  if (standing === 'full' && hasSession) return { text: 'The server is full.', zh: '服务器已满。' }
  if (standing === 'forbidden') {
    return {
      text: `The server does not accept pages from ${location.origin}. To allow them, start it with “${flag}”.`,
      zh: `服务器不接受来自 ${location.origin} 的页面。如需允许，请在启动时加上“${flag}”。`,
    }
  }
  if (standing !== 'open' && standing !== 'full') return undefined
  return {
    text: 'No WebSocket reaches the server. A proxy in front of it must pass them on.',
    zh: 'WebSocket 无法连接到服务器。它前面的代理必须转发 WebSocket。',
  }
}

/** A session of the server. What the server does not take runs in a worker of this page. */
export class ServerSession implements Transport {
  readonly #listener: Listener
  readonly #socket: Transport
  #worker: Transport | undefined
  #standing: 'connecting' | 'open' | 'refused' | 'closed' = 'connecting'
  /** The requests that opened the shown run and will open the next, and whether the worker has them. */
  #shown = { request: 0, isLocal: false }
  #wanted = this.#shown

  constructor(listener: Listener) {
    this.#listener = listener
    this.#socket = openSocket(
      { message: (message) => this.#receive(message, false), closed: () => void this.#onClosed() },
      { hasSession: true, route: (request, fits) => this.#route(request, fits) },
    )
  }

  send(message: ToSession): void {
    if (this.#standing === 'refused') this.#worker?.send(message)
    else this.#socket.send(message)
  }

  close(): void {
    this.#standing = 'closed'
    this.#socket.close()
    this.#worker?.close()
  }

  /** Returns whether the server gets the request. */
  #route(message: ToSession, fits: boolean): boolean {
    const { type, request } = message
    const isLocal = runRequests.has(type) ? this.#wanted.isLocal : !fits
    if (openRequests.has(type)) this.#wanted = { request, isLocal }
    if (type === 'stop-search' || type === 'stop-measure') this.#worker?.send(message)
    if (isLocal && this.#standing === 'open') this.#startWorker().send(message)
    else if (!fits) this.#listener.message(tooLarge(message))
    return fits && !isLocal
  }

  #startWorker(): Transport {
    this.#worker ??= connectWorker({
      message: (message) => {
        if (this.#standing === 'refused') this.#listener.message(message)
        else if (message.type !== 'welcome') this.#receive(message, true)
      },
      closed: () => this.#fail(),
    })
    return this.#worker
  }

  /** Passes on the run of one side only. The other side may still be sending the run before it. */
  #receive(message: FromSession, isLocal: boolean): void {
    if (this.#standing === 'connecting') this.#standing = 'open'
    const request = 'request' in message ? message.request : undefined
    if (message.type === 'refused' && request === this.#wanted.request) this.#wanted = this.#shown
    if (message.type === 'opened' || message.type === 'traced') {
      if (message.request > this.#shown.request) this.#shown = { request: message.request, isLocal }
    }
    if (!runMessages.has(message.type) || isLocal === this.#shown.isLocal)
      this.#listener.message(message)
    else if (request !== undefined)
      this.#listener.message({ type: 'refused', request, code: 'overtaken', text: '' })
  }

  async #onClosed(): Promise<void> {
    const why = this.#standing === 'connecting' ? await whyRefused(true) : undefined
    if (why === undefined || this.#standing === 'closed') return this.#fail()
    this.#standing = 'refused'
    const hasOwnLab = servesOwnLab()
    const { text, zh } = hasOwnLab ? builtInOnly : runsHere
    this.#listener.message({
      type: 'refused',
      request: 0,
      code: hasOwnLab ? 'built-in-only' : 'runs-here',
      text: `${why.text} ${text}`,
      zh: `${why.zh}${zh}`,
    })
    this.#startWorker()
  }

  #fail(): void {
    if (this.#standing === 'closed') return
    this.close()
    this.#listener.closed()
  }
}
