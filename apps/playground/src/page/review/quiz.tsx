import { createSignal, For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { Link } from '../parts/link.tsx'
import { CodeText } from '../parts/prose.tsx'
import { language, texts } from '../texts.ts'
import { applyChange, changeByAnswer } from './answers.ts'
import { MomentLink } from './moment-link.tsx'
import { openQuestions, type ReviewQuestion } from './question.ts'

/** Asks questions until each has had its right answer. One that is answered wrongly goes to the end of the queue. */
export function Quiz(props: {
  questions: readonly ReviewQuestion[]
  chapter?: string
}): JSX.Element {
  const { right, wrong } = useApp().answered
  // Each turn is a new object, so that an immediately repeated question is remounted.
  const turnsOf = (all: readonly ReviewQuestion[]) => all.map((question) => ({ question }))
  const [queue, setQueue] = createSignal(
    turnsOf(openQuestions(props.questions, right.ids(), wrong.ids())),
  )
  const wasEmpty = props.questions.length === 0
  const [hasMoved, setHasMoved] = createSignal(false)
  const advance = (question: ReviewQuestion): void => {
    setHasMoved(true)
    const later = [...queue().slice(1), ...turnsOf([question])]
    // This also drops what another tab has answered.
    setQueue(later.filter((turn) => !right.ids().has(turn.question.id)))
  }
  // The new round is stored, so it goes on after a visit to a lesson.
  const restart = (): void => {
    right.remove(...props.questions.map(({ id }) => id))
    setQueue(turnsOf(props.questions))
  }
  return (
    <section class="quiz" data-testid="quiz">
      <Show
        when={queue()[0]}
        keyed
        fallback={
          <>
            <h2 role="status">{wasEmpty ? texts.course.nothingWrong : texts.course.allRight}</h2>
            <Show when={props.chapter}>
              <div class="row">
                <button type="button" class="button large" onClick={restart}>
                  {texts.course.restart}
                </button>
                <Link to={{ tab: 'sheet', chapter: props.chapter }} class="button large">
                  {texts.course.sheet}
                </Link>
              </div>
            </Show>
          </>
        }
      >
        {({ question }) => (
          <Turn
            question={question}
            left={queue().length}
            takesFocus={hasMoved()}
            next={() => advance(question)}
          />
        )}
      </Show>
    </section>
  )
}

function Turn(props: {
  question: ReviewQuestion
  left: number
  takesFocus: boolean
  next: () => void
}): JSX.Element {
  const { answered } = useApp()
  const { id, en } = props.question
  const words = () => props.question[language()]
  const wasWrong = answered.wrong.ids().has(id)
  const [chosen, setChosen] = createSignal<number>()
  const choose = (choice: number): void => {
    setChosen(choice)
    applyChange(answered, changeByAnswer(id, choice === 0))
  }
  const stateOf = (choice: number): string | undefined => {
    if (chosen() === undefined) return undefined
    return choice === 0 ? 'right' : choice === chosen() ? 'wrong' : undefined
  }
  return (
    <>
      <p class="meta">
        {texts.course.left(props.left)}
        {wasWrong && ` · ${texts.course.missedBefore}`}
      </p>
      <h2
        tabindex="-1"
        data-question={id}
        ref={(heading) => props.takesFocus && focusSoon(heading)}
      >
        <CodeText text={words().ask} />
      </h2>
      <For each={shuffled(en.choices.length)}>
        {(choice) => (
          <button
            type="button"
            class="button large choice"
            data-grade={stateOf(choice)}
            disabled={chosen() !== undefined}
            onClick={() => choose(choice)}
          >
            <CodeText text={words().choices[choice] ?? ''} />
            {stateOf(choice) === 'right' && ' ✓'}
          </button>
        )}
      </For>
      <div aria-live="polite">
        <Show when={chosen() !== undefined}>
          <p class="answer">
            <strong>{chosen() === 0 ? texts.lesson.right : texts.lesson.wrong}</strong>{' '}
            <CodeText text={words().why} /> {chosen() !== 0 && texts.course.comesBack}
          </p>
          <div class="row">
            <button
              type="button"
              class="button large primary"
              ref={focusSoon}
              onClick={() => props.next()}
            >
              {texts.course.nextQuestion}
            </button>
            <MomentLink question={props.question} />
          </div>
        </Show>
      </div>
    </>
  )
}

/** The control that had the focus is gone or disabled. Its successor is not in the document yet. */
function focusSoon(element: HTMLElement): void {
  queueMicrotask(() => element.focus())
}

/** The numbers below `length` in a random order. */
function shuffled(length: number): readonly number[] {
  return Array.from({ length }, (_, choice) => ({ choice, key: Math.random() }))
    .toSorted((a, b) => a.key - b.key)
    .map(({ choice }) => choice)
}
