import type { JSX } from 'solid-js'
import { cardsOf } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import { Link } from '../parts/link.tsx'
import { texts } from '../texts.ts'
import type { ReviewQuestion } from './question.ts'

/** The link to the step of a lesson that shows the answer to a question. */
export function MomentLink(props: { question: ReviewQuestion }): JSX.Element {
  const { model } = useApp()
  const step = (): number => {
    const [card] = cardsOf(model, [props.question.lesson])
    return Math.max(0, card?.steps.findIndex(({ id }) => id === props.question.step) ?? 0)
  }
  return (
    <Link to={{ face: 'lesson', experiment: props.question.lesson, step: step() }} class="moment">
      {texts.course.seeIt} ›
    </Link>
  )
}
