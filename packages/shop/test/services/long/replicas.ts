import { EventEmitter, once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type ShopProcess, startShop } from '../shop-process.ts'

/** Two replicas of one service behind a load balancer. It emits each request's path, with the replica and the headers. */
export class Replicas extends EventEmitter {
  /** Every process that was started. */
  readonly history: ShopProcess[] = []
  readonly #flags: readonly string[]
  readonly #processes: ShopProcess[] = []
  /** The replicas that would pass a health check. */
  readonly #healthy = new Map<number, string>()
  #turn = 0
  readonly #balancer = createServer((incoming, outgoing) => {
    const [replica, url] = [...this.#healthy][this.#turn++ % this.#healthy.size] ?? []
    if (url === undefined) {
      outgoing.writeHead(503).end()
      return
    }
    const { method, headers } = incoming
    const forwarded = request(url + incoming.url, { method, headers, agent: false }, (response) =>
      response
        .on('error', () => outgoing.destroy())
        .pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers)),
    )
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()))
    this.emit(incoming.url ?? '', replica, headers)
  })

  constructor(flags: readonly string[]) {
    super()
    this.#flags = flags
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#balancer.address() as AddressInfo).port}`
  }

  /** Whether the latest process of each replica is still running. */
  async areRunning(): Promise<boolean> {
    const ends = this.#processes.map(({ ended }) => ended.then(() => false))
    return await Promise.race([
      ...ends,
      new Promise<boolean>((resolve) => setImmediate(resolve, true)),
    ])
  }

  async open(): Promise<void> {
    await once(this.#balancer.listen(0, '127.0.0.1'), 'listening')
    await Promise.all([this.start(0), this.start(1)])
  }

  async start(replica: number): Promise<void> {
    const started = startShop([...this.#flags, '--replica', String(replica + 1)])
    this.history.push(started)
    this.#processes[replica] = started
    this.#healthy.set(replica, await started.url)
  }

  async kill(replica: number): Promise<void> {
    this.#healthy.delete(replica)
    await this.#processes[replica]?.kill()
  }

  /** Returns the function that resumes the replica. */
  pause(replica: number): () => void {
    const url = this.#healthy.get(replica) ?? ''
    this.#healthy.delete(replica)
    this.#processes[replica]?.signal('SIGSTOP')
    return () => {
      this.#processes[replica]?.signal('SIGCONT')
      this.#healthy.set(replica, url)
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.history.map((one) => one.kill()))
    this.#balancer.close().closeAllConnections()
  }
}
