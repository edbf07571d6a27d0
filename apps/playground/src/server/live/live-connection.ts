import { refusal } from '@lockstep/process/internal'
import type { Frame } from '../../live/thread-protocol.ts'
import { encodeFrame } from '../../session/frame.ts'
import type { LiveRequest, Right } from '../../session/live-protocol.ts'
import { errorResponse, notLiveHere } from '../../session/localized-message.ts'
import type { ToSession } from '../../session/protocol.ts'
import { type AttachedRequest, Attachment, isAttachedRequest } from './attachment.ts'
import { newKey } from './keys.ts'
import type { LiveRuns } from './live-runs.ts'
import type { SharedRun } from './shared-run.ts'
import type { Outlet } from './viewer-feed.ts'

type RequestOf<Type> = Extract<LiveRequest, { readonly type: Type }>

/** The requests with which a session opens a run of its own. */
const opensSimulation: ReadonlySet<unknown> = new Set(['open', 'new', 'trace'])

export interface LiveConnectionOptions {
  /** `undefined` if the server starts no processes. */
  readonly runs: LiveRuns | undefined
  readonly outlet: Outlet
  readonly send: (frame: Frame) => void
  /** Whether the connection has a session for simulations too. */
  readonly hasSession: boolean
  /** Whether it came through a proxy. */
  readonly isForwarded: boolean
}

/** The requests of one connection that concern live runs. It is attached to one run at most. */
export class LiveConnection {
  readonly #options: LiveConnectionOptions
  #attachment: Attachment | undefined
  #started: SharedRun | undefined

  constructor(options: LiveConnectionOptions) {
    this.#options = options
  }

  get isAttached(): boolean {
    return this.#attachment !== undefined
  }

  /** Whether `handle` answers a request of this type, and not the session. */
  claims(type: unknown): boolean {
    if (opensSimulation.has(type) && this.#options.hasSession) this.#giveUpRun()
    if (type === 'go-live' || type === 'attach' || !this.#options.hasSession) return true
    return this.isAttached && isAttachedRequest(type)
  }

  async handle(request: ToSession): Promise<void> {
    try {
      await this.#dispatch(request)
    } catch (error) {
      this.#options.send(encodeFrame(errorResponse(error, request.request)))
    }
  }

  /** Leaves the run, which goes on. */
  leave(): void {
    this.#attachment?.leave()
    this.#attachment = undefined
  }

  async #dispatch(request: ToSession): Promise<void> {
    const { runs } = this.#options
    if (runs === undefined) throw notLiveHere()
    if (request.type === 'go-live') return this.#start(runs, request)
    if (request.type === 'attach') return this.#join(runs, request)
    if (!isAttachedRequest(request.type))
      throw refusal('no-session', 'This connection runs no simulations.')
    if (this.#attachment === undefined) throw refusal('ended', 'The live run has ended.')
    return this.#attachment.handle(request as AttachedRequest)
  }

  #start(runs: LiveRuns, { type: _type, request, secret, ...source }: RequestOf<'go-live'>): void {
    if (!runs.isOwner(secret, this.#options.isForwarded)) {
      throw refusal(
        'forbidden.start',
        'Only the host can start processes here. If that is you, open the address with the secret that the server printed.',
      )
    }
    this.#giveUpRun()
    // A program that goes live in its session may rely on closing the connection to make room.
    this.#started = runs.start(source, this.#options.hasSession)
    this.#attach(runs, { run: this.#started, right: 'own', request, visitor: newKey() })
  }

  #join(runs: LiveRuns, asked: RequestOf<'attach'>): void {
    const { request, run: id, key, secret, visitor = newKey() } = asked
    const run = runs.find(id)
    if (run === undefined)
      throw refusal('ended.unknown', 'This live run has ended, or its address is incomplete.')
    const isOwner = key === undefined && runs.isOwner(secret, this.#options.isForwarded)
    const right = isOwner ? 'own' : run.rightOf(key)
    if (right === undefined) {
      throw refusal(
        'forbidden.attach',
        'This link is incomplete, or the host has withdrawn it. Ask the host for a new one.',
      )
    }
    this.leave()
    this.#attach(runs, { run, right, request, visitor })
  }

  #attach(
    { options: { lingerMs, origins, proxies } }: LiveRuns,
    to: { run: SharedRun; right: Right; request: number; visitor: string },
  ): void {
    const { outlet, send, hasSession } = this.#options
    const attachment: Attachment = new Attachment({
      ...to,
      lingerMs,
      origins,
      proxies,
      outlet,
      send,
      getsWholeHistory: hasSession,
      onDetached: () => {
        if (this.#attachment === attachment) this.#attachment = undefined
      },
    })
    to.run.attach(attachment)
    this.#attachment = attachment
  }

  /** A connection that asks for another run is done with the one that it started, unless others have a part in that. */
  #giveUpRun(): void {
    const run = this.#attachment?.run
    const isPrivate = run !== undefined && run === this.#started && !run.isShared
    this.leave()
    if (isPrivate) void run.end(refusal('ended.owner', 'The host has ended the live run.'))
  }
}
