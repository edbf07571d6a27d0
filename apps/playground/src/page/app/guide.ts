import {
  type ExperimentWords,
  type Knob,
  type Outcome,
  type OwnGuide,
  type Question,
  type Step,
  unknownTargets,
} from '@lockstep/sim'
import { type Accessor, createEffect, createMemo, createSignal, on } from 'solid-js'
import { texts } from '../texts.ts'
import type { Finished } from './finished.ts'
import type { Model } from './model.ts'
import { outcomeOf, stepsTo, wordsTo } from '../guide/outcomes.ts'
import { doneAt, type Place, placesOf, tracedPlaces } from '../guide/places.ts'

/** The guide through the run that is shown: its steps, the present one, and the reader's answers. */
export interface Guide {
  readonly steps: Accessor<readonly Step[]>
  readonly words: Accessor<ExperimentWords | undefined>
  /** Where the steps are in the run. Empty until the run is complete. */
  readonly places: Accessor<readonly Place[]>
  /** When the last step takes place, in microseconds. */
  readonly lastAt: Accessor<number>
  readonly knobs: Accessor<readonly Knob[]>
  /** The number of the present step, from 0. */
  readonly index: Accessor<number>
  /** The place of the present step. */
  readonly place: Accessor<Place | undefined>
  /** What the page points at: participants by their ids, and parts of the page. */
  readonly targets: Accessor<readonly string[]>
  /** The reader's answer to the question of the present step. */
  readonly answer: Accessor<string | undefined>
  readonly choose: (choice: string) => void
  /** Whether the present step's question has an answer, or its task is done. */
  readonly isSolved: Accessor<boolean>
  /** What a choice is called in this run: the id of the participant that a moment named. */
  readonly meaning: (choice: string) => string
  /** Goes to a step. The player moves to its moment, and plays the way there if it lies ahead. */
  readonly go: (index: number) => void
  /** Opens the guide at a step, and rests at its moment once the run is there, if that is wanted. */
  readonly arrive: (index: number, rests: boolean) => void
  /** Rests at a step once the changed run is complete again; at the last one if its guide lacks that step. */
  readonly stay: (step: string | undefined) => void
}

const noSteps: readonly Step[] = []

export function createGuide(model: Model, finished: Finished): Guide {
  const [chosen, setIndex] = createSignal(0)
  const [arriving, setArriving] = createSignal(false)
  const [answers, setAnswers] = createSignal<ReadonlyMap<string, string>>(new Map())
  const id = (): string | undefined => model.experiment()?.id
  // A run that is executed again brings another copy of the same guide.
  const own = createMemo(() => ownGuide(model.run()?.opening.scenario.guide), undefined, {
    equals: (a, b) => JSON.stringify(a) === JSON.stringify(b),
  })
  const { steps, words } = createTelling(model, own)
  const index = (): number => Math.max(0, Math.min(chosen(), steps().length - 1))
  const places = createPlaces(model, steps)
  createEffect(on(own, () => warnOfUnknownTargets(model)))
  createEffect(
    on([id, own], ([card, guide]) => {
      setIndex(0)
      setAnswers(new Map())
      setArriving(card !== undefined || guide !== undefined)
    }),
  )
  createEffect(() => {
    const there = places()[index()]
    if (!arriving() || there === undefined || model.recording.judged() === undefined) return
    setArriving(false)
    model.player.rest(there.row)
  })
  const step = (): Step | undefined => steps()[index()]
  const place = (): Place | undefined => places()[index()]
  const meaning = (name: string): string => place()?.names.get(name) ?? name
  const answer = (): string | undefined => answers().get(step()?.id ?? '')
  const isDone = createTask(model, step, place)
  // A link to the last step, as the quiz has them, does not finish a lesson.
  const moveTo = (next: number): void => {
    const now = id()
    setIndex(next)
    if (now !== undefined && next > 0 && next === steps().length - 1) finished.add(now)
  }
  return {
    steps,
    words,
    places,
    lastAt: createMemo(() => model.run()?.timeOf(places().at(-1)?.row ?? 0) ?? 0),
    knobs: () => knobsOf(model),
    index,
    place,
    targets: createMemo(() => (step()?.look ?? []).map((name) => resolved(name, meaning))),
    answer,
    choose: (choice) => setAnswers((before) => new Map([...before, [step()?.id ?? '', choice]])),
    isSolved: () => isDone() || answer() !== undefined,
    meaning,
    go: (next) => {
      const to = Math.max(0, Math.min(next, steps().length - 1))
      const isAhead = to > index()
      moveTo(to)
      const there = places()[to]
      // The run is not complete yet.
      if (there === undefined) setArriving(true)
      if (there?.isFound !== true) return
      if (isAhead) model.player.travel(there.row)
      else model.player.rest(there.row)
    },
    arrive: (next, rests) => {
      setIndex(Math.min(next, steps().length - 1))
      setArriving(rests)
    },
    stay: (name) => {
      const kept = steps().findIndex((one) => one.id === name)
      moveTo(kept < 0 ? steps().length - 1 : kept)
      setArriving(true)
    },
  }
}

