import type { NodeId } from '@lockstep/process'
import { type Accessor, batch, createSignal, type Setter } from 'solid-js'
import type { FromSession, RunVocabulary } from '../../session/protocol.ts'
import { Run } from '../run/run.ts'
import { TracedRun } from '../run/traced-run.ts'
import type { SessionMessage } from '../session/session.ts'
import type { StoredRun } from '../stored/format.ts'
import { FrameScheduler } from './frame-scheduler.ts'
import { automatic, Player } from './player.ts'
import { createSetting } from './settings.ts'

const notifyEveryMs = 100
/** A notification redraws the whole run, so the pause between two grows with a simulation's length. */
const rowsPerNotifyMs = 500

/** A live cluster's startup progress. */
export interface StartupProgress {
  readonly nodes: readonly NodeId[]
  readonly ready: readonly NodeId[]
}

/** The session's record of the run as it grows, and the player that moves through it. */
export class Recording {
  /** Notifies again when rows were added, at most ten times per second. */
  readonly run: Accessor<Run | undefined>
  /** The traced run, if one is open instead of a run. */
  readonly traced: Accessor<TracedRun | undefined>
  readonly judged: Accessor<SessionMessage<'judged'> | undefined>
  readonly progress: Accessor<SessionMessage<'progress'> | undefined>
  /** Whether the session has given up the run, because it is too long. */
  readonly isAbandoned: Accessor<boolean>
  readonly setAbandoned: (is: boolean) => void
  /** The nodes of a live cluster whose processes start, and those that run already. */
  readonly starting: Accessor<StartupProgress | undefined>
  /** The gateways of a live cluster that runs, if its lab has them. */
  readonly gateway: Accessor<SessionMessage<'gateway'> | undefined>
  readonly frames: FrameScheduler
  readonly player: Player
  /** Where to put the cursor once its rows arrive. Set before a run reopens. */
  seekTarget: number | undefined
  /** The run prerecorded at build time, until it is edited. */
  stored: StoredRun | undefined
  readonly #setRun: (run: Run | undefined) => void
  readonly #setTraced: (traced: TracedRun | undefined) => void
  readonly #setJudged: Setter<SessionMessage<'judged'> | undefined>
  readonly #setStarting: Setter<StartupProgress | undefined>
  readonly #setProgress: Setter<SessionMessage<'progress'> | undefined>
  readonly #setGateway: Setter<SessionMessage<'gateway'> | undefined>
  #run: Run | undefined
  #head: { readonly at: number; readonly seenAt: number } | undefined
  #notifyTimer: ReturnType<typeof setTimeout> | undefined

  /** `stop` finds the row at which playing must stop. */
  constructor(stop: (run: Run, after: number, upTo: number) => number | undefined) {
    const [run, setRun] = createSignal<Run | undefined>(undefined, { equals: false })
    const [traced, setTraced] = createSignal<TracedRun>()
    const [judged, setJudged] = createSignal<SessionMessage<'judged'>>()
    const [progress, setProgress] = createSignal<SessionMessage<'progress'>>()
    const [starting, setStarting] = createSignal<StartupProgress>()
    const [gateway, setGateway] = createSignal<SessionMessage<'gateway'>>()
    const [isAbandoned, setAbandoned] = createSignal(false)
    this.isAbandoned = isAbandoned
    this.setAbandoned = setAbandoned
    this.gateway = gateway
    this.#setGateway = setGateway
    this.starting = starting
    this.#setStarting = setStarting
    this.run = run
    this.traced = traced
    this.judged = judged
    this.progress = progress
    this.#setRun = (next) => setRun(() => next)
    this.#setTraced = (next) => setTraced(() => next)
    this.#setJudged = setJudged
    this.#setProgress = setProgress
    this.frames = new FrameScheduler((now) => this.player.tick(now))
    this.player = new Player(
      {
        track: () => this.#run ?? traced(),
        complete: () => judged() !== undefined && this.#head === undefined,
        head: () => this.#head,
        changed: () => this.frames.request(),
        stop: (after, upTo) => this.#run && stop(this.#run, after, upTo),
      },
      createSetting('speed', automatic),
    )
  }

