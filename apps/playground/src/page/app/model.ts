import type { Fault } from '@lockstep/process'
import type { AreaWords, Scenario } from '@lockstep/sim'
import { type Accessor, batch, createSignal, type Setter } from 'solid-js'
import {
  type ExperimentCard,
  type FromSession,
  type MemberChange,
  protocolVersion,
  type TracedCard,
} from '../../session/protocol.ts'
import { nextStop } from '../conditions/stops.ts'
import type { Run } from '../run/run.ts'
import {
  type Answer,
  Refused,
  type Request,
  SessionClient,
  type Status,
  wordingIn,
} from '../session/session.ts'
import type { Connect } from '../session/transport.ts'
import type { StoredLesson } from '../stored/format.ts'
import type { LoadLesson } from '../stored/load.ts'
import { language, loadPhrases, setAreaWords, texts } from '../texts.ts'
import { Watches } from './watches.ts'
import type { Frames } from './frames.ts'
import { createNotices, type Notices } from './notices.ts'
import type { Player } from './player.ts'
import { Recording } from './recording.ts'
import type { Selection } from './selection.ts'
import type { TracedRun } from '../run/traced-run.ts'

const edits: ReadonlySet<Request['type']> = new Set(['open', 'fault', 'operate', 'undo', 'redo'])

/**
 * The state that the parts of the page share: the session, the run, the place in it, and the
 * selection.
 */
export class Model {
  /** How the page reaches its session. */
  connect: Connect
  readonly watches: Watches = new Watches()
  readonly recording: Recording = new Recording((run, after, upTo) => {
    const stop = nextStop(run, this.watches.stops, after, upTo)
    if (stop !== undefined) this.notices.tell(texts.watches.stopped(stop.condition.text))
    return stop?.row
  })
  readonly player: Player = this.recording.player
  readonly frames: Frames = this.recording.frames
  readonly run: Accessor<Run | undefined> = this.recording.run
  readonly traced: Accessor<TracedRun | undefined> = this.recording.traced
  readonly notices: Notices = createNotices()
  readonly status: Accessor<Status>
  readonly welcome: Accessor<Answer<'welcome'> | undefined>
  /** The labs and lessons of the session. Until it has greeted, those that came with a stored lesson. */
  readonly catalogue: Accessor<StoredLesson['catalogue'] | undefined>
  /** What the areas say, in the language of the page. */
  readonly words: Accessor<AreaWords>
  /** The experiment that the run began with; `undefined` for a link or a file. */
  readonly experiment: Accessor<ExperimentCard | undefined>
  /** Whether another experiment is being opened. Until then the run is that of the one before. */
  readonly isSwitching: Accessor<boolean>
  /** How far the search for a run in which a broken rule does harm is. */
  readonly searching: Accessor<Answer<'searching'> | undefined>
  /** The change of the members of a live cluster that is under way. */
  readonly changing: Accessor<MemberChange | undefined>
  readonly selection: Accessor<Selection | undefined>
  readonly select: (selection: Selection | undefined) => void
  /** The experiment to which people return from a live cluster. */
  simulated: ExperimentCard | undefined
  readonly #setSearching: Setter<Answer<'searching'> | undefined>
  readonly #setSwitching: Setter<boolean>
  readonly #setStatus: Setter<Status>
  readonly #setWords: (words: AreaWords) => void
  readonly #setWelcome: Setter<Answer<'welcome'> | undefined>
  readonly #setChanging: Setter<MemberChange | undefined>
  readonly #setExperiment: (card: ExperimentCard | undefined) => void
  readonly #begin: (model: Model) => void
  readonly #loadLesson: LoadLesson | undefined
  readonly #setStoredCatalogue: Setter<StoredLesson['catalogue'] | undefined>
  readonly #greeting = Promise.withResolvers<void>()
  #client: SessionClient
  /** Whether a connection has failed or broken, so that the next session knows nothing of the run. */
  #isInterrupted = false
  /** Count the lessons, runs and words that were asked for. Only the newest ones are wanted. */
  #lookups = 0
  #openings = 0
  #learnings = 0
  /** Resolves once the newest edit of the scenario has its answer. */
  #edited: Promise<unknown> = Promise.resolve()

