import type { ClientHttp2Session } from 'node:http2'
import {
  type Command,
  freePorts,
  type TemporaryDirectory,
  temporaryDirectory,
} from '@lockstep/servers'
import { etcdPrograms } from '../etcd-store.ts'
import { bytesField, type Fields, fieldsOf, grpcFrame, numberField } from '../grpc.ts'
import { call, callOnce, openConnection } from '../grpc-calls.ts'
import { memberNumbers, Members } from './members.ts'
import { eventually, sampleOf, type Session, type Subject, valueOf } from './subject.ts'

type Program = keyof typeof etcdPrograms

const timeoutMs = 30_000
const quotaBytes = 4 * 2 ** 30

/** `lockstep etcd` or the installed etcd, with 2 GB of binary values of 10 kB. */
export class EtcdSubject implements Subject {
  readonly name: string
  readonly members: Members
  readonly keys = 200_000
  readonly valueBytes = 10_000
  readonly outstanding = 32
  readonly #program: Program
  readonly #ports: readonly number[]
  /** The connection to the leader. */
  #connection: ClientHttp2Session | undefined

  static async start(program: Program): Promise<EtcdSubject> {
    const directory = await temporaryDirectory('lockstep-bench-size-')
    return new EtcdSubject(program, await freePorts(6), directory)
  }

  private constructor(program: Program, ports: readonly number[], directory: TemporaryDirectory) {
    this.name = program === 'etcd' ? 'etcd' : 'lockstep etcd'
    this.#program = program
    this.#ports = ports
    this.members = new Members(directory, (member, isJoining) =>
      Promise.resolve(this.#commandOf(member, isJoining)),
    )
  }

  async create(key: number): Promise<void> {
    await this.#call(
      'KV/Put',
      bytesField(1, nameOf(key)),
      bytesField(2, valueOf(key, this.valueBytes)),
    )
  }

  rewrite(key: number): Promise<void> {
    return this.create(key)
  }

  async compact(): Promise<void> {
    const header = fieldsOf((await this.#call('Maintenance/Status')).get(1) as Uint8Array)
    await this.#call('KV/Compact', numberField(1, header.get(3) as bigint))
  }

  async openSession(name: string): Promise<Session> {
    const lease = (await this.#call('Lease/LeaseGrant', numberField(1, 10))).get(2) as bigint
    await this.#call('KV/Put', bytesField(1, name), numberField(3, lease))
    // A renewal that fails shows as an expired lease.
    const renew = (): void =>
      void this.#call('Lease/LeaseKeepAlive', numberField(1, lease)).catch(() => undefined)
    const renewing = setInterval(renew, 3000).unref()
    return {
      isAlive: async () => (await this.#call('KV/Range', bytesField(1, name))).has(2),
      close: async () => {
        clearInterval(renewing)
        await this.#call('Lease/LeaseRevoke', numberField(1, lease))
      },
    }
  }

  async watchOnce(key: number): Promise<void> {
    const stream = this.#connected.request({
      ':method': 'POST',
      ':path': '/etcdserverpb.Watch/Watch',
      'content-type': 'application/grpc',
    })
    const responses = stream[Symbol.asyncIterator]()
    try {
      stream.write(grpcFrame(bytesField(1, bytesField(1, nameOf(key)))))
      await responses.next()
      await this.rewrite(key)
      if ((await responses.next()).done === true) throw new Error('a watch ended without its event')
    } finally {
      stream.destroy()
    }
  }

  async leadership(): Promise<{ leader: number; term: number }> {
    for (const member of memberNumbers) {
      const { id, leader, term } = await this.#statusOf(member)
      if (id !== leader) continue
      this.#connection?.close()
      this.#connection = openConnection(this.#clientUrl(member))
      return { leader: member, term }
    }
    throw new Error('no member leads')
  }

  /** etcd also needs the member removed and added again. */
  async replace(member: number): Promise<void> {
    const { id } = await this.#statusOf(member)
    await this.members.wipe(member)
    if (this.#program === 'etcd') {
      await this.#call('Cluster/MemberRemove', numberField(1, id))
      const add = (): Promise<Fields> =>
        this.#call('Cluster/MemberAdd', bytesField(1, this.#peerUrl(member)))
      await eventually(this.members, add)
    }
    await this.members.start(member, true)
  }

  async verify(member: number, keys: number): Promise<void> {
    const read = (...fields: Buffer[]): Promise<Fields> =>
      callOnce(this.#clientUrl(member), '/etcdserverpb.KV/Range', Buffer.concat(fields), timeoutMs)
    const all = await read(bytesField(1, 'key/'), bytesField(2, 'key0'), numberField(9, 1))
    if (Number(all.get(4) ?? 0) < keys) throw new Error(`member ${member} lacks keys`)
    for (const key of sampleOf(keys)) {
      const kv = fieldsOf((await read(bytesField(1, nameOf(key)))).get(2) as Uint8Array)
      const isRight = valueOf(key, this.valueBytes).equals(kv.get(5) as Uint8Array)
      if (!isRight) throw new Error(`member ${member} has a wrong value for key ${key}`)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#connection?.destroy()
    await this.members.remove()
  }

  get #connected(): ClientHttp2Session {
    if (this.#connection === undefined) throw new Error('the leader is not known yet')
    return this.#connection
  }

  async #call(method: string, ...fields: Buffer[]): Promise<Fields> {
    const path = `/etcdserverpb.${method}`
    return fieldsOf(await call(this.#connected, path, Buffer.concat(fields), timeoutMs))
  }

  async #statusOf(member: number): Promise<{ id: bigint; leader: unknown; term: number }> {
    const path = '/etcdserverpb.Maintenance/Status'
    const status = await callOnce(this.#clientUrl(member), path, Buffer.alloc(0), timeoutMs)
    const id = fieldsOf(status.get(1) as Uint8Array).get(2) as bigint
    return { id, leader: status.get(4), term: Number(status.get(6)) }
  }

  #peerUrl(member: number): string {
    return `http://127.0.0.1:${this.#ports[member]}`
  }

  #clientUrl(member: number): string {
    return `http://127.0.0.1:${this.#ports[3 + member]}`
  }

  #commandOf(member: number, isJoining: boolean): Command {
    const [peer, client] = [this.#peerUrl(member), this.#clientUrl(member)]
    const cluster = memberNumbers.map((one) => `e${one}=${this.#peerUrl(one)}`).join()
    const { file, arguments: first } = etcdPrograms[this.#program]
    const args = [
      first,
      [
        '--name',
        `e${member}`,
        '--data-dir',
        this.members.directoryOf(member),
        '--log-level',
        'error',
      ],
      ['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer],
      ['--listen-client-urls', client, '--advertise-client-urls', client],
      ['--initial-cluster', cluster, '--initial-cluster-state', isJoining ? 'existing' : 'new'],
      ['--quota-backend-bytes', String(quotaBytes)],
    ]
    return { file, arguments: args.flat() }
  }
}

function nameOf(key: number): string {
  return `key/${String(key).padStart(7, '0')}`
}
