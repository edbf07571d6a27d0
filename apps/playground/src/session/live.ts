/**
 * A live cluster as a session. From the reports of OS processes it makes the same rows, summaries,
 * histories and verdicts as a simulation does.
 */
import {
  type Change,
  Cluster,
  ClusterClient,
  type Exchange,
  faultText,
  holderOf,
  LiveHistory,
  liveScenario,
  outcomeText,
  serversOf,
} from '@lockstep/cluster'
import type { HostEvent } from '@lockstep/host'
import { CommandQueue } from '@lockstep/patterns/behavioral/command-queue'
import {
  type Fault,
  type NodeId,
  type Refusal,
  type TraceEvent,
  type TraceKind,
  unreachable,
  type WordedFact,
} from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { encodeLink, type Lab, personId, type ResolvedScenario } from '@lockstep/sim'
import { gateways } from '../node/gateways.ts'
import { nodeProgram } from '../node/program.ts'
import { type LiveDirectory, makeLiveDirectory } from './live-directory.ts'
import { LiveGateway } from './live-gateway.ts'
import { LiveJudge } from './live-judge.ts'
import { keepBusy, loadId } from './live-load.ts'
import { LiveMembers, type LiveMembersOptions } from './live-members.ts'
import { LiveStage } from './live-stage.ts'
import { LiveTrace } from './live-trace.ts'
import type { MemberChange } from './protocol.ts'
import { RowsBuilder } from './rows.ts'
import { type LiveStart, parseLine, type Run, type RunRequest } from './run.ts'
import { speechOf, toldOf } from './speech.ts'
import { faultFact, translatedBy, wordingOf } from './wording.ts'

/** After this time every process has had time to report. */
const lateMs = 150
/** How much longer the trace waits for a process that reports its sendings late. */
const patienceMs = 3_000
const flushEveryMs = 50
/** The newest events are kept, in case the page asks for their messages. */
const eventsMax = 50_000

/** What a client of a live cluster must know. */
type Known = Pick<LiveMembersOptions, 'cluster' | 'name' | 'secret'>

/**
 * Starts a cluster of a lab in a temporary directory, with a client that keeps it busy. The nodes load a lab
 * that is not an area from `file`.
 */
export async function startLive(lab: Lab, start: LiveStart, file?: string): Promise<Run> {
  const { nodes, flaws = [] } = start
  // The times of a lesson are made for a simulated network and disk.
  const settings = { ...start.settings, ...lab.live?.config }
  const scenario = liveScenario(lab, { nodes, flaws, settings })
  const run = new LiveRun(lab, scenario, start, await makeLiveDirectory())
  try {
    await run.begin(file)
  } catch (error) {
    await run.end()
    throw error
  }
  return run
}

class LiveRun implements Run {
  readonly #lab: Lab
  readonly #scenario: ResolvedScenario
  readonly #start: LiveStart
  readonly #startedAt = microseconds()
  readonly #rows: RowsBuilder
  readonly #trace: LiveTrace
  readonly #history: LiveHistory
  readonly #judge: LiveJudge
  readonly #gateway: LiveGateway
  /** The nodes whose processes run, while the cluster starts. */
  readonly #ready: NodeId[] = []
  readonly #events = new Map<number, TraceEvent>()
  readonly #marks = new Map<string, number>()
  readonly #directory: LiveDirectory
  #cluster: Cluster | undefined
  #stage: LiveStage | undefined
  #you: ClusterClient | undefined
  #load: ClusterClient | undefined
  #members: LiveMembers | undefined
  #ticking: NodeJS.Timeout | undefined
  /** A person has one open operation at a time. Others wait. */
  readonly #operations = new CommandQueue()

