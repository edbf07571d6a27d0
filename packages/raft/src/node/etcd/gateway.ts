import { setTimeout as sleep } from 'node:timers/promises'
import type { Gateway, GatewayNode, TlsOptions } from '@lockstep/host'
import { assert, type Milliseconds } from '@lockstep/process'
import { StoreNode } from '../../store/node.ts'
import { checkQuota } from './memory.ts'
import type { Site } from './server/call.ts'
import { Listener } from './server/listener.ts'
import { Member } from './service/member.ts'
import { Watching } from './service/watching.ts'
import { etcdError, notAMember } from './wire/status.ts'

const tickMs: Milliseconds = 100
/** How long the calls in flight may take when the gateway closes. */
const drainMs: Milliseconds = 1000
/** How long the index of the history is kept for watchers that resume. */
const indexMs: Milliseconds = 60_000
/** The room for the framing of a request beyond the limit of an entry. etcd allows as much. */
const overheadBytes = 512 * 1024
/** Streams end after so many election timeouts without a leader, as in etcd. */
const leaderlessTimeouts = 3

/** A port for etcd's clients. */
export interface ClientPort {
  readonly host: string
  readonly port: number
  readonly tls?: TlsOptions | undefined
}

/** Serves etcd's clients from a node of the store. */
export class EtcdServer {
  readonly #site: Site
  readonly #beside: Omit<GatewayNode, 'listen'>
  readonly #listeners: Listener[] = []
  readonly #timers: readonly NodeJS.Timeout[]
  /** Ticks are counted, so that a pause of the process is no time without a leader. */
  #leaderlessTicks = 0
  #closing: Promise<void> | undefined

  /** `progressNotifyMs` is the time between two notifications to a quiet watch that asks for them. */
  constructor(beside: Omit<GatewayNode, 'listen'>, progressNotifyMs: Milliseconds = 600_000) {
    const { process: node, warn } = beside
    assert(node instanceof StoreNode, "etcd's gateway runs beside a node of the store")
    const watching = new Watching(node.store)
    const messageBytesMax = node.config.entryBytesMax + overheadBytes
    const member = new Member(beside, node)
    this.#site = { member, watching, calls: new Set(), messageBytesMax, warn }
    this.#beside = beside
    node.observe(() => watching.look())
    this.#timers = [
      setInterval(() => this.#tick(), tickMs),
      setInterval(() => watching.notifyProgress(), progressNotifyMs),
      setInterval(() => watching.changedKeys.clear(), indexMs),
    ]
  }

  /** Opens a port, and returns its URL. Throws a `HostError` with code `port-taken`. */
  async listen({ host, port, tls }: ClientPort): Promise<string> {
    const listener = new Listener(this.#site, tls, this.#beside.show)
    const bound = await listener.listen({ host, port })
    this.#listeners.push(listener)
    return `${tls === undefined ? 'http' : 'https'}://${host.includes(':') ? `[${host}]` : host}:${bound}`
  }

  /** Says where the list of members shows this one. */
  advertise(clientUrls: readonly string[], peerUrl: string): void {
    this.#site.member.advertise(clientUrls, peerUrl)
  }

  /** Ends the streams, lets the other calls finish for a moment, and closes all ports. */
  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    const { calls, member } = this.#site
    for (const timer of this.#timers) clearInterval(timer)
    member.node.observe(undefined)
    for (const call of calls) if (call.method.isStream) call.end(etcdError('closed'))
    for (const listener of this.#listeners) listener.drain()
    const deadline = performance.now() + drainMs
    // The last responses need a turn to leave.
    for (let isIdle = false; !isIdle && performance.now() < deadline; await sleep(5)) {
      isIdle = calls.size === 0
    }
    await member.close()
    for (const listener of this.#listeners) listener.cut()
  }

  /** A member that is cut off or removed would leave the caches of its watchers stale without a word. */
  #tick(): void {
    const { member, calls } = this.#site
    const { isStarting } = member
    member.tick()
    if (member.isOutside) for (const call of calls) if (call.method.isStream) call.end(notAMember())
    if (isStarting) for (const call of calls) call.awaitFirstLeader()
    this.#leaderlessTicks = member.hasLeader || isStarting ? 0 : this.#leaderlessTicks + 1
    const patienceMs = leaderlessTimeouts * member.node.config.electionTimeoutMinMs
    if (this.#leaderlessTicks * tickMs < patienceMs) return
    for (const call of calls) {
      if (call.method.isStream && call.requiresLeader) call.end(etcdError('not-leader'))
    }
  }
}

/** Serves etcd's protocol beside a node of the store, for `runNode` of `@lockstep/cluster`. */
export const etcdGateway: Gateway = {
  protocol: 'etcd',
  command: 'etcdctl --endpoints=ENDPOINTS put greeting hello',
  open: async (node) => {
    if (node.process instanceof StoreNode) checkQuota(node.process.config.quotaBytes)
    const server = new EtcdServer(node)
    try {
      const endpoint = await server.listen(node.listen)
      server.advertise([endpoint], node.host.url)
      return { endpoint, port: Number(endpoint.split(':').at(-1)), close: () => server.close() }
    } catch (error) {
      await server.close()
      throw error
    }
  },
}
