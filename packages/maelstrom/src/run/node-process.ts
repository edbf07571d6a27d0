import type { Context, NodeId, Process } from '@lockstep/process'
import { printable } from '../printable.ts'
import { ProgramError } from '../program-error.ts'
import { isInteger } from '../protocol/json.ts'
import {
  type Body,
  type Envelope,
  isClient,
  lineOf,
  withId,
  type Packet,
  readEnvelope,
  typeOf,
} from '../protocol/message.ts'
import { services } from '../services/services.ts'
import { compareWithSchema } from './reply-schema.ts'
import type { TestState } from './test-state.ts'

/** The timer on which a node sends what its program has printed. */
export const outputTimer = 'output'

/** The sender of `init`. It is no participant of the simulation. */
const setupClient = 'c0'
/** How many lines of all nodes' stderr the trace keeps. */
const tracedLogsMax = 300_000
/** How long Maelstrom waits for `init_ok`. */
const maelstromInitMs = 10_000

/** One incarnation of a node in the simulator. It turns deliveries into a program's input, and its output into sends. */
export class NodeProcess implements Process<Packet> {
  readonly #context: Context
  readonly #state: TestState
  readonly #write: (line: string) => void
  readonly #setup: readonly Body[]
  /** The number of setup requests that the program has acknowledged. */
  #acknowledged = 0
  /** Input buffered after a restart, until the setup completes. */
  #bufferedInput: string[] = []
  #printed: string[] = []
  #logged: string[] = []
  #lineCount = 0

  constructor(context: Context, state: TestState, write: (line: string) => void) {
    this.#context = context
    this.#state = state
    this.#write = write
    const { nodes, workload, settings } = state
    const init = { type: 'init', node_id: context.id, node_ids: nodes }
    this.#setup = workload.setup === undefined ? [init] : [init, workload.setup(nodes, settings)]
  }

  /** The type of the pending setup request. */
  get pendingSetup(): string | undefined {
    return this.#setup[this.#acknowledged]?.type
  }

  /** Whether `outputTimer` has work to do. */
  get hasOutput(): boolean {
    return this.#printed.length > 0 || this.#logged.length > 0
  }

  /** Buffers a line of the program's stdout. `uptimeMs` is the time since the program's start. */
  printed(line: string, uptimeMs = 0): void {
    if (this.#acknowledged === 0 && uptimeMs > maelstromInitMs)
      this.#state.departures.add(
        'slow-init',
        () => `${this.#context.id} took ${Math.ceil(uptimeMs / 1_000)} s to start`,
      )
    this.#printed.push(line)
  }

  /** Buffers a line of the program's stderr. */
  logged(line: string): void {
    const count = ++this.#state.logCount
    if (count < tracedLogsMax) this.#logged.push(printable(line, 300))
    if (count === tracedLogsMax)
      this.#logged.push('(The later lines of all nodes are not kept here.)')
  }

  start(): void {
    this.#continueSetup()
  }

  receive(from: NodeId, packet: Packet): void {
    const { id, incarnation } = this.#context
    const line =
      'line' in packet
        ? packet.line
        : lineOf(this.#state.nextId(), from, id, { ...packet.body, msg_id: packet.id })
    if (!('line' in packet)) this.#state.lastRequestIds.set(from, packet.id)
    // A program may need a service before it can reply to `init`.
    if (incarnation > 1 && this.pendingSetup !== undefined && !services.has(from))
      this.#bufferedInput.push(line)
    else this.#write(line)
  }

  timeout(): void {
    const [printed, logged] = [this.#printed, this.#logged]
    this.#printed = []
    this.#logged = []
    for (const line of logged) this.#context.mark('log', line)
    for (const line of printed) this.#route(line)
  }

  view(): unknown {
    return { role: 'node' }
  }

  #route(line: string): void {
    const state = this.#state
    this.#lineCount++
    if (line.trim() === '')
      return state.departures.add('envelope', () => `${this.#location()} is empty`)
    const envelope = readEnvelope(line)
    if (typeof envelope === 'string') return this.#refuse(line, envelope)
    const { src, dest, body, id = 0, ...others } = envelope
    if (!isInteger(id) || Object.keys(others).length > 0)
      state.departures.add('envelope', () => `${this.#location()} is ${printable(line)}`)
    if (!state.servers.has(src) && !isClient(src)) {
      return this.#refuse(line, unknownAddress('src', src, state))
    }
    if (dest === setupClient) return this.#onSetupReply(line, envelope)
    const packet = { type: typeOf(body), line: withId(state.nextId(), line, envelope) }
    const inReplyTo = body['in_reply_to']
    if (state.servers.has(dest)) {
      state.serverMessages++
      this.#context.send(dest, packet)
    } else if (!isClient(dest)) {
      this.#refuse(line, unknownAddress('dest', dest, state))
    } else if (typeof inReplyTo === 'number') {
      if (inReplyTo < 1 || inReplyTo > (state.lastRequestIds.get(dest) ?? 0)) {
        state.strayReply ??= `${this.#location()} has "in_reply_to": ${inReplyTo}, but ${dest} has sent no request with that msg_id: ${printable(line)}`
      }
      const reply: Packet = { ...packet, re: inReplyTo }
      this.#context.send(dest, reply)
    } else {
      state.strayReply ??= `${this.#location()} goes to a client, but has no number "in_reply_to": ${printable(line)}`
    }
  }

  #onSetupReply(line: string, { body }: Envelope): void {
    const { pendingSetup } = this
    const [inReplyTo, expected] = [body['in_reply_to'], this.#acknowledged + 1]
    // Libraries that acknowledge `init` by themselves make some programs answer it twice.
    if (
      pendingSetup === undefined ||
      (typeof inReplyTo === 'number' && inReplyTo >= 1 && inReplyTo < expected)
    )
      return
    if (inReplyTo === expected && body['type'] === `${pendingSetup}_ok`) {
      compareWithSchema(this.#state, this.#context.id, pendingSetup, line, body)
      this.#acknowledged++
      this.#continueSetup()
      return
    }
    const text = `${this.#location()} must answer ${pendingSetup} with "type": "${pendingSetup}_ok" and "in_reply_to": ${expected}, but it is ${printable(line)}`
    this.#state.programError ??= new ProgramError('wrong-reply', text)
  }

  #continueSetup(): void {
    const request = this.#setup[this.#acknowledged]
    if (request === undefined) {
      for (const line of this.#bufferedInput) this.#write(line)
      this.#bufferedInput = []
      return
    }
    const body = { ...request, msg_id: this.#acknowledged + 1 }
    this.#write(lineOf(this.#state.nextId(), setupClient, this.#context.id, body))
  }

  #refuse(line: string, problem: string): void {
    const text = `${this.#location()} ${problem}: ${printable(line)}`
    this.#state.programError ??= new ProgramError('bad-output', text)
  }

  #location(): string {
    return `Line ${this.#lineCount} of ${this.#context.id}'s stdout`
  }
}

function unknownAddress(field: string, name: string, { settings }: TestState): string {
  const problem = `has a "${field}" that is not a node, client or service`
  if (name !== 'n0') return problem
  return `${problem} (the nodes begin at n0 only with --node-count ${settings.nodeCount})`
}