  constructor(lab: Lab, scenario: ResolvedScenario, start: LiveStart, directory: LiveDirectory) {
    this.#directory = directory
    this.#lab = lab
    this.#scenario = scenario
    this.#start = start
    this.#rows = new RowsBuilder(lab.views, 0)
    this.#trace = new LiveTrace(this.#startedAt, (event) => this.#onRow(event))
    this.#history = new LiveHistory(
      () => microseconds() - this.#startedAt,
      (event) => {
        const { type: kind, at, client, id } = event
        const data = 'op' in event ? event.op : 'value' in event ? event.value : event.why
        this.#note({ at: at + this.#startedAt, kind, node: client, value: id, data })
      },
    )
    this.#judge = new LiveJudge(lab, this.#history, start.send)
    this.#gateway = new LiveGateway(this.#startedAt, start.send)
  }

  async begin(file: string | undefined): Promise<void> {
    const lab = this.#lab
    const { request, send, signal } = this.#start
    const { path: directory, secret } = this.#directory
    const servers = serversOf(lab, this.#scenario)
    const nodes = servers.map(({ id }) => id)
    const next = lab.live?.membership?.next(nodes)
    const name = `live-${process.pid}-${request}`
    send({
      type: 'opened',
      request,
      world: 'live',
      scenario: this.#scenario,
      link: encodeLink(this.#scenario),
      nodes,
      clients: [personId, loadId],
      epoch: lab.views.legend.epoch,
      speech: speechOf(lab, this.#scenario, [...nodes, personId]),
      ...(next === undefined ? {} : { next }),
      fromRow: 0,
    })
    const cluster = await Cluster.start({
      program: nodeProgram(file ?? lab.name),
      lab,
      cluster: name,
      nodes: this.#start.nodes,
      settings: { ...this.#scenario.config },
      flaws: this.#scenario.flaws,
      directory,
      secret,
      gatewayPort: gateways.has(lab.name) ? 0 : undefined,
      signal,
      onChange: (change) => this.#onChange(change),
    })
    this.#cluster = cluster
    send({ type: 'starting', ready: nodes })
    this.#stage = new LiveStage(cluster, lab, this.#startedAt)
    const known = { cluster, name, secret: secret.text }
    this.#you = this.#client(personId, known)
    this.#load = this.#client(loadId, known)
    const asked = servers.flatMap(({ is, id }) => (is === 'node' ? [id] : []))
    keepBusy(lab, this.#load, this.#history.recorder(loadId), asked)
    if (lab.live?.membership !== undefined) this.#members = this.#membersOf(known)
    this.#ticking = setInterval(() => this.#tick(), flushEveryMs)
  }

  async take(request: RunRequest): Promise<void> {
    switch (request.type) {
      case 'fault':
        return this.#done(request, await this.#fault(request.fault))
      case 'operate':
        return this.#done(request, await this.#operate(request.line))
      case 'members':
        return this.#done(request, await this.#changeMembers(request.change))
      case 'undo':
      case 'redo':
        throw refusal(`not-live.${request.type}`, `A live cluster cannot ${request.type} anything.`)
      case 'look':
        return this.#look(request)
      case 'tell':
        return this.#tell(request)
      case 'message':
        return this.#message(request)
      default:
        return unreachable(request)
    }
  }

  async end(): Promise<void> {
    clearInterval(this.#ticking)
    this.#stage?.end()
    await this.#members?.end()
    await this.#load?.close()
    await this.#you?.close()
    await this.#cluster?.stop()
    await this.#directory.remove()
  }

  #done({ request }: RunRequest, fact: WordedFact): void {
    this.#start.send({ type: 'done', request, ...wordingOf(fact.text, fact, this.#lab.words.zh) })
  }

  async #fault(fault: Fault): Promise<WordedFact> {
    const cluster = this.#running()
    const aimed = await this.#aimed(fault, cluster)
    const client = 'node' in aimed ? this.#clientNamed(aimed.node) : undefined
    if (client === undefined) await cluster.apply(aimed)
    else {
      client.apply(aimed)
      this.#note({ at: microseconds(), kind: kindOf(aimed), node: client.id })
    }
    if (aimed.do === 'heal') for (const one of [this.#you, this.#load]) one?.heal()
    return { ...faultFact(aimed), text: faultText(aimed) }
  }

  async #operate(line: string): Promise<WordedFact> {
    const lab = this.#lab
    const you = this.#you
    if (you === undefined) throw starting()
    const op = parseLine(lab, line, you.nodes)
    const record = this.#history.recorder(personId)
    const outcome = await this.#operations.run(() => you.operate(op, record))
    const text = outcomeText(lab.views, op, outcome)
    if (outcome.type === 'ok') return { say: 'operation.done', text }
    const why = outcome.fact ?? translatedBy(lab.words.zh, outcome.why) ?? outcome.why
    throw refusal(outcome.type === 'fail' ? 'not-done' : 'unknown.outcome', '{text}', { text, why })
  }

  async #changeMembers(change: MemberChange): Promise<WordedFact> {
    this.#running()
    const members = this.#members
    if (members !== undefined) return members.change(change)
    throw refusal('fixed', "The nodes of '{lab}' are fixed from its start.", {
      lab: this.#lab.name,
    })
  }

  async #look({ request }: RunRequest): Promise<void> {
    const nodes = await this.#stage?.views()
    const step = this.#trace.length
    this.#start.send({ type: 'views', request, step, nodes: nodes ?? [] })
  }

  #tell({ request, row }: RunRequest & { readonly type: 'tell' }): void {
    const event = this.#events.get(row)
    if (event === undefined)
      throw refusal('no-step.old', 'Row {row} is from too long ago.', { row })
    const message = event.kind === 'deliver' ? this.#events.get(event.cause)?.data : event.data
    const told = toldOf(this.#lab, [{ ...event, data: message }])
    this.#start.send({ type: 'told', request, row, ...told })
  }

  #message({ request, row }: RunRequest & { readonly type: 'message' }): void {
    const event = this.#events.get(row)
    const message = event?.kind === 'send' ? event.data : undefined
    if (message === undefined) {
      throw refusal('no-message.old', 'Row {row} carries no message, or one from too long ago.', {
        row,
      })
    }
    this.#start.send({ type: 'message', request, row, message })
  }

  #running(): Cluster {
    if (this.#cluster === undefined) throw starting()
    return this.#cluster
  }

  #client(id: NodeId, { cluster, name, secret }: Known): ClusterClient {
    return new ClusterClient({
      lab: this.#lab,
      scenario: this.#scenario,
      cluster: name,
      id,
      nodes: cluster.urls,
      secret,
      onExchange: (exchange) => this.#onExchange(id, exchange),
    })
  }

  #membersOf(known: Known): LiveMembers {
    return new LiveMembers({
      ...known,
      lab: this.#lab,
      now: microseconds,
      onExchange: (id, exchange) => this.#onExchange(id, exchange),
    })
  }

  #onExchange(id: NodeId, { kind, peer, name, number, reason, data }: Exchange): void {
    const said = kind === 'drop' ? { value: reason, data: number } : { value: number, data }
    this.#note({ at: microseconds(), kind, node: id, peer, name, ...said })
  }

  #clientNamed(id: NodeId): ClusterClient | undefined {
    if (id === personId) return this.#you
    return id === loadId ? this.#load : undefined
  }

  async #aimed(fault: Fault, cluster: Cluster): Promise<Fault> {
    if (!('node' in fault) || !fault.node.startsWith('@')) return fault
    const name = fault.node.slice(1)
    const node = await holderOf(cluster, this.#lab, name)
    if (node !== undefined) return { ...fault, node }
    const role = { say: `role.${name}`, text: translatedBy(this.#lab.words.zh, name) ?? name }
    throw refusal('no-holder', 'Nobody is {name} now.', { name, role })
  }

  #onChange(change: Change): void {
    const { id } = change
    const at = microseconds()
    const node = { at, node: id }
    if (change.type === 'up') {
      const { control } = change
      this.#trace.began(id)
      this.#note({ ...node, kind: 'start', value: control.incarnation })
      if (this.#cluster === undefined) {
        this.#ready.push(id)
        this.#start.send({ type: 'starting', ready: [...this.#ready] })
      }
      control.onEvents((events) => this.#onEvents(id, events))
      this.#tellClients()
    } else if (change.type === 'removed') {
      this.#tellClients()
    } else if (change.type === 'down') {
      this.#trace.ended(id)
      this.#note({ ...node, kind: 'crash', name: change.ended.isOrderly ? 'stopped' : '' })
    } else {
      this.#note({ ...node, kind: change.type === 'paused' ? 'pause' : 'resume' })
    }
  }

  /** Tells the clients which nodes there are, and where. */
  #tellClients(): void {
    const urls = this.#cluster?.urls
    if (urls === undefined) return
    this.#you?.setNodes(urls)
    this.#load?.setNodes(urls)
    this.#members?.changed()
  }

  /**
   * Gives a reply to a client the number of its request, because the client knows nothing else of
   * it.
   */
  #onEvents(id: NodeId, events: readonly HostEvent[]): void {
    this.#trace.add(
      id,
      events.map((event) => {
        const re = event.kind === 'send' ? replyTo(event.data) : undefined
        return re === undefined ? event : { ...event, value: re }
      }),
    )
    this.#stage?.changed(id)
  }

  #note(event: Partial<TraceEvent> & Pick<TraceEvent, 'at' | 'kind' | 'node'>): void {
    const source = `${event.node} here`
    const whole = { peer: undefined, name: '', value: 0, ...event, row: -1, cause: -1 }
    this.#trace.add(source, [whole])
  }

  #onRow(event: TraceEvent): void {
    this.#rows.add(event)
    if (event.kind === 'mark') {
      this.#marks.set(event.name, (this.#marks.get(event.name) ?? 0) + 1)
    }
    this.#events.set(event.row, event)
    const oldest = this.#events.keys().next()
    if (this.#events.size > eventsMax && !oldest.done) this.#events.delete(oldest.value)
  }

  #tick(): void {
    const { send } = this.#start
    const now = microseconds()
    const until = now - lateMs * 1000
    this.#trace.flush(until, now - patienceMs * 1000)
    if (this.#rows.length > 0) send({ type: 'rows', rows: this.#rows.take() })
    for (const nodes of this.#members?.take(until) ?? []) {
      const next = this.#lab.live?.membership?.next(nodes)
      const row = this.#trace.length
      send({ type: 'nodes', row, nodes, ...(next === undefined ? {} : { next }) })
    }
    const changes = this.#stage?.take(until, this.#trace.length) ?? []
    if (changes.length > 0) send({ type: 'summaries', fromRow: changes[0]?.row ?? 0, changes })
    this.#gateway.tick(this.#cluster?.gateway)
    this.#judge.tick(now - this.#startedAt, this.#trace.length, this.#marks)
  }
}

function starting(): Refusal {
  return refusal('not-ready', 'The cluster is starting. Try again in a moment.')
}

/** The trace's name for a fault of a client. */
function kindOf({ do: what }: Fault): TraceKind {
  if (what === 'pause' || what === 'resume') return what
  if (what === 'restart') return 'start'
  return what === 'clock' ? 'clock' : 'crash'
}

function replyTo(data: unknown): number | undefined {
  if (typeof data !== 'object' || data === null || !('re' in data)) return undefined
  return typeof data.re === 'number' ? data.re : undefined
}

/** The time of trace events: microseconds since 1970, by a clock that never jumps. */
function microseconds(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1000)
}
