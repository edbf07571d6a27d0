import { freePorts } from '@lockstep/process/internal/node'
import type { RaceResponse, RequestSettings, Settings } from '../file/settings.ts'
import { hasProc } from '../processes/process-tree.ts'
import { Program } from '../processes/program.ts'
import { isLoopback } from '../processes/socket-tables.ts'
import { type Peer, Sockets } from '../processes/sockets.ts'
import type { Connection } from '../proxy/connection.ts'
import { oneLine } from '../proxy/text.ts'
import type { RaceError, RaceErrorCode } from '../race-error.ts'
import type { GuardedReplica } from './bypass/bypass-guard.ts'
import type { Replica } from './deployment.ts'
import { type Launch, launchOf, type Wiring } from './environment.ts'
import { Evidence } from './evidence.ts'
import { HttpClient, type HttpResponse } from './http-client.ts'
import { type LinkContext, Links } from './links.ts'
import type { Exchange } from './observations.ts'
import { Session } from './session.ts'

/** What all replicas share. */
export interface ReplicaContext extends LinkContext {
  readonly settings: Settings
  /** Aborted with the search, with `failure`, or at a bypass. */
  readonly signal: AbortSignal
  /** The session of each of the file's requests, once its setup has run. */
  readonly sessions: Map<RequestSettings, Session>
}

/** How long a service that listens may take to connect. */
const connectMsMax = 10_000
const notSent: HttpResponse = { status: 0, headers: {}, body: '' }

/** A replica as an OS process. Its ports stay the same when it restarts. */
export class ServiceReplica implements Replica, GuardedReplica {
  readonly launch: Launch
  readonly ports: readonly number[]
  /** By their setup requests, the sessions that this process gave before the others started. */
  readonly earlySessions: Map<readonly RequestSettings[], Session> = new Map()
  readonly #context: ReplicaContext
  readonly #links: Links
  readonly #wiring: Wiring
  readonly #http: HttpClient
  #program: Program | undefined
  #sockets: Sockets | undefined

  private constructor(context: ReplicaContext, links: Links, wiring: Wiring) {
    this.launch = launchOf(context.settings, wiring)
    this.ports = [
      wiring.port,
      wiring.mysql.port,
      wiring.redis.port,
      wiring.rabbitmq?.port ?? [],
    ].flat()
    this.#context = context
    this.#links = links
    this.#wiring = wiring
    this.#http = new HttpClient(wiring.port)
    context.cleanup.defer(() => this.kill())
  }

  static async create(index: number, context: ReplicaContext): Promise<ServiceReplica> {
    const links = new Links(index, context)
    const [port = 0] = await freePorts(1)
    return new ServiceReplica(context, links, { index, port, ...(await links.open()) })
  }

  get pid(): number | undefined {
    return this.#program?.pid
  }

  get isRunning(): boolean {
    return this.#program !== undefined && this.#program.ending === undefined
  }

  get connections(): readonly Connection[] {
    return this.#links.connections
  }

