import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import {
  type Command,
  freePorts,
  type TemporaryDirectory,
  temporaryDirectory,
} from '@lockstep/servers'
import { type Client, CreateMode, createClient, type Stat } from 'node-zookeeper-client'
import { memberNumbers, Members } from './members.ts'
import { sampleOf, type Session, type Subject, valueOf } from './subject.ts'

/** The programs that take a `zoo.cfg`. */
const programs: Readonly<Record<'zookeeper' | 'lockstep', Command>> = {
  zookeeper: {
    file: 'java',
    arguments: [
      ['-Xmx2g', '-cp', '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar'],
      ['-Dorg.slf4j.simpleLogger.defaultLogLevel=error', '-Dzookeeper.admin.enableServer=false'],
      ['org.apache.zookeeper.server.quorum.QuorumPeerMain'],
    ].flat(),
  },
  lockstep: {
    file: process.execPath,
    arguments: [
      '--conditions=@lockstep/source',
      fileURLToPath(import.meta.resolve('@lockstep/cli/src/main.ts')),
      'zookeeper',
    ],
  },
}

/** How many znodes share a parent. */
const siblings = 1000

/** `lockstep zookeeper` or the installed ZooKeeper, with a million znodes of 1 kB of text. */
export class ZooKeeperSubject implements Subject {
  readonly name: string
  readonly members: Members
  readonly keys = 1_000_000
  readonly valueBytes = 1000
  readonly outstanding = 128
  readonly #program: keyof typeof programs
  readonly #ports: readonly number[]
  readonly #clients = new Set<Client>()
  readonly #parents = new Map<number, Promise<void>>()
  #leader = 0
  #client: Promise<Client> | undefined

  static async start(program: keyof typeof programs): Promise<ZooKeeperSubject> {
    const directory = await temporaryDirectory('lockstep-bench-size-')
    return new ZooKeeperSubject(program, await freePorts(9), directory)
  }

  private constructor(
    program: keyof typeof programs,
    ports: readonly number[],
    directory: TemporaryDirectory,
  ) {
    this.name = program === 'zookeeper' ? 'ZooKeeper' : 'lockstep zookeeper'
    this.#program = program
    this.#ports = ports
    this.members = new Members(directory, (member) => this.#commandOf(member))
  }

  async create(key: number): Promise<void> {
    const client = await this.#connected
    const parent = Math.floor(key / siblings)
    const created = this.#parents.get(parent) ?? create(client, `/${parent}`, Buffer.alloc(0))
    this.#parents.set(parent, created)
    await created
    await create(client, pathOf(key), this.#dataOf(key))
  }

  async rewrite(key: number): Promise<void> {
    const client = await this.#connected
    await fromCallback((done) => client.setData(pathOf(key), this.#dataOf(key), -1, done))
  }

  compact(): Promise<void> {
    return Promise.resolve()
  }

  async openSession(name: string): Promise<Session> {
    const owner = await this.#connect(this.#leader)
    await create(owner, `/${name}`, Buffer.alloc(0), CreateMode.EPHEMERAL)
    return {
      isAlive: async () => (await statOf(await this.#connected, `/${name}`)) !== null,
      close: () => Promise.resolve(this.#close(owner)),
    }
  }

  async watchOnce(key: number): Promise<void> {
    const client = await this.#connected
    const watcher = new EventTarget()
    const fired = once(watcher, 'fired')
    const fire = (): void => void watcher.dispatchEvent(new Event('fired'))
    await fromCallback((done) => client.getData(pathOf(key), fire, done))
    await Promise.all([this.rewrite(key), fired])
  }

  async leadership(): Promise<{ leader: number; term: number }> {
    for (const member of memberNumbers) {
      const report = await this.#reportOf(member)
      if (!report.includes('Mode: leader')) continue
      this.#leader = member
      return { leader: member, term: Number(BigInt(/Zxid: (\w+)/.exec(report)?.[1] ?? 0) >> 32n) }
    }
    throw new Error('no member leads')
  }

  async replace(member: number): Promise<void> {
    await this.members.wipe(member)
    await this.members.start(member, true)
  }

  async verify(member: number, keys: number): Promise<void> {
    const [, count = 0] = /Node count: (\d+)/.exec(await this.#reportOf(member)) ?? []
    if (Number(count) < keys) throw new Error(`member ${member} lacks znodes`)
    const client = await this.#connect(member)
    try {
      for (const key of sampleOf(keys)) {
        const data = await fromCallback<Buffer>((done) => client.getData(pathOf(key), done))
        if (!this.#dataOf(key).equals(data))
          throw new Error(`member ${member} has wrong data in znode ${key}`)
      }
    } finally {
      this.#close(client)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const client of this.#clients) this.#close(client)
    await this.members.remove()
  }

  get #connected(): Promise<Client> {
    return (this.#client ??= this.#connect(this.#leader))
  }

  #connect(member: number): Promise<Client> {
    const client = createClient(`127.0.0.1:${this.#ports[member]}`, { sessionTimeout: 10_000 })
    this.#clients.add(client)
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new Error(`member ${member} did not open a session`)),
        30_000,
      )
      client.once('connected', () => {
        clearTimeout(timer)
        resolve(client)
      })
      client.connect()
    })
  }

  #close(client: Client): void {
    this.#clients.delete(client)
    client.close()
  }

  #dataOf(key: number): Buffer {
    return Buffer.from(valueOf(key, this.valueBytes / 2).toString('hex'))
  }

  #reportOf(member: number): Promise<string> {
    const socket = connect({
      host: '127.0.0.1',
      port: this.#ports[member] as number,
      timeout: 30_000,
    })
    socket.on('timeout', () => socket.destroy(new Error(`member ${member} does not answer`)))
    socket.write('srvr')
    return text(socket)
  }

  /** Writes a member's `zoo.cfg`, with the timeouts of ZooKeeper's sample, and returns its command. */
  async #commandOf(member: number): Promise<Command> {
    const dataDir = this.members.directoryOf(member)
    const [ports, file] = [this.#ports, join(dataDir, 'zoo.cfg')]
    const servers = memberNumbers.map(
      (one) =>
        `server.${one + 1}=127.0.0.1:${ports[3 + one]}:${ports[6 + one]};127.0.0.1:${ports[one]}`,
    )
    const settings = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'maxClientCnxns=0']
    await mkdir(dataDir, { recursive: true })
    await writeFile(join(dataDir, 'myid'), String(member + 1))
    await writeFile(file, [`dataDir=${dataDir}`, ...settings, ...servers].join('\n'))
    const program = programs[this.#program]
    return { file: program.file, arguments: [...program.arguments, file] }
  }
}

function pathOf(key: number): string {
  return `/${Math.floor(key / siblings)}/${key}`
}

function fromCallback<Value>(
  call: (done: (error: unknown, value: Value) => void) => void,
): Promise<Value> {
  return promisify(call)()
}

async function create(
  client: Client,
  path: string,
  data: Buffer,
  mode: number = CreateMode.PERSISTENT,
): Promise<void> {
  await fromCallback((done) => client.create(path, data, mode, done))
}

function statOf(client: Client, path: string): Promise<Stat | null> {
  return fromCallback((done) => client.exists(path, done))
}
