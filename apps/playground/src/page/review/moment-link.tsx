import { type JSX, Show } from 'solid-js'
import { cardsOf } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import { Link } from '../parts/link.tsx'
import { texts } from '../texts.ts'
import type { ReviewQuestion } from './question.ts'

/** The link to the step of a lesson that shows the answer to a question, once the lesson's steps are known. */
export function MomentLink(props: { question: ReviewQuestion }): JSX.Element {
  const { model } = useApp()
  return (
    <Show when={cardsOf(model, [props.question.lesson])[0]}>
      {(card) => {
        const step = (): number => card().steps.findIndex(({ id }) => id === props.question.step)
        return (
          <Link to={{ screen: 'lesson', experiment: card().id, step: step() }} class="moment">
            {texts.course.seeIt} ›
          </Link>
        )
      }}
    </Show>
  )
}
