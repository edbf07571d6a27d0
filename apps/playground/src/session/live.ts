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
import { encodeLink, type Lab, labFor, personId, type ResolvedScenario } from '@lockstep/sim'
import { gateways } from '../node/gateways.ts'
import { nodeProgram } from '../node/program.ts'
import { type LiveDirectory, makeLiveDirectory } from './live-directory.ts'
import { LiveGateway } from './live-gateway.ts'
import { LiveChecker } from './live-checker.ts'
import { startWorkload, loadId } from './live-load.ts'
import { LiveMembers, type LiveMembersOptions } from './live-members.ts'
import { LiveInspector } from './live-inspector.ts'
import { LiveTrace } from './live-trace.ts'
import type { MemberChange } from './protocol.ts'
import { RowsBuilder } from './rows.ts'
import { type LiveStartOptions, parseLine, type Run, type RunRequest } from './run.ts'
import { systemOf, withNamedRules } from './system.ts'
import { vocabularyOf, describeStep } from './vocabulary.ts'
import { faultFact, translatedBy, localizedMessage } from './localized-message.ts'

/** The grace period for processes to report their events. */
const lateMs = 150
/** How long the trace waits for a send event that is reported late. */
const sendTimeoutMs = 3_000
const flushEveryMs = 50
/** The newest events are kept, in case the page asks for their messages. */
const eventsMax = 50_000

/** The connection details of a live cluster. */
type ClusterAccess = Pick<LiveMembersOptions, 'cluster' | 'name' | 'secret'>

/**
 * Starts a cluster of a lab in a temporary directory, with a client that keeps it busy. The nodes load a lab
 * that is not an area from `file`.
 */