  /** `begin` opens the first run. With `loadLesson`, the default run of a lesson does not wait for the session. */
  constructor(connect: Connect, begin: (model: Model) => void, loadLesson?: LoadLesson) {
    this.connect = connect
    this.#loadLesson = loadLesson
    const [storedCatalogue, setStoredCatalogue] = createSignal<StoredLesson['catalogue']>()
    this.catalogue = () => this.welcome() ?? storedCatalogue()
    this.#setStoredCatalogue = setStoredCatalogue
    const [status, setStatus] = createSignal<Status>('connecting')
    const [welcome, setWelcome] = createSignal<Answer<'welcome'>>()
    const [words, setWords] = createSignal<AreaWords>({ experiments: {} })
    const [searching, setSearching] = createSignal<Answer<'searching'>>()
    const [experiment, setExperiment] = createSignal<ExperimentCard>()
    const [changing, setChanging] = createSignal<MemberChange>()
    const [selection, select] = createSignal<Selection>()
    const [isSwitching, setSwitching] = createSignal(false)
    this.isSwitching = isSwitching
    this.#setSwitching = setSwitching
    this.changing = changing
    this.#setChanging = setChanging
    this.status = status
    this.welcome = welcome
    this.words = words
    this.#setWords = (next) => {
      setAreaWords(next)
      // A failed download leaves these texts English.
      if ((next.phrases ?? []).length > 0) loadPhrases().catch(() => {})
      setWords(() => next)
    }
    this.searching = searching
    this.#setSearching = setSearching
    this.experiment = experiment
    this.selection = selection
    this.select = (next) => {
      select(() => next)
      this.frames.request()
    }
    this.#setStatus = setStatus
    this.#setWelcome = setWelcome
    this.#setExperiment = (card) => setExperiment(() => card)
    this.#begin = begin
    this.#client = this.#converse(connect)
    queueMicrotask(() => begin(this))
  }

  /**
   * The cards among which to look for a lesson: those that are stored with it, or else all of the session. `undefined`
   * if another run was asked for meanwhile.
   */
  async cardsWith(id: string | undefined): Promise<readonly ExperimentCard[] | undefined> {
    const mine = ++this.#lookups
    const isEarly = this.welcome() === undefined && id !== undefined
    const stored = isEarly ? await this.#loadLesson?.(id, language()) : undefined
    if (stored === undefined) await this.#greeting.promise
    return mine === this.#lookups ? (this.welcome() ?? stored?.catalogue)?.experiments : undefined
  }

  /** Runs a scenario from its start. With `at`, the cursor goes to that time. */
  async open(scenario: Scenario, card: ExperimentCard | undefined, at?: number): Promise<boolean> {
    if (at === undefined) this.player.pause()
    return this.#openAs(card, { type: 'open', scenario }, at)
  }

  /**
   * Runs the scenario again with a change, unless that returns `undefined`. It waits for the edits that are in flight,
   * so that it keeps them.
   */
  change(by: (scenario: Scenario) => Scenario | undefined, at?: number): Promise<boolean> {
    const card = this.experiment()
    const changed = this.#edited.then(() => {
      const now = this.run()?.opening.scenario
      const edited = now !== undefined && card === this.experiment() ? by(now) : undefined
      return edited !== undefined && this.open(edited, card, at)
    })
    this.#edited = changed
    return changed
  }

  /** Runs a traced experiment. */
  trace(card: TracedCard): Promise<boolean> {
    this.player.pause()
    this.select(undefined)
    return this.#openAs(card, { type: 'trace', experiment: card.id }, undefined)
  }

  /** Runs the same code, with the same settings and rules, as OS processes. Where that is impossible, it tells how to get there. */
  async goLive({
    lab,
    nodes,
    config = {},
    flaws = [],
  }: Pick<Scenario, 'lab' | 'nodes' | 'config' | 'flaws'>): Promise<void> {
    await this.#greeting.promise
    if (this.welcome()?.live === false) return this.notices.tell(texts.home.liveElsewhere, 'error')
    this.#openings++
    this.#setSwitching(false)
    this.simulated = this.experiment() ?? this.simulated
    if (await this.#attempt({ type: 'go-live', lab, nodes, settings: config, flaws }, undefined))
      this.#setExperiment(undefined)
    else this.recording.stopWaiting()
  }

  /** Does something to the run at the moment that is shown, and moves the cursor there. */
  async fault(...faults: readonly Fault[]): Promise<void> {
    for (const fault of faults) {
      const at = Math.round(this.player.moment.at)
      if (!(await this.#attempt({ type: 'fault', at, fault }, at + 1))) return
    }
  }

  /** Runs an operation of the person's own client. Rejects with `Refused`. */
  async operate(line: string): Promise<void> {
    const at = Math.round(this.player.moment.at)
    this.recording.aim = at + 1
    await this.ask({ type: 'operate', at, line })
  }

  /**
   * Adds a node to the live cluster or removes one, and tells the result. Changes wait for each
   * other.
   */
  async changeMembers(change: MemberChange): Promise<void> {
    const before = this.changing()
    if (before !== undefined) return this.notices.tell(texts.members.wait(before))
    this.#setChanging(change)
    try {
      const answer = await this.ask({ type: 'members', change })
      if (answer.type === 'done') this.notices.tell(answer)
    } catch (error) {
      this.notices.tell(wordingIn(error), 'error')
    } finally {
      this.#setChanging(undefined)
    }
  }

  /** Searches for a small run in which a broken rule does harm, and opens it. */
  async search(lab: string, flaw: string): Promise<void> {
    this.#setSearching({ type: 'searching', phase: 'search', runs: 0, of: 1 })
    try {
      const answer = await this.ask({ type: 'search', lab, flaw })
      if (answer.type === 'found') await this.open(answer.scenario, undefined)
    } catch (error) {
      if (!(error instanceof Refused && error.code === 'stopped'))
        this.notices.tell(wordingIn(error), 'error')
    } finally {
      this.#setSearching(undefined)
    }
  }

  /** Undoes the last fault or operation of the person. */
  async undo(): Promise<void> {
    await this.#attempt({ type: 'undo' }, this.player.moment.at)
  }

  /** Redoes what was undone last. */
  async redo(): Promise<void> {
    await this.#attempt({ type: 'redo' }, this.player.moment.at)
  }

  /**
   * Learns the titles of all lessons, and all that one area says, in the language of the page. Until the session has
   * greeted, it learns only the words that are stored with the lesson.
   */
  async learn(area: string | undefined): Promise<void> {
    const mine = ++this.#learnings
    if (this.welcome() === undefined) {
      const id = this.experiment()?.id
      const stored = id === undefined ? undefined : await this.#loadLesson?.(id, language())
      if (stored !== undefined && mine === this.#learnings) this.#setWords(stored.words)
      return
    }
    try {
      const answer = await this.ask({
        type: 'words',
        language: language(),
        ...(area !== undefined && { area }),
      })
      if (answer.type === 'words' && mine === this.#learnings) this.#setWords(answer.words)
    } catch {
      // The connection is lost. The next welcome asks again.
    }
  }

  /** Asks the session. Rejects with `Refused`. */
  ask(request: Request): Promise<FromSession> {
    const answer = this.#client.ask(request)
    if (edits.has(request.type)) this.#edited = Promise.allSettled([this.#edited, answer])
    return answer.catch((error: unknown) => {
      // A session that follows a lost one knows nothing of the live cluster on the page.
      const isUnknown = error instanceof Refused && error.code === 'nothing-open'
      if (!isUnknown || this.run()?.opening.world !== 'live') throw error
      throw new Refused(error.code, texts.stage.liveEnded)
    })
  }

  /** Ends the conversation with the session. */
  end(): void {
    this.player.pause()
    this.#client.close()
  }

  /** Starts again with another transport to a session. */
  reconnect(connect: Connect): void {
    this.connect = connect
    this.#isInterrupted = true
    this.#client.close()
    this.#client = this.#converse(connect)
  }

  #converse(connect: Connect): SessionClient {
    return new SessionClient(connect, {
      status: (status) => {
        if (status === 'lost') this.#isInterrupted = true
        this.#setStatus(status)
      },
      message: (message) => this.#receive(message),
      speech: (speech) => this.recording.setSpeech(speech),
    })
  }

  #receive(message: FromSession): void {
    if (message.type === 'welcome') this.#welcomed(message)
    else if (message.type === 'refused') this.notices.tell(message, 'error')
    else if (message.type === 'searching') this.#setSearching(message)
    else this.recording.receive(message)
  }

  /** After a lost connection the same scenario runs again, and the cursor stays in its place. */
  #welcomed(message: Answer<'welcome'>): void {
    this.#setWelcome(message)
    if (message.version !== protocolVersion) this.notices.tell(texts.rail.otherVersion, 'error')
    this.#greeting.resolve()
    if (!this.#isInterrupted) return
    const opening = this.run()?.opening
    if (opening === undefined) this.#begin(this)
    else if (opening.world === 'simulated')
      void this.open(opening.scenario, this.experiment(), this.player.moment.at)
    else {
      this.recording.endLive()
      this.notices.tell(texts.stage.liveEnded, 'error')
    }
  }

  async #openAs(
    card: ExperimentCard | undefined,
    request: Request,
    aim: number | undefined,
  ): Promise<boolean> {
    const mine = ++this.#openings
    this.#lookups++
    const before = this.experiment()
    this.#setSwitching(card !== before)
    this.#setExperiment(card)
    const isDefault =
      request.type !== 'open' || (card?.kind === 'simulated' && request.scenario === card.scenario)
    const stored = card && isDefault ? await this.#loadLesson?.(card.id, language()) : undefined
    if (mine !== this.#openings) return false
    if (card !== undefined && stored !== undefined) {
      this.#showStored(card, stored, request, aim)
      return true
    }
    const opened = await this.#attempt(request, aim)
    if (mine !== this.#openings) return false
    if (!opened) this.#setExperiment(before)
    this.#setSwitching(false)
    return opened
  }

  #showStored(
    { id }: ExperimentCard,
    stored: StoredLesson,
    request: Request,
    aim: number | undefined,
  ): void {
    const judged = stored.messages.find((message) => message.type === 'judged')
    this.#client.catchUp(request, judged?.traceHash)
    this.recording.aim = aim
    batch(() => {
      this.#setStoredCatalogue(stored.catalogue)
      if (stored.language === language()) this.#setWords(withLesson(this.words(), stored.words, id))
      this.recording.receiveStored(stored)
      this.#setSwitching(false)
    })
  }

  /** Sends a request of the person, and tells them if it was refused. */
  async #attempt(request: Request, aim: number | undefined): Promise<boolean> {
    this.recording.aim = aim
    try {
      await this.ask(request)
      return true
    } catch (error) {
      if (!(error instanceof Refused && error.code === 'overtaken'))
        this.notices.tell(wordingIn(error), 'error')
      return false
    }
  }
}

/** The words that are known, and those that were stored with a lesson. Of other lessons, these have only titles. */
function withLesson(known: AreaWords, stored: AreaWords, id: string): AreaWords {
  const own = stored.experiments[id]
  return {
    ...known,
    experiments: { ...stored.experiments, ...known.experiments, ...(own && { [id]: own }) },
    glossary: { ...known.glossary, ...stored.glossary },
    translations: { ...known.translations, ...stored.translations },
    phrases: [...new Map([...(known.phrases ?? []), ...(stored.phrases ?? [])])],
  }
}
