import { setTimeout as sleep } from 'node:timers/promises'
import { type RunningServer, startZooKeepers, zooKeeperLeader } from '@lockstep/servers'
import { type Client, CreateMode, createClient, Exception } from 'node-zookeeper-client'
import type { Caller } from './load.ts'

/**
 * The pause between two attempts. By default the client waits up to a second, which should not count against
 * ZooKeeper.
 */
const probeMs = 5

/** Clients of `node-zookeeper-client`, for any servers that speak its protocol. */
export class ZooKeeperClients {
  readonly #addresses: readonly string[]
  readonly #clients: Client[] = []

  constructor(addresses: readonly string[]) {
    this.#addresses = addresses
  }

  /** Opens connections to the servers in turn, and callers that share them. */
  async open(connections: number, callers: number): Promise<readonly Caller[]> {
    const clients: Client[] = []
    for (let number = 0; number < connections; number++) {
      clients.push(await this.connect(this.#addresses[number % this.#addresses.length] as string))
    }
    return Array.from({ length: callers }, (_, number) =>
      callerOf(clients[number % connections] as Client),
    )
  }

  async connect(address: string): Promise<Client> {
    const client = createClient(address, { sessionTimeout: 40_000, spinDelay: probeMs })
    this.#clients.push(client)
    await new Promise<void>((resolve) => {
      client.once('connected', resolve)
      client.connect()
    })
    return client
  }

  close(): void {
    for (const client of this.#clients.splice(0)) client.close()
  }
}

/** Three members of the ZooKeeper that is installed, and callers that share connections to them. */
export class ZooKeeperStore {
  readonly #members: readonly RunningServer[]
  readonly #clients: ZooKeeperClients

  private constructor(members: readonly RunningServer[]) {
    this.#members = members
    this.#clients = new ZooKeeperClients(members.map(({ url }) => url))
  }

  /** The members have the timeouts of ZooKeeper's own example, and the JVM flags of its own start script. */
  static async start(): Promise<ZooKeeperStore> {
    const settings = { tickTime: '2000', initLimit: '10', syncLimit: '5', JVMFLAGS: '-Xmx1000m' }
    return new ZooKeeperStore(await startZooKeepers(3, { settings }))
  }

  open(connections: number, callers: number): Promise<readonly Caller[]> {
    return this.#clients.open(connections, callers)
  }

  /** Stops the leader by a signal. Resolves with the time until another member acknowledged a write. */
  async failOver(signal: 'SIGKILL' | 'SIGSTOP'): Promise<number> {
    const leader = await zooKeeperLeader(this.#members)
    if (leader === undefined) throw new Error('no ZooKeeper leads')
    const others = this.#members.filter((member) => member !== leader)
    const callers = await Promise.all(
      others.map(async ({ url }) => callerOf(await this.#clients.connect(url))),
    )
    const began = performance.now()
    process.kill(leader.pid, signal)
    const writing = callers.map(putWithRetry)
    await Promise.race(writing)
    const took = performance.now() - began
    if (signal === 'SIGSTOP') process.kill(leader.pid, 'SIGCONT')
    else await leader.restart()
    await Promise.all(writing)
    // The next trial begins with three members that agree on their leader.
    await putWithRetry(callerOf(await this.#clients.connect(leader.url)))
    this.#clients.close()
    return took
  }

  get pids(): readonly number[] {
    return this.#members.map(({ pid }) => pid)
  }

  async stop(): Promise<void> {
    this.#clients.close()
    await Promise.all(this.#members.map((member) => member.stop()))
  }
}

async function putWithRetry(caller: Caller): Promise<void> {
  for (;;) {
    try {
      return await caller.put('after', 'a failure')
    } catch {
      await sleep(probeMs)
    }
  }
}

function callerOf(client: Client): Caller {
  const set = (path: string, value: Buffer): Promise<boolean> =>
    new Promise((resolve, reject) => {
      client.setData(path, value, -1, (error) => {
        if (error === null || error === undefined) resolve(true)
        else if (codeOf(error) === Exception.NO_NODE) resolve(false)
        else reject(error)
      })
    })
  return {
    async put(key, value) {
      const path = `/${key}`
      const data = Buffer.from(value)
      if (await set(path, data)) return
      await new Promise<void>((resolve, reject) => {
        client.create(path, data, (error) => {
          const isThere = codeOf(error) === Exception.NODE_EXISTS
          if (error === null || error === undefined || isThere) resolve()
          else reject(error)
        })
      })
    },
    create: (key, value) =>
      new Promise((resolve, reject) => {
        client.create(`/${key}-`, Buffer.from(value), CreateMode.PERSISTENT_SEQUENTIAL, (error) => {
          if (error === null || error === undefined) resolve()
          else reject(error)
        })
      }),
    get: (key) =>
      new Promise((resolve, reject) => {
        client.getData(`/${key}`, (error) => {
          if (error === null || error === undefined) resolve()
          else reject(error)
        })
      }),
  }
}

function codeOf(error: Error | Exception | null | undefined): number | undefined {
  return error instanceof Exception ? error.getCode() : undefined
}
