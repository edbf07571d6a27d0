import {
  type Context,
  type Message,
  type NodeId,
  type Process,
  ProcessPort,
} from '@lockstep/process'
import { type Command, holderOf, type PlainKey, replyMs, replyTo } from './commands.ts'

/** The server's displayed state. */
export interface PlainRedisView {
  readonly is: 'plain redis'
  readonly keys: readonly PlainKey[]
  /** The role that Sentinel has given it in place of its first one. */
  readonly newRole: 'master' | 'replica' | undefined
}

/** A Redis with its keys in memory, which a master replicates without waiting. */
export class PlainRedis implements Process {
  readonly leavesPromises = true
  readonly #context: Context
  readonly #port: ProcessPort
  /** The other server of the pair. */
  readonly #peer: NodeId | undefined
  readonly #beganAsMaster: boolean
  #isMaster: boolean
  /** A promoted server has no replica until the other one connects to it. */
  #hasReplica: boolean
  #keys = new Map<string, { readonly value: string; readonly untilMs: number }>()

  constructor(context: Context, isMaster: boolean, peer: NodeId | undefined) {
    this.#context = context
    this.#port = new ProcessPort(context)
    this.#peer = peer
    this.#beganAsMaster = isMaster
    this.#isMaster = isMaster
    this.#hasReplica = isMaster
  }

  start(): void {
    // It has no disk.
  }

  receive(from: NodeId, message: Message): void {
    if (this.#port.received(from, message)) return
    const command = message as Command
    const reply = (text: string): void => this.#context.send(from, replyTo(command, text))
    if (command.type === 'WaitForReplica')
      void this.#replicate().then((is) => reply(is ? '1' : '0'))
    else reply(this.#execute(command))
  }

  timeout(timer: string): void {
    this.#port.timedOut(timer)
  }

  view(): PlainRedisView {
    const role = this.#isMaster ? 'master' : 'replica'
    return {
      is: 'plain redis',
      keys: this.#liveKeys(),
      newRole: this.#isMaster === this.#beganAsMaster ? undefined : role,
    }
  }

  #execute(command: Command): string {
    if (command.type === 'Ping') return this.#isMaster ? 'master' : 'replica'
    if (command.type === 'ReplicaOf') {
      this.#isMaster = command.master === undefined
      this.#hasReplica = false
      if (command.master !== undefined) void this.#connect(command.master)
      this.#context.mark(this.#isMaster ? 'was promoted' : 'became a replica')
      return 'OK'
    }
    if (command.type === 'Psync') {
      this.#hasReplica = true
      void this.#replicate()
      return 'OK'
    }
    if (command.type === 'Replicate' && !this.#isMaster) {
      this.#keys = new Map()
      for (const key of command.keys) this.#store(key)
      return 'OK'
    }
    if (command.type === 'SetNxPx' && this.#isMaster) return this.#setNxPx(command)
    return command.type === 'Del' && this.#isMaster ? this.#del(command.key, command.value) : 'ERR'
  }

  async #connect(master: NodeId): Promise<void> {
    let reply: Message | undefined
    while (reply === undefined && !this.#isMaster)
      reply = await this.#port.call(master, { type: 'Psync' }, replyMs)
  }

  #setNxPx(wanted: PlainKey): string {
    if (this.#liveKeys().some(({ key }) => key === wanted.key)) return 'nil'
    this.#store(wanted)
    void this.#replicate()
    return 'OK'
  }

  #del(name: string, expected: string | undefined): string {
    const found = this.#liveKeys().find(({ key }) => key === name)
    if (found === undefined) return '0'
    const isKept = expected !== undefined && found.value !== expected
    this.#context.mark(isKept ? 'kept a key' : 'deleted a key', { holder: holderOf(found) })
    if (isKept) return '0'
    this.#keys.delete(name)
    void this.#replicate()
    return '1'
  }

  #store({ key, value, ttlMs }: PlainKey): void {
    this.#keys.set(key, { value, untilMs: this.#context.wall() + ttlMs })
  }

  #liveKeys(): readonly PlainKey[] {
    const now = this.#context.wall()
    return [...this.#keys].flatMap(([key, { value, untilMs }]) =>
      untilMs > now ? [{ key, value, ttlMs: untilMs - now }] : [],
    )
  }

  /** Resolves to whether the replica has confirmed the keys as they are now. */
  async #replicate(): Promise<boolean> {
    if (this.#peer === undefined || !this.#hasReplica) return false
    const copy: Command = { type: 'Replicate', keys: this.#liveKeys() }
    const reply = await this.#port.call(this.#peer, copy, replyMs / 2)
    return reply !== undefined && 'text' in reply && reply.text === 'OK'
  }
}