export async function startLive(lab: Lab, start: LiveStartOptions, file?: string): Promise<Run> {
  const { nodes, flaws = [] } = start
  // A lesson's timing settings are tuned for a simulated network and disk.
  const settings = { ...start.settings, ...lab.live?.config }
  const scenario = liveScenario(lab, { nodes, flaws, settings })
  const shown = withNamedRules(labFor(lab, scenario))
  const run = new LiveRun(shown, scenario, start, await makeLiveDirectory())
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
  readonly #start: LiveStartOptions
  readonly #startedAt = microseconds()
  readonly #rows: RowsBuilder
  readonly #trace: LiveTrace
  readonly #history: LiveHistory
  readonly #checker: LiveChecker
  readonly #gateway: LiveGateway
  /** The nodes whose processes run, while the cluster starts. */
  readonly #ready: NodeId[] = []
  readonly #events = new Map<number, TraceEvent>()
  readonly #marks = new Map<string, number>()
  readonly #directory: LiveDirectory
  #cluster: Cluster | undefined
  #inspector: LiveInspector | undefined
  #userClient: ClusterClient | undefined
  #load: ClusterClient | undefined
  #members: LiveMembers | undefined
  #ticking: NodeJS.Timeout | undefined
  /** Serializes the user's operations. */
  readonly #operations = new CommandQueue()

  constructor(
    lab: Lab,
    scenario: ResolvedScenario,
    start: LiveStartOptions,
    directory: LiveDirectory,
  ) {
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
        this.#record({ at: at + this.#startedAt, kind, node: client, value: id, data })
      },
    )
    this.#checker = new LiveChecker(lab, this.#history, start.send)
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
      speech: vocabularyOf(lab, this.#scenario, [...nodes, personId]),
      ...systemOf(lab, this.#scenario),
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
    this.#inspector = new LiveInspector(cluster, lab, this.#startedAt)
    const access = { cluster, name, secret: secret.text }
    this.#userClient = this.#client(personId, access)
    this.#load = this.#client(loadId, access)
    const targets = servers.flatMap(({ is, id }) => (is === 'node' ? [id] : []))
    startWorkload(lab, this.#load, this.#history.recorder(loadId), targets, cluster.scenario.config)
    if (lab.live?.membership !== undefined) this.#members = this.#membersOf(access)
    this.#ticking = setInterval(() => this.#tick(), flushEveryMs)
  }

  async handle(request: RunRequest): Promise<void> {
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
      case 'edit':
      case 'form':
      case 'figures':
        throw refusal('not-live.edit', 'A live cluster has no scenario to edit. Simulate it first.')
      case 'look':
        return this.#sendViews(request)
      case 'tell':
        return this.#describeStep(request)
      case 'message':
        return this.#message(request)
      default:
        return unreachable(request)
    }
  }

  async end(): Promise<void> {
    clearInterval(this.#ticking)
    this.#inspector?.end()
    await this.#members?.end()
    await this.#load?.close()
    await this.#userClient?.close()
    await this.#cluster?.stop()
    await this.#directory.remove()
  }

  #done({ request }: RunRequest, fact: WordedFact): void {
    this.#start.send({
      type: 'done',
      request,
      ...localizedMessage(fact.text, fact, this.#lab.words.zh),
    })
  }

  async #fault(fault: Fault): Promise<WordedFact> {
    const cluster = this.#running()
    const resolved = await this.#resolveTarget(fault, cluster)
    const client = 'node' in resolved ? this.#clientNamed(resolved.node) : undefined
    if (client === undefined) await cluster.apply(resolved)
    else {
      client.apply(resolved)
      this.#record({ at: microseconds(), kind: kindOf(resolved), node: client.id })
    }
    if (resolved.do === 'heal') for (const one of [this.#userClient, this.#load]) one?.heal()
    return { ...faultFact(resolved), text: faultText(resolved) }
  }

  async #operate(line: string): Promise<WordedFact> {
    const lab = this.#lab
    const userClient = this.#userClient
    if (userClient === undefined) throw notReady()
    const op = parseLine(lab, line, userClient.nodes)
    const record = this.#history.recorder(personId)
    const outcome = await this.#operations.run(() => userClient.operate(op, record))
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

  async #sendViews({ request }: RunRequest): Promise<void> {
    const nodes = await this.#inspector?.views()
    const step = this.#trace.length
    this.#start.send({ type: 'views', request, step, nodes: nodes ?? [] })
  }

  #describeStep({ request, row }: RunRequest & { readonly type: 'tell' }): void {
    const event = this.#events.get(row)
    if (event === undefined)
      throw refusal('no-step.old', 'Row {row} is from too long ago.', { row })
    const message = event.kind === 'deliver' ? this.#events.get(event.cause)?.data : event.data
    const description = describeStep(this.#lab, [{ ...event, data: message }])
    this.#start.send({ type: 'told', request, row, ...description })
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
    if (this.#cluster === undefined) throw notReady()
    return this.#cluster
  }

  #client(id: NodeId, { cluster, name, secret }: ClusterAccess): ClusterClient {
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

  #membersOf(access: ClusterAccess): LiveMembers {
    return new LiveMembers({
      ...access,
      lab: this.#lab,
      now: microseconds,
      onExchange: (id, exchange) => this.#onExchange(id, exchange),
    })
  }

  #onExchange(id: NodeId, { kind, peer, name, number, reason, data }: Exchange): void {
    const fields = kind === 'drop' ? { value: reason, data: number } : { value: number, data }
    this.#record({ at: microseconds(), kind, node: id, peer, name, ...fields })
  }

  #clientNamed(id: NodeId): ClusterClient | undefined {
    if (id === personId) return this.#userClient
    return id === loadId ? this.#load : undefined
  }

  async #resolveTarget(fault: Fault, cluster: Cluster): Promise<Fault> {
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
      this.#record({ ...node, kind: 'start', value: control.incarnation })
      if (this.#cluster === undefined) {
        this.#ready.push(id)
        this.#start.send({ type: 'starting', ready: [...this.#ready] })
      }
      control.onEvents((events) => this.#onEvents(id, events))
      this.#updateClients()
    } else if (change.type === 'removed') {
      this.#updateClients()
    } else if (change.type === 'down') {
      this.#trace.ended(id)
      this.#record({ ...node, kind: 'crash', name: change.ended.isOrderly ? 'stopped' : '' })
    } else {
      this.#record({ ...node, kind: change.type === 'paused' ? 'pause' : 'resume' })
    }
  }

  /** Sends the current node addresses to the clients. */
  #updateClients(): void {
    const urls = this.#cluster?.urls
    if (urls === undefined) return
    this.#userClient?.setNodes(urls)
    this.#load?.setNodes(urls)
    this.#members?.changed()
  }

  /** Numbers each reply by its request id, the only id that the client knows. */
  #onEvents(id: NodeId, events: readonly HostEvent[]): void {
    this.#trace.add(
      id,
      events.map((event) => {
        const re = event.kind === 'send' ? replyTo(event.data) : undefined
        return re === undefined ? event : { ...event, value: re }
      }),
    )
    this.#inspector?.changed(id)
  }

  #record(event: Partial<TraceEvent> & Pick<TraceEvent, 'at' | 'kind' | 'node'>): void {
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
    this.#trace.flush(until, now - sendTimeoutMs * 1000)
    if (this.#rows.length > 0) send({ type: 'rows', rows: this.#rows.take() })
    for (const nodes of this.#members?.take(until) ?? []) {
      const next = this.#lab.live?.membership?.next(nodes)
      const row = this.#trace.length
      send({ type: 'nodes', row, nodes, ...(next === undefined ? {} : { next }) })
    }
    const changes = this.#inspector?.take(until, this.#trace.length) ?? []
    if (changes.length > 0) send({ type: 'summaries', fromRow: changes[0]?.row ?? 0, changes })
    this.#gateway.tick(this.#cluster?.gateway)
    this.#checker.tick(now - this.#startedAt, this.#trace.length, this.#marks)
  }
}

function notReady(): Refusal {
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

/** The time of trace events: microseconds since 1970, on a monotonic clock. */
function microseconds(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1000)
}