/** The steps and words of the scenario's own guide, or of the experiment with its knobs as they are. */
function createTelling(
  model: Model,
  own: Accessor<ReturnType<typeof ownGuide>>,
): Pick<Guide, 'steps' | 'words'> {
  const outcome = createMemo((): Outcome | undefined => {
    const [card, scenario] = [model.experiment(), model.run()?.opening.scenario]
    const isOpen = card?.kind === 'simulated' && scenario !== undefined && !model.isSwitching()
    return isOpen ? outcomeOf(card.staging, scenario) : undefined
  })
  const usual = (): readonly Step[] => model.experiment()?.steps ?? noSteps
  return {
    steps: createMemo(() => {
      const ending = outcome()
      return own()?.steps ?? (ending === undefined ? usual() : stepsTo(ending, usual()))
    }),
    words: () => {
      const [ending, words] = [outcome(), model.words().experiments[model.experiment()?.id ?? '']]
      return own()?.words ?? (ending && words ? wordsTo(ending, usual(), words) : words)
    },
  }
}

function warnOfUnknownTargets(model: Model): void {
  const opening = model.run()?.opening
  const guide = opening?.scenario.guide
  if (opening === undefined || guide === undefined) return
  const unknown = unknownTargets(guide, [...opening.nodes, ...opening.clients])
  if (unknown.length === 0) return
  model.notices.tell(texts.share.unknownTargets(unknown.slice(0, 5).join(', ')), 'error')
}

/** Where the steps are in the run. Nowhere while another experiment opens: the run is not yet its own. */
function createPlaces(model: Model, steps: Accessor<readonly Step[]>): Accessor<readonly Place[]> {
  return createMemo<readonly Place[]>((before) => {
    if (model.isSwitching()) return []
    const run = model.run()
    const traced = model.traced()
    if (traced !== undefined) return tracedPlaces(traced, steps())
    if (run === undefined || run.opening.world === 'live') return []
    // A run that is executed again after an edit keeps its places until it is complete.
    if (model.recording.judged() === undefined) return before
    const stored = model.recording.stored?.places ?? []
    const isStored =
      stored.length === steps().length && steps().every(({ id }, i) => id === stored[i]?.step)
    if (!isStored) return placesOf(run, steps())
    return stored.map(({ row, names, isFound }) => ({ row, names: new Map(names), isFound }))
  }, [])
}

/**
 * Whether the task of a step is done. Once the reader has changed the run so that it will be, the player goes
 * there. The task counts as done when it has arrived.
 */
function createTask(
  model: Model,
  step: Accessor<Step | undefined>,
  place: Accessor<Place | undefined>,
): Accessor<boolean> {
  const row = createMemo(() => {
    const [run, judged, from, ask] = [model.run(), model.recording.judged(), place(), step()?.ask]
    const isTask = ask !== undefined && 'task' in ask
    return isTask && run && judged && from ? doneAt(run, ask, from, judged.verdicts) : undefined
  })
  createEffect(
    on(row, (there) => there !== undefined && model.player.travel(there), { defer: true }),
  )
  return createMemo(() => model.player.shown().row >= (row() ?? Number.POSITIVE_INFINITY))
}

function knobsOf(model: Model): readonly Knob[] {
  const card = model.experiment()
  const isOpen = card?.kind === 'simulated' && !model.isSwitching()
  return (isOpen ? card.staging.knobs : undefined) ?? []
}

/** The guide of a scenario in the form of all others. Its steps are numbered. */
function ownGuide(
  guide: OwnGuide | undefined,
): { readonly steps: readonly Step[]; readonly words: ExperimentWords } | undefined {
  if (guide === undefined) return undefined
  const { title, summary = '', steps } = guide
  return {
    steps: steps.map((step, i) => ({ ...step, id: String(i) })),
    words: { title, summary, steps: Object.fromEntries(steps.map(({ words }, i) => [i, words])) },
  }
}

/** Whether an answer is the right one. */
export function isRight({ right }: Question, answer: string, meaning: Guide['meaning']): boolean {
  return meaning(answer) === meaning(right)
}

/** A target with its names replaced: `leader>n1` points at a link. */
function resolved(target: string, meaning: Guide['meaning']): string {
  return target.split('>').map(meaning).join('>')
}