  receive(message: FromSession): void {
    switch (message.type) {
      case 'opened':
        this.#onOpened(message)
        break
      case 'traced':
        this.#openTraced(message)
        break
      case 'rows':
        this.#addRows(message)
        break
      case 'summaries':
        this.#run?.summarize(message.changes)
        this.#notifySoon()
        break
      case 'nodes':
        this.#run?.setNodes(message.row, message.nodes, message.next)
        this.#notifySoon()
        break
      case 'history':
        if (this.#run !== undefined) this.#run.operations = message.operations
        this.#notifySoon()
        break
      case 'clients':
        if (this.#run !== undefined)
          this.#run.header = { ...this.#run.header, clients: message.clients }
        break
      case 'judged':
        this.#notify()
        this.#setJudged(message)
        break
      case 'starting':
        this.#onStarting(message.ready)
        break
      case 'gateway':
        this.#setGateway(message)
        break
      case 'progress':
        this.#setProgress(message)
        this.#advanceHead(message.at)
        break
      case 'welcome':
      case 'ready':
      case 'links':
      case 'audience':
      case 'identity':
      case 'actions':
      case 'adjustments':
      case 'attached':
      case 'detached':
      case 'keyframe':
      case 'operations':
      case 'views':
      case 'words':
      case 'searching':
      case 'found':
      case 'swept':
      case 'form':
      case 'figures':
      case 'history-text':
      case 'measured':
      case 'unbroken':
      case 'planned':
      case 'tried':
      case 'hits':
      case 'told':
      case 'message':
      case 'done':
      case 'refused':
        break
    }
  }

  /** Loads a complete prerecorded run. */
  receiveStored(stored: StoredRun): void {
    batch(() => {
      for (const message of stored.messages) this.receive(message)
      this.stored = stored
    })
  }

  /** Replaces the run's display names and message templates. */
  setVocabulary(speech: RunVocabulary): void {
    if (this.#run !== undefined) this.#run.header = { ...this.#run.header, speech }
  }

  /** The live cluster did not start. */
  stopWaiting(): void {
    this.#setStarting(undefined)
  }

  /** The live cluster is gone with its session. Its record stays, and its clock stops. */
  endLive(): void {
    this.#head = undefined
    this.stopWaiting()
    this.#setGateway(undefined)
    this.player.pause()
  }

  #onStarting(ready: readonly NodeId[]): void {
    const nodes = this.#run?.header.nodes ?? []
    this.#setStarting(ready.length < nodes.length ? { nodes, ready } : undefined)
  }

  #onOpened(message: SessionMessage<'opened'>): void {
    this.stored = undefined
    if (this.#run === undefined || message.fromRow === 0) this.#run = new Run(message)
    else {
      this.#run.header = message
      this.#run.truncate(message.fromRow)
    }
    this.#head = message.world === 'live' ? { at: 0, seenAt: performance.now() } : undefined
    batch(() => {
      this.#setStarting(message.world === 'live' ? { nodes: message.nodes, ready: [] } : undefined)
      this.#setGateway(undefined)
      this.#setTraced(undefined)
      this.setAbandoned(false)
      this.#setJudged(undefined)
      this.#setProgress(undefined)
      this.#notify()
      this.player.restore(this.seekTarget ?? 0)
      if (this.#head !== undefined) this.player.follow()
    })
  }

  #openTraced(message: SessionMessage<'traced'>): void {
    this.stored = undefined
    this.#run = undefined
    this.#head = undefined
    batch(() => {
      this.#setGateway(undefined)
      this.#setTraced(new TracedRun(message))
      this.#setJudged(undefined)
      this.#setProgress(undefined)
      this.#notify()
      this.player.restore(0)
    })
  }

  #addRows(message: SessionMessage<'rows'>): void {
    const run = this.#run
    if (run === undefined) return
    const { player } = this
    const atEnd = player.moment.row >= Math.min(run.trace.length, message.rows.from) - 1
    run.append(message.rows)
    this.#advanceHead(run.trace.end)
    if (atEnd) player.restore(player.moment.at)
    this.#notifySoon()
  }

  #advanceHead(at: number): void {
    if (this.#head !== undefined) this.#head = { at, seenAt: performance.now() }
  }

  #notify(): void {
    clearTimeout(this.#notifyTimer)
    this.#notifyTimer = undefined
    this.#setRun(this.#run)
    this.frames.request()
  }

  #notifySoon(): void {
    const rows = this.#run?.header.world === 'simulated' ? this.#run.length : 0
    const pauseMs = Math.max(notifyEveryMs, rows / rowsPerNotifyMs)
    this.#notifyTimer ??= setTimeout(() => this.#notify(), pauseMs)
  }
}
