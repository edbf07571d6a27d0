import { setTimeout as sleep } from 'node:timers/promises'
import type { Gateway, GatewayNode, TlsOptions } from '@lockstep/host'
import { joinHostPort } from '@lockstep/host/internal'
import { assert, type Milliseconds } from '@lockstep/process'
import { StoreNode } from '../../store/node.ts'
import { checkQuota } from './memory.ts'
import type { ServerState } from './server/call.ts'
import { Connections } from './server/connection.ts'
import { Listener } from './server/listener.ts'
import { LockQueues } from './service/lock-queues.ts'
import { Member } from './service/member.ts'
import { WatchScheduler } from './service/watch-scheduler.ts'
import { etcdError, notAMember } from './wire/status.ts'

const tickMs: Milliseconds = 100
/** How long the calls in flight may take when the gateway closes. */
const drainMs: Milliseconds = 1000
/** How long the index of the history is kept for watchers that resume. */
const indexMs: Milliseconds = 60_000
/** The allowance for request overhead beyond the entry size limit, as in etcd. */
const overheadBytes = 512 * 1024
/** Streams end after this many election timeouts without a leader, as in etcd. */
const leaderlessTimeouts = 3

/** A port for etcd's clients. */
export interface ClientPort {
  readonly host: string
  readonly port: number
  readonly tls?: TlsOptions | undefined
}

/** Serves etcd's clients from a node of the store. */
export class EtcdServer {
  readonly #state: ServerState
  readonly #gatewayNode: Omit<GatewayNode, 'listen'>
  readonly #listeners: Listener[] = []
  readonly #timers: readonly NodeJS.Timeout[]
  /** Counted in ticks, so that a process pause does not count as time without a leader. */
  #leaderlessTicks = 0
  #holdsWatches = true
  #closing: Promise<void> | undefined

  /** `progressNotifyMs` is the interval of progress notifications to idle watches that request them. */
  constructor(gatewayNode: Omit<GatewayNode, 'listen'>, progressNotifyMs: Milliseconds = 600_000) {
    const { process: node, warn } = gatewayNode
    assert(node instanceof StoreNode, "etcd's gateway runs beside a node of the store")
    const watchScheduler = new WatchScheduler(node.store)
    const messageBytesMax = node.config.entryBytesMax + overheadBytes
    const member = new Member(gatewayNode, node)
    const lockQueues = new LockQueues(member, warn)
    const connections = new Connections()
    this.#state = { member, watchScheduler, lockQueues, connections, messageBytesMax, warn }
    this.#gatewayNode = gatewayNode
    node.observe(() => watchScheduler.poll())
    this.#timers = [
      setInterval(() => this.#tick(), tickMs),
      setInterval(() => watchScheduler.notifyProgress(), progressNotifyMs),
      setInterval(() => watchScheduler.changedKeys.clear(), indexMs),
    ]
  }

  /** Opens a port, and returns its URL. Throws a `HostError` with code `port-taken`. */
  async listen({ host, port, tls }: ClientPort): Promise<string> {
    const listener = new Listener(this.#state, tls, this.#gatewayNode.show)
    const bound = await listener.listen({ host, port })
    this.#listeners.push(listener)
    return `${tls === undefined ? 'http' : 'https'}://${joinHostPort(host, bound)}`
  }

  /** Sets this member's advertised URLs for the member list. */
  advertise(clientUrls: readonly string[], peerUrl: string): void {
    this.#state.member.advertise(clientUrls, peerUrl)
  }

  /** Ends the streams and the waits for locks, lets the other calls finish for a moment, and closes all ports. */
  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    const { connections, member, lockQueues } = this.#state
    for (const timer of this.#timers) clearInterval(timer)
    member.node.observe(undefined)
    for (const call of connections.calls())
      if (call.method.isLongLived) call.end(etcdError('closed'))
    for (const listener of this.#listeners) listener.drain()
    const deadline = performance.now() + drainMs
    // The last responses need a turn to be flushed.
    for (let isIdle = false; !isIdle && performance.now() < deadline; await sleep(5)) {
      isIdle = connections.calls().length === 0 && lockQueues.isIdle
    }
    await member.close()
    for (const listener of this.#listeners) listener.destroy()
  }

  /** Ends the streams of a partitioned or removed member, whose watchers' caches would silently go stale. */
  #tick(): void {
    const { member, connections } = this.#state
    const { isStarting } = member
    member.tick()
    if (member.isNonMember)
      for (const call of connections.calls()) if (call.method.isLongLived) call.end(notAMember())
    if (isStarting) for (const call of connections.calls()) call.awaitFirstLeader()
    if (this.#holdsWatches && member.hasCaughtUp) {
      this.#holdsWatches = false
      for (const call of connections.calls()) call.resume()
    }
    this.#leaderlessTicks = member.hasLeader || isStarting ? 0 : this.#leaderlessTicks + 1
    const timeoutMs = leaderlessTimeouts * member.node.config.electionTimeoutMinMs
    if (this.#leaderlessTicks * tickMs < timeoutMs) return
    for (const call of connections.calls()) {
      if (call.method.isLongLived && call.requiresLeader) call.end(etcdError('not-leader'))
    }
  }
}

/**
 * Serves etcd's protocol from a node of the store, for `runNode` of `@lockstep/cluster`.
 *
 * After a start, reads and watches wait until the member has caught up; only Status and the probes answer at once.
 * From then on, a serializable read needs no leader. A member without a leader refuses calls with the
 * header `hasleader`, and ends such streams after three election timeouts; just after its start, they first wait
 * for one. A removed member refuses everything.
 *
 * Reads and writes that have to wait are served in turn by connection. Keep-alives wait behind no other write.
 * Transactions that write and look at more than 1,000 keys go one at a time. A watcher has no buffer, only a
 * position in the history.
 */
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
