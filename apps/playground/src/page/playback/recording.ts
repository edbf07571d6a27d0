import type { NodeId } from '@lockstep/process'
import { type Accessor, batch, createSignal, type Setter } from 'solid-js'
import type { FromSession, RunVocabulary } from '../../session/protocol.ts'
import { Run } from '../run/run.ts'
import { TracedRun } from '../run/traced-run.ts'
import type { SessionMessage } from '../session/session.ts'
import type { StoredRun } from '../stored/format.ts'
import { FrameScheduler } from './frame-scheduler.ts'
import { automatic, type LiveHead, Player } from './player.ts'
import { createSetting } from '../browser-storage/settings.ts'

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
  /** The number of the user's actions whose runs have not opened yet. */
  actionsInFlight = 0
  /** The run prerecorded at build time, until it is edited. */
  stored: StoredRun | undefined
  readonly #setRun: (run: Run | undefined) => void
  readonly #setTraced: (traced: TracedRun | undefined) => void
  readonly #setJudged: Setter<SessionMessage<'judged'> | undefined>
  readonly #setStarting: Setter<StartupProgress | undefined>
  readonly #setProgress: Setter<SessionMessage<'progress'> | undefined>
  readonly #setGateway: Setter<SessionMessage<'gateway'> | undefined>
  #run: Run | undefined
  #head: LiveHead | undefined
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
        complete: () =>
          this.#head === undefined &&
          (judged() !== undefined || this.#run?.header.world === 'live'),
        isRerunning: () => this.actionsInFlight > 0,
        head: () => this.#head,
        changed: () => this.frames.request(),
        stop: (after, upTo) => this.#run && stop(this.#run, after, upTo),
      },
      createSetting('speed', automatic),
    )
  }

  /** Takes the messages that describe a run, and ignores the others. */
  receive(message: FromSession): void {
    if (message.type === 'opened') this.#onOpened(message)
    else if (message.type === 'traced') this.#openTraced(message)
    else if (message.type === 'rows') this.#addRows(message)
    else if (message.type === 'starting') this.#onStarting(message.ready)
    else if (message.type === 'clock') this.#setClock(message)
    else if (message.type === 'gateway') this.#setGateway(message)
    else if (message.type === 'progress') this.#setProgress(message)
    else if (message.type === 'judged') {
      this.#notify()
      this.#setJudged(message)
    } else if (this.#run !== undefined && annotate(this.#run, message)) this.#notifySoon()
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

  /** Shows a live run, and follows it. Without a run, shows nothing. */
  openLive(run: Run | undefined): void {
    this.#run = run
    this.#head = run && { at: 0, seenAt: performance.now() }
    batch(() => {
      this.#reset()
      this.#setStarting(run && { nodes: run.header.nodes, ready: [] })
      this.player.begin(0)
      if (run === undefined) this.player.pause()
      else this.player.follow()
    })
  }

  /** The live run has grown until `end`, in microseconds. `run` may be another window on it than before. */
  updateLive(run: Run, end: number): void {
    if (end > (this.#head?.at ?? -1))
      this.#head = { ...this.#head, at: end, seenAt: performance.now() }
    if (run === this.#run) return this.#notifySoon()
    this.#run = run
    batch(() => {
      this.player.restore(this.player.moment.at)
      this.#notify()
    })
  }

  #setClock({ at, isStepped }: SessionMessage<'clock'>): void {
    const head = this.#head
    if (head === undefined) return
    this.#head = { at: Math.max(at, head.at), seenAt: performance.now(), isStepped }
  }

  /** The page is no longer attached to the live run. Its record stays, and its clock stops. */
  endLive(): void {
    this.#head = undefined
    this.#setStarting(undefined)
    this.#setGateway(undefined)
    this.player.pause()
    this.player.seek(this.player.moment.at)
  }

  /** Forgets what belongs to the run before. */
  #reset(): void {
    this.stored = undefined
    this.#setStarting(undefined)
    this.#setGateway(undefined)
    this.#setTraced(undefined)
    this.setAbandoned(false)
    this.#setJudged(undefined)
    this.#setProgress(undefined)
    this.#notify()
  }

  #onStarting(ready: readonly NodeId[]): void {
    const nodes = this.#run?.header.nodes ?? []
    this.#setStarting(ready.length < nodes.length ? { nodes, ready } : undefined)
  }

  #onOpened(message: SessionMessage<'opened'>): void {
    if (this.#run === undefined || message.fromRow === 0) this.#run = new Run(message)
    else {
      this.#run.header = message
      this.#run.truncate(message.fromRow)
    }
    batch(() => {
      this.#reset()
      if (message.editing?.isExtension === true) this.player.restore(this.player.moment.at)
      else this.player.begin(this.seekTarget ?? 0)
    })
  }

  #openTraced(message: SessionMessage<'traced'>): void {
    this.#run = undefined
    batch(() => {
      this.#reset()
      this.#setTraced(new TracedRun(message))
      this.player.begin(0)
    })
  }

  #addRows(message: SessionMessage<'rows'>): void {
    const run = this.#run
    if (run === undefined) return
    const { player } = this
    const atEnd = player.moment.row >= Math.min(run.trace.length, message.rows.from) - 1
    run.append(message.rows)
    if (atEnd) player.restore(player.moment.at)
    this.#notifySoon()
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

/** Adds what a message says about a run's rows. Returns whether it is such a message. */
function annotate(run: Run, message: FromSession): boolean {
  if (message.type === 'summaries') run.summarize(message.changes)
  else if (message.type === 'nodes') run.setNodes(message.row, message.nodes, message.next)
  else if (message.type === 'history') run.operations = message.operations
  else return false
  return true
}
