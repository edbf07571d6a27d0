import type { Question } from '@lockstep/sim'
import { For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { isRight } from '../app/guide.ts'
import { texts } from '../texts.ts'
import { GuideText } from '../pictures/guide-text.tsx'

/** The question or the task of a step. */
export function StepQuestion(): JSX.Element {
  const { guide } = useApp()
  const step = () => guide.steps()[guide.index()]
  const words = () => guide.words()?.steps[step()?.id ?? '']
  const question = (): Question | undefined => {
    const ask = step()?.ask
    return ask !== undefined && 'choices' in ask ? ask : undefined
  }
  /** A task to violate a check is done with the lesson's knob. Any other needs a fault. */
  const needsFault = (): boolean => {
    const ask = step()?.ask
    if (ask === undefined || !('task' in ask)) return false
    return typeof ask.task === 'string' || !('violated' in ask.task) || guide.knobs().length === 0
  }
  return (
    <Show when={step()?.ask}>
      <div class="ask" data-testid="ask">
        <h2>
          <GuideText text={words()?.ask ?? ''} />
        </h2>
        <Show when={question()}>
          {(current) => (
            <div class="row wrap">
              <For each={current().choices}>
                {(choice) => <Choice choice={choice} question={current()} />}
              </For>
            </div>
          )}
        </Show>
        <Show when={needsFault()}>
          <p class="meta">{texts.lesson.faultHow}</p>
        </Show>
        <Show when={guide.isSolved()}>
          <p class="answer">
            <strong>{verdict()}</strong> <GuideText text={words()?.answer ?? ''} />
          </p>
        </Show>
      </div>
    </Show>
  )

  function verdict(): string {
    const current = question()
    if (current === undefined) return texts.lesson.done
    return isRight(current, guide.answer() ?? '', guide.resolveAlias)
      ? texts.lesson.right
      : texts.lesson.wrong
  }
}

function Choice(props: { choice: string; question: Question }): JSX.Element {
  const { guide } = useApp()
  const words = () => guide.words()?.steps[guide.steps()[guide.index()]?.id ?? '']
  const text = (): string => {
    // A choice in a user's guide may collide with a property of `Object.prototype`.
    const choices = new Map(Object.entries(words()?.choices ?? {}))
    // Any other choice is a participant, an alias bound by a step, or a number.
    return (
      choices.get(props.choice) ??
      (Number.isNaN(Number(props.choice)) ? `{${props.choice}}` : props.choice)
    )
  }
  const stateOf = (): string | undefined => {
    if (!guide.isSolved()) return undefined
    if (isRight(props.question, props.choice, guide.resolveAlias)) return 'right'
    return guide.answer() === props.choice ? 'wrong' : undefined
  }
  return (
    <button
      type="button"
      class="button choice"
      data-grade={stateOf()}
      aria-pressed={guide.answer() === props.choice}
      onClick={() => guide.choose(props.choice)}
    >
      <Show when={stateOf() === 'right'}>✓ </Show>
      <GuideText text={text()} isPlain />
    </button>
  )
}
