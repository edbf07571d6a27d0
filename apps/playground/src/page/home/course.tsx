import { For, type JSX, Show } from 'solid-js'
import { termOf } from '../../search/term.ts'
import type { ExperimentCard } from '../../session/protocol.ts'
import { cardsOf, groupOf } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import { type Chapter, chapters, coreLessons, nextLesson } from '../app/course.ts'
import type { Model } from '../app/model.ts'
import { titleOf } from '../app/scenarios.ts'
import { Link } from '../parts/link.tsx'
import { texts } from '../texts.ts'
import { Progress } from './progress.tsx'

/** The titles come after the catalogue. Until then a lesson would be shown by its id. */
function hasTitle(model: Model, { id }: ExperimentCard): boolean {
  return id in model.words().experiments
}

/** The link to the next lesson of the course, or to the course once it is complete. */
export function Continue(): JSX.Element {
  const { model, finished } = useApp()
  const card = () =>
    cardsOf(model, [nextLesson(finished.ids()) ?? '']).find((one) => hasTitle(model, one))
  const hasBegun = (): boolean => coreLessons.some((id) => finished.ids().has(id))
  return (
    <Show when={card()} fallback={<Link to={{ tab: 'course' }}>{texts.course.tabs.course}</Link>}>
      {(next) => (
        <Link to={{ screen: 'lesson', experiment: next().id }} data-testid="continue">
          {hasBegun() ? texts.course.resume(termOf(titleOf(model, next()))) : texts.course.begin}
        </Link>
      )}
    </Show>
  )
}

/** The chapters with the reader's progress. The one with the next lesson is open. */
export function Course(): JSX.Element {
  const { model } = useApp()
  const isKnown = (): boolean =>
    model.welcome() !== undefined &&
    cardsOf(model, coreLessons).every((card) => hasTitle(model, card))
  return (
    <Show when={isKnown()} fallback={<p class="meta">{texts.loading}</p>}>
      <div class="course">
        <ol>
          <For each={chapters}>
            {(chapter, i) => <ChapterItem chapter={chapter} number={i() + 1} />}
          </For>
        </ol>
        <Progress />
      </div>
    </Show>
  )
}

function ChapterItem(props: { chapter: Chapter; number: number }): JSX.Element {
  const { model, finished } = useApp()
  const title = (): string => texts.course.chapters[props.chapter.id]
  const all = (): number => props.chapter.lessons.length
  const done = (): number => props.chapter.lessons.filter((id) => finished.ids().has(id)).length
  const optional = (): readonly ExperimentCard[] =>
    (model.welcome()?.experiments ?? []).filter(
      (card) => props.chapter.groups.includes(groupOf(card)) && !coreLessons.includes(card.id),
    )
  return (
    <li data-chapter={props.chapter.id}>
      <details open={props.chapter.lessons.includes(nextLesson(finished.ids()) ?? '')}>
        <summary>
          <span class="number">{props.number}</span>
          <strong>{title()}</strong>
          <progress value={done()} max={all()} aria-hidden="true" />
          <span class="count">
            {done()} / {all()}
          </span>
        </summary>
        <Lessons cards={cardsOf(model, props.chapter.lessons)} />
        <Show when={optional().length > 0}>
          <details class="optional">
            <summary>{texts.course.optionalLessons(optional().length)}</summary>
            <Lessons cards={optional()} />
          </details>
        </Show>
        <p class="row">
          <For each={['quiz', 'sheet'] as const}>
            {(tab) => (
              <Link to={{ tab, chapter: props.chapter.id }} class="button">
                {texts.course[tab]}
              </Link>
            )}
          </For>
        </p>
      </details>
    </li>
  )
}

function Lessons(props: { cards: readonly ExperimentCard[] }): JSX.Element {
  const { model, finished } = useApp()
  return (
    <ul class="lessons">
      <For each={props.cards}>
        {(card) => (
          <li>
            <Link
              to={{ screen: 'lesson', experiment: card.id }}
              data-experiment={card.id}
              aria-current={card.id === nextLesson(finished.ids()) ? 'step' : undefined}
            >
              <span class="tick">
                <Show when={finished.ids().has(card.id)}>
                  <span aria-hidden="true">✓</span>
                  <span class="sr-only">{texts.home.done}</span>
                </Show>
              </span>
              <span class="what">{titleOf(model, card)}</span>
              <span class="count">{texts.home.minutes(card.minutes)}</span>
            </Link>
          </li>
        )}
      </For>
    </ul>
  )
}

/** Links to the quiz after a chapter's last lesson. */
export function ChapterEnd(): JSX.Element {
  const { model } = useApp()
  const ended = () => chapters.find(({ lessons }) => lessons.at(-1) === model.experiment()?.id)
  return (
    <Show when={ended()}>
      {(chapter) => (
        <div class="takeaways">
          <h2>{texts.course.chapterEnd}</h2>
          <Link to={{ tab: 'quiz', chapter: chapter().id }} class="button" data-testid="to-quiz">
            {texts.course.quizOf(texts.course.chapters[chapter().id])}
          </Link>
        </div>
      )}
    </Show>
  )
}
