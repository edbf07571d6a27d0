import { For, type JSX, Show } from 'solid-js'
import { homeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import type { Model } from '../app/model.ts'
import { isOffGuide, openExperiment, runTitle, titleOf } from '../app/scenarios.ts'
import { lessonAfter } from '../app/catalogue.ts'
import { LessonChallenges } from '../home/challenge-links.tsx'
import { ChapterEnd } from '../home/course.tsx'
import { coreLessons } from '../app/course.ts'
import { texts } from '../texts.ts'
import { StepQuestion } from '../guide-text/step-question.tsx'
import { RunActions } from './run-actions.tsx'
import { Knobs } from './knobs.tsx'
import { Outcome } from './outcome.tsx'
import { GuideText } from '../guide-text/guide-text.tsx'
import { Takeaways } from './takeaways.tsx'

/** The guide panel: the current step, its question, and navigation. */
export function GuidePanel(): JSX.Element {
  const { model, guide } = useApp()
  const step = () => guide.steps()[guide.index()]
  const words = () => guide.words()?.steps[step()?.id ?? '']
  const isLast = (): boolean => guide.index() >= guide.steps().length - 1
  /** The names and values in the text come from the run. */
  const isWaiting = (): boolean =>
    guide.position() === undefined && (words()?.text.includes('{') ?? false)
  return (
    <aside class="story-panel panel" aria-label={texts.lesson.story}>
      <div class="story-head">
        <h1>{runTitle(model) ?? texts.product}</h1>
        <p class="meta">{aboutOf(model)}</p>
      </div>
      <Show when={step()}>
        <Dots />
        <div
          class="story-step"
          classList={{ waiting: isWaiting() }}
          aria-live="polite"
          data-testid="step"
        >
          <p class="story-text">
            <GuideText text={words()?.text ?? ''} />
          </p>
          <Caveat />
          <StepQuestion />
          <Show when={guide.targets().includes('verdict')}>
            <Outcome />
          </Show>
          <Show when={isLast()}>
            <ChapterEnd />
          </Show>
        </div>
        <StepButtons isLast={isLast()} />
        {/* A knob changes the text of the step, so both must fit on one screen. */}
        <Knobs />
        <Show when={isLast()}>
          <div class="story-end">
            <Takeaways title={texts.lesson.remember} lines={guide.words()?.remember} />
            <LessonChallenges />
          </div>
        </Show>
      </Show>
      <span class="spring" />
      <Show when={guide.words()?.differs}>
        {(line) => <Takeaways title={texts.lesson.differs} lines={[line()]} />}
      </Show>
      <Show when={isLast()}>
        <Takeaways title={texts.lesson.elsewhere} lines={guide.words()?.elsewhere} />
      </Show>
      <RunActions />
    </aside>
  )
}

/** The buttons to the step before, and to the next step or lesson. */
function StepButtons(props: { isLast: boolean }): JSX.Element {
  const { guide } = useApp()
  return (
    <div class="row story-actions">
      <button
        type="button"
        class="button large"
        disabled={guide.index() === 0}
        onClick={() => guide.go(guide.index() - 1)}
      >
        {texts.lesson.back}
      </button>
      <Show when={!props.isLast} fallback={<NextLesson />}>
        <button
          type="button"
          class="button large primary"
          data-testid="next"
          onClick={() => guide.go(guide.index() + 1)}
        >
          {texts.lesson.next}
        </button>
      </Show>
    </div>
  )
}

/** Warns if the step no longer describes the run. */
function Caveat(): JSX.Element {
  const { model, guide } = useApp()
  const isMissing = (): boolean => guide.position()?.isFound === false
  return (
    <Show when={isMissing() || isOffGuide(model)}>
      <p class="story-missing">{isMissing() ? texts.lesson.missing : texts.lesson.changed}</p>
    </Show>
  )
}

/** The lesson's duration and prerequisites. */
function aboutOf(model: Model): string {
  const card = model.experiment()
  if (card === undefined) return ''
  const known = model.catalogue()?.experiments ?? []
  const before = known.filter(({ id }) => card.after.includes(id))
  const number = coreLessons.indexOf(card.id) + 1
  return texts.lesson.about(
    number === 0 ? texts.course.optional : texts.course.lessonOf(number, coreLessons.length),
    card.minutes,
    before.map((one) => titleOf(model, one)),
  )
}

/** The steps as dots. Each one leads to its step. */
function Dots(): JSX.Element {
  const { guide } = useApp()
  return (
    <div class="dots">
      <For each={guide.steps()}>
        {(_, i) => (
          <button
            type="button"
            class="dot"
            classList={{ past: i() < guide.index() }}
            aria-label={texts.lesson.toStep(i() + 1)}
            aria-current={i() === guide.index() ? 'step' : undefined}
            onClick={() => guide.go(i())}
          />
        )}
      </For>
      <span>{texts.lesson.stepOf(guide.index() + 1, guide.steps().length)}</span>
    </div>
  )
}

/** The next experiment, or the catalogue after the last one. */
function NextLesson(): JSX.Element {
  const { model, open } = useApp()
  const next = () => {
    const card = model.experiment()
    return card === undefined ? undefined : lessonAfter(model, card)
  }
  return (
    <button
      type="button"
      class="button large primary"
      data-testid="onward"
      onClick={() => {
        const card = next()
        if (card === undefined) open(homeAddress)
        else void openExperiment(model, card)
      }}
    >
      {((card) =>
        card === undefined ? texts.lesson.all : texts.lesson.onward(titleOf(model, card)))(next())}
    </button>
  )
}
