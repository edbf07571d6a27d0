import { once } from 'node:events'
import type { Socket } from 'node:net'
import {
  type DelayingProxy,
  type DelayingProxyOptions,
  type NetworkPath,
  startDelayingProxy,
} from '@lockstep/servers'
import { delayBetween, type ResolvedCase } from '../case.ts'

/** The machine of one server or client. */
export interface Machine {
  readonly site: string
  /** Whether nothing passes between it and the others. */
  isIsolated: boolean
}

export function machinesAt(sites: string): readonly Machine[] {
  return Array.from(sites, (site) => ({ site, isIsolated: false }))
}

/** The proxies between the machines of one trial. */
export class Network implements AsyncDisposable {
  readonly #case: ResolvedCase
  readonly #proxies: DelayingProxy[] = []

  constructor(one: ResolvedCase) {
    this.#case = one
  }

  /** The path to a machine. Until the sender is known, it has no delay. */
  path(sender: () => Machine | undefined, to: Machine): NetworkPath {
    const one = this.#case
    return {
      get delayMs() {
        const from = sender()
        return from === undefined ? 0 : delayBetween(one, from.site, to.site)
      },
      get isCut() {
        return to.isIsolated || sender()?.isIsolated === true
      },
    }
  }

  /** Starts a proxy, and returns its port. */
  async proxy(options: DelayingProxyOptions): Promise<number> {
    const proxy = await startDelayingProxy(options)
    this.#proxies.push(proxy)
    return proxy.port
  }

  /** Starts a proxy by which one machine reaches a port of another, and returns its port. */
  link(from: Machine, to: Machine, options: Omit<DelayingProxyOptions, 'pathOf'>): Promise<number> {
    return this.proxy({ ...options, pathOf: () => this.path(() => from, to) })
  }

  /** Starts proxies by which a client reaches these servers, and returns their ports, the nearest first. */
  nearestFirst(client: Machine, servers: readonly PlacedPort[]): Promise<readonly number[]> {
    const delayTo = ({ machine }: PlacedPort): number =>
      delayBetween(this.#case, client.site, machine.site)
    const sorted = servers.toSorted((a, b) => delayTo(a) - delayTo(b))
    return Promise.all(sorted.map(({ machine, port }) => this.link(client, machine, { to: port })))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#proxies.map((proxy) => proxy.close()))
  }
}

export interface PlacedPort {
  readonly machine: Machine
  readonly port: number
}

/** Takes the first bytes from a connection. The caller puts them back with `unshift`. */
export async function firstBytesOf(socket: Socket): Promise<Buffer> {
  await once(socket, 'readable')
  const head: Buffer | null = socket.read()
  if (head === null) throw new Error('The peer has closed its connection.')
  return head
}
