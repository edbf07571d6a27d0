import { randomBytes } from 'node:crypto'
import type { Milliseconds, NodeId, Refusal } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import type { LiveThreadData } from '../../live/thread-protocol.ts'
import { encodeFrame } from '../../session/frame.ts'
import {
  heartbeatMs,
  type LinkRight,
  liveLimits,
  type LiveRunCard,
  type LiveSource,
  type Right,
} from '../../session/live-protocol.ts'
import { errorResponse, type Refused } from '../../session/localized-message.ts'
import type { FromSession } from '../../session/protocol.ts'
import { FrameLog } from './frame-log.ts'
import { Guests } from './guests.ts'
import { isKey, newKey } from './keys.ts'
import { RunThread, type ThreadEvent } from './run-thread.ts'

/** The beginning of a run, which every page gets first. */
export type Opening = Extract<ThreadEvent, { readonly type: 'opened' }>

/** Why a page is no longer attached. */
export type Reason = Pick<Refused, 'code' | 'text' | 'zh'>

/** A page that is attached to a run. */
export interface Viewer {
  readonly right: Right
  /** Called once, as soon as the run has opened. */
  open(opening: Opening): void
  /** Called when the log has grown. */
  pump(): void
  /** Called when the run drops the page. Nothing follows. */
  detached(reason: Reason): void
}

export interface SharedRunOptions extends LiveThreadData {
  readonly lingerMs: Milliseconds
}

type Thread = Pick<RunThread, keyof RunThread>
type StartThread = (...parameters: ConstructorParameters<typeof RunThread>) => Thread

/** A live run of the server, with its pages and its links. It ends `lingerMs` after its last page has left. */
export class SharedRun {
  /** Part of the run's address. It gives no right. */
  readonly id: string = randomBytes(6).toString('hex')
  readonly log: FrameLog = new FrameLog()
  readonly guests: Guests = new Guests()
  readonly thread: Thread
  readonly #options: SharedRunOptions
  readonly #startedAt = performance.now()
  readonly #viewers = new Set<Viewer>()
  readonly #keys: Partial<Record<LinkRight, string>> = {}
  readonly #heartbeat = setInterval(() => this.#publishAudience(), heartbeatMs)
  #opening: Opening | undefined
  #linger: { readonly timer: NodeJS.Timeout; readonly endsAt: number } | undefined
  #ending: Promise<void> | undefined

  constructor(
    options: SharedRunOptions,
    startThread: StartThread = (data, onEvent) => new RunThread(data, onEvent),
  ) {
    const { source, labFile } = options
    this.#options = options
    this.thread = startThread({ source, labFile }, (event) => this.#onEvent(event))
    void this.thread.exited.then(() => this.end(ended()))
    this.#publish({ type: 'links', keys: this.#keys })
  }

  get source(): LiveSource {
    return this.#options.source
  }

  get isEnded(): boolean {
    return this.#ending !== undefined
  }

  /** Whether anybody but one page uses the run, or has a link to it. */
  get isShared(): boolean {
    return this.#viewers.size > 1 || Object.keys(this.#keys).length > 0
  }

  get isAbandoned(): boolean {
    return this.#viewers.size === 0 && !this.isShared
  }

  get card(): LiveRunCard {
    const { source } = this.#options
    const now = performance.now()
    return {
      id: this.id,
      lab: this.#opening?.lab.name ?? ('lab' in source ? source.lab : ''),
      ...('experiment' in source && { experiment: source.experiment }),
      viewers: this.#viewers.size,
      ageMs: Math.round(now - this.#startedAt),
      ...(this.#linger && { endsInMs: Math.round(this.#linger.endsAt - now) }),
    }
  }

  /** The right that the key of a link gives. */
  rightOf(key: string | undefined): LinkRight | undefined {
    return (['act', 'watch'] as const).find((right) => isKey(key, this.#keys[right]))
  }

  /** Throws a `Refusal` if the run is full. The owner always has room. */
  attach(viewer: Viewer): void {
    const others = [...this.#viewers].filter(({ right }) => right !== 'own')
    if (viewer.right !== 'own' && others.length >= liveLimits.viewers) {
      throw refusal('too-many.viewers', 'This run has reached its limit of {n} viewers.', {
        n: liveLimits.viewers,
      })
    }
    this.#viewers.add(viewer)
    if (this.#opening !== undefined) viewer.open(this.#opening)
    this.#onViewersChanged()
  }

  detach(viewer: Viewer): void {
    if (this.#viewers.delete(viewer)) this.#onViewersChanged()
  }

  /** Makes the link of a right, unless it exists. */
  issue(right: LinkRight): void {
    this.#keys[right] ??= newKey()
    this.#publish({ type: 'links', keys: this.#keys })
  }

  /** Makes a link worthless, and drops the pages that came with it. */
  withdraw(right: LinkRight): void {
    delete this.#keys[right]
    const reason = errorResponse(refusal('withdrawn', 'The host has withdrawn this link.'), 0)
    for (const viewer of this.#viewers) {
      if (viewer.right !== right) continue
      this.#viewers.delete(viewer)
      viewer.detached(reason)
    }
    const dismissed: readonly NodeId[] = right === 'act' ? this.guests.clear() : []
    for (const guest of dismissed) this.thread.post({ type: 'dismiss', guest })
    this.#publish({ type: 'links', keys: this.#keys })
    this.#onViewersChanged()
  }

  /** Drops every page, and resolves when the processes are gone. */
  end(why: Refusal | Reason): Promise<void> {
    if (this.#ending !== undefined) return this.#ending
    this.#ending = this.thread.end()
    clearInterval(this.#heartbeat)
    clearTimeout(this.#linger?.timer)
    const viewers = [...this.#viewers]
    this.#viewers.clear()
    for (const viewer of viewers)
      viewer.detached(why instanceof Error ? errorResponse(why, 0) : why)
    return this.#ending
  }

  #onEvent(event: ThreadEvent): void {
    if (event.type === 'failed') void this.end(event.reason)
    else if (event.type === 'opened') {
      this.#opening = event
      for (const viewer of this.#viewers) viewer.open(event)
    } else this.log.append(event.kind, event.frame, event.rows, performance.now())
    for (const viewer of this.#viewers) viewer.pump()
  }

  #publish(message: FromSession): void {
    this.#onEvent({ type: 'message', kind: message.type, frame: encodeFrame(message), rows: 0 })
  }

  #publishAudience(): void {
    this.#publish({ type: 'audience', viewers: this.#viewers.size })
  }

  #onViewersChanged(): void {
    clearTimeout(this.#linger?.timer)
    this.#linger = undefined
    this.#publishAudience()
    if (this.#viewers.size > 0 || this.isEnded) return
    const { lingerMs } = this.#options
    const timer = setTimeout(() => void this.end(ended()), lingerMs)
    this.#linger = { timer, endsAt: performance.now() + lingerMs }
  }
}

function ended(): Refusal {
  return refusal('ended', 'The live run has ended.')
}
