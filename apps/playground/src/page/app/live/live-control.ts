import { type Accessor, batch, createSignal, type Setter } from 'solid-js'
import type { LiveSource } from '../../../session/live-protocol.ts'
import type { LocalizedMessage } from '../../../session/protocol.ts'
import { runRequests } from '../../session/kinds.ts'
import { hasLiveServer } from '../../session/secret.ts'
import { localizedError, RefusedError, type Request } from '../../session/session.ts'
import { texts } from '../../texts.ts'
import type { LiveSession, LiveSessionOptions, LiveTarget } from './live-session.ts'
import type { RunKeeper } from './run-keeper.ts'
import type { ShownSession } from './shown-session.ts'

/** The part of the page's address that names a live run. */
interface LiveAddress {
  /** A run from a file has no id. */
  readonly live: string | undefined
  readonly key: string | undefined
}

export type LiveControlOptions = Omit<LiveSessionOptions, 'target'>

const liveOnly: ReadonlySet<Request['type']> = new Set(['rename', 'link', 'end-live', 'conclude'])

/** Whether a live run answers a request, and not the session of the simulations. */
export function isForLiveRun({ type }: Request): boolean {
  return runRequests.has(type) || liveOnly.has(type)
}

/** Starts, joins and leaves live runs. The code of an attachment is downloaded with the first one. */
export class LiveControl {
  /** The attachment or the file whose run the page shows. */
  readonly session: Accessor<ShownSession | undefined>
  /** The live run that the page shows, or has been asked to show. */
  readonly address: Accessor<LiveAddress | undefined>
  /** The copy of the last run that this page has hosted. It stays when the page leaves that run. */
  readonly keeper: Accessor<RunKeeper | undefined>
  readonly #setKeeper: Setter<RunKeeper | undefined>
  readonly #options: LiveControlOptions
  readonly #refusal: Accessor<LocalizedMessage | undefined>
  readonly #setSession: Setter<ShownSession | undefined>
  readonly #setAddress: Setter<LiveAddress | undefined>
  readonly #setRefusal: Setter<LocalizedMessage | undefined>
  /** The attachment in the making. */
  #pending: { session?: LiveSession } | undefined

  constructor(options: LiveControlOptions) {
    this.#options = options
    ;[this.session, this.#setSession] = createSignal<ShownSession>()
    ;[this.keeper, this.#setKeeper] = createSignal<RunKeeper>()
    ;[this.address, this.#setAddress] = createSignal<LiveAddress>()
    ;[this.#refusal, this.#setRefusal] = createSignal<LocalizedMessage>()
  }

  /** Why the page is not attached to the run of its address. */
  problem(): LocalizedMessage | undefined {
    return this.#refusal() ?? this.session()?.ended()
  }

  /** Starts a run as OS processes, or shows why that is not possible. Resolves with whether the page shows it. */
  async start(source: LiveSource): Promise<boolean> {
    if (this.#pending !== undefined) return false
    if (hasLiveServer()) this.#options.notices.show(texts.stage.liveRequested)
    const problem = await this.#connect({ source })
    if (problem !== undefined) this.#options.notices.show(problem, 'error')
    return problem === undefined && this.session() !== undefined
  }

  async attach(live: string, key: string | undefined): Promise<void> {
    this.leave()
    this.#setAddress({ live, key })
    this.#options.onOpened()
    this.#options.recording.openLive(undefined)
    const problem = await this.#connect({ run: live, key })
    if (problem !== undefined) this.#setRefusal(problem)
  }

  /** Puts a saved run in the place of whatever the page shows. */
  showFile(session: ShownSession): void {
    this.leave()
    this.#setAddress({ live: undefined, key: undefined })
    this.#setSession(session)
    this.#options.onOpened()
  }

  /** Takes the live run off the page. It goes on in the server. */
  leave(): void {
    this.#pending?.session?.close()
    this.#pending = undefined
    if (this.address() === undefined) return
    this.session()?.close()
    batch(() => {
      this.#setSession(undefined)
      this.#setAddress(undefined)
      this.#setRefusal(undefined)
      this.#options.recording.openLive(undefined)
    })
  }

  /** Resolves with the reason if it fails, unless the user has gone elsewhere. */
  async #connect(target: LiveTarget): Promise<LocalizedMessage | undefined> {
    if (!hasLiveServer()) return { text: texts.home.liveElsewhere }
    const pending: { session?: LiveSession } = {}
    this.#pending = pending
    const code = await import('./live-session.ts').catch(() => undefined)
    if (this.#pending !== pending) return undefined
    try {
      if (code === undefined) return { text: texts.notDownloaded }
      const onOpened = (): void => this.#show(session)
      const session = new code.LiveSession({ ...this.#options, target, onOpened })
      pending.session = session
      await session.opened
      return undefined
    } catch (error) {
      pending.session?.close()
      const isLeft = error instanceof RefusedError && error.code === 'overtaken'
      return isLeft ? undefined : localizedError(error)
    } finally {
      if (this.#pending === pending) this.#pending = undefined
    }
  }

  #show(session: LiveSession): void {
    this.session()?.close()
    batch(() => {
      this.#setAddress({ live: session.latest('attached')?.run ?? '', key: session.key })
      this.#setSession(session)
      this.#setKeeper((before) => session.keeper ?? before)
      this.#options.onOpened()
    })
  }
}