  get output(): readonly string[] {
    return [...(this.#program?.output ?? [])]
  }

  get listener(): Replica['listener'] {
    return this.#links.listener
  }

  set listener(listener: Replica['listener']) {
    this.#links.listener = listener
  }

  get unobserved(): Replica['unobserved'] {
    return this.#links.unobserved
  }

  async start(): Promise<void> {
    const { settings, cleanup, signal } = this.#context
    await this.kill()
    signal.throwIfAborted()
    this.allowRoutingChanges()
    const { command, env } = this.launch
    const program = new Program(command, { cwd: settings.directory, env }, cleanup)
    this.#links.evidence = new Evidence()
    program.onLine = (line) => this.#links.evidence.onLine(line)
    this.#program = program
    this.#sockets = program.tree && new Sockets(program.tree)
    try {
      await this.#awaitHttp(program)
      if (!this.#context.isDirect) await this.#awaitConnection(program)
    } catch (error) {
      await this.kill()
      throw error
    }
  }

  /** Until the search sends its next request, it may declare, bind and delete in RabbitMQ. */
  allowRoutingChanges(): void {
    this.#context.servers.rabbitmq?.routing.allowChanges(this.#wiring.index)
  }

  async kill(): Promise<void> {
    const killed = this.#program?.kill()
    // First, so that no held statement goes on while the process dies, and again for what it opened meanwhile.
    for (const connection of this.connections) connection.cut()
    await killed
    for (const connection of this.connections) connection.cut()
    this.#context.queues.redis?.onExit(this.#wiring.index)
    this.#http.closeConnections()
    this.#links.reached.clear()
    this.earlySessions.clear()
  }

  async send(request: RequestSettings, signal: AbortSignal): Promise<RaceResponse> {
    this.#context.servers.rabbitmq?.routing.forbidChanges()
    const session = this.#context.sessions.get(request) ?? new Session()
    const { status, body, headers } = await this.exchange(request, session, signal)
    const isRedirect = status >= 300 && status < 400
    const location =
      isRedirect &&
      headers.location?.replace(/^https?:\/\/(127\.0\.0\.1|\[::1\]|localhost):\d+/, '')
    return { status, body, ...(location && { location }) }
  }

  /** Every request of any sort leaves through here, so that none is sent after a bypass. */
  async exchange(
    request: RequestSettings,
    session: Session,
    signal: AbortSignal,
  ): Promise<HttpResponse & Exchange> {
    const { observations } = this.#context
    const resolved = session.resolve(request)
    const evidence = new Evidence()
    this.#links.evidence = evidence
    const response = await observations.guard.permit(request, () =>
      this.#http.send(resolved, signal),
    )
    const exchange = { ...(response ?? notSent), evidence }
    observations.onExchange(request, exchange)
    return exchange
  }

  isComputing(): boolean | undefined {
    return hasProc ? this.isRunning && this.#program?.tree?.isComputing() : undefined
  }

  newPeers(): readonly Peer[] {
    const peers = (this.isRunning && this.#sockets?.sample()) || []
    return peers.filter(
      (peer) => 'path' in peer || !isLoopback(peer) || !this.ports.includes(peer.port),
    )
  }

  async #awaitHttp(program: Program): Promise<void> {
    const { settings, signal } = this.#context
    const { ready, startTimeoutMs, requestTimeoutMs } = settings
    const endMs = performance.now() + startTimeoutMs
    if (!(await program.until(() => this.#http.isListening(), startTimeoutMs, signal))) {
      const others = [...(this.#sockets?.listeningPorts ?? [])].join(', ')
      const hint = `${others && ` It listens on ${others}.`} It must take its port from PORT, SERVER_PORT or {{port}}.`
      throw this.#failure(
        'cannot-start',
        `did not listen on port ${this.#http.port} within ${startTimeoutMs} ms.${hint}`,
      )
    }
    if (ready === undefined) return
    let last = 'no response'
    const isReady = async (): Promise<boolean> => {
      const timeout = AbortSignal.timeout(Math.min(requestTimeoutMs, startTimeoutMs))
      const { status, body } = await this.exchange(
        ready,
        new Session(),
        AbortSignal.any([signal, timeout]),
      )
      if (status > 0) last = `${status} ${oneLine(body, 300)}`
      return status >= 200 && status < 400
    }
    if (!(await program.until(isReady, endMs - performance.now(), signal)))
      throw this.#failure(
        'cannot-start',
        `was not ready within ${startTimeoutMs} ms. ${ready.method} ${ready.path} got ${last}`,
        this.#links.evidence.output,
      )
  }

  /** A service that ignores its variables would run the file's requests on its usual data. */
  async #awaitConnection(program: Program): Promise<void> {
    const { settings, signal, observations } = this.#context
    const { reached } = this.#links
    const needsMysql = settings.schema.length > 0 || settings.invariant !== undefined
    const hasConnected = (): boolean => (needsMysql ? reached.has('mysql') : reached.size > 0)
    const isConnected = await program.until(
      hasConnected,
      Math.min(connectMsMax, settings.startTimeoutMs),
      signal,
    )
    observations.guard.sample()
    signal.throwIfAborted()
    if (isConnected) return
    const cause = `did not connect to ${needsMysql ? 'MySQL' : 'a server'} through its proxy`
    const sent =
      settings.ready === undefined ? 'No request was sent' : 'No request but "ready" was sent'
    throw this.#failure(
      'not-connected',
      `${[cause, ...this.#context.unreadable].join('; ')}. ${sent}. It must use DATABASE_URL and REDIS_URL, Spring Boot's variables, or templates in "env". ` +
        'If its pool connects at the first use, as HikariCP does, name a harmless request that queries in "ready": that one is sent beforehand.',
    )
  }

  /** An exit explains more than what was waited for. */
  #failure(code: RaceErrorCode, problem: string, useful: readonly string[] = []): RaceError {
    const { evidence } = this.#links
    const { index } = this.#wiring
    const subject = index === 0 ? 'The service' : `Replica ${index + 1} of the service`
    const ending = this.#program?.ending
    if (ending === undefined)
      return evidence.errorOf(
        code,
        `${subject} ${problem}`,
        useful.length > 0 ? useful : this.output,
      )
    const hints = [
      ...this.#context.unreadable,
      ...(this.#context.servers.rabbitmq?.unordered ?? []),
      ...(this.#program?.hasSucceeded ? ['it must stay in the foreground'] : []),
    ]
    // A long shutdown can push the exception out of the last lines.
    const { output } = this
    const earlier = evidence.output.filter((line) => !output.includes(line))
    return evidence.errorOf('cannot-start', `${subject} ${[ending, ...hints].join('; ')}.`, [
      ...earlier,
      ...output,
    ])
  }
}
