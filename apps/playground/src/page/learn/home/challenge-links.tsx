import type { ChallengeCard } from '@lockstep/grader/internal'
import { cards } from '@lockstep/grader/internal/cards'
import { For, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { Link } from '../../parts/link.tsx'
import { wordsOf } from '../../app/challenge-words.ts'
import { texts } from '../../texts.ts'

/** The challenges that follow the lesson. */
export function LessonChallenges(): JSX.Element {
  const { model } = useApp()
  const own = (): readonly ChallengeCard[] =>
    cards.filter(({ lessons }) => lessons?.includes(model.experiment()?.id ?? ''))
  return (
    <Show when={own().length > 0}>
      <div class="takeaways to-challenges">
        <h2>{texts.lesson.challenges}</h2>
        <Titles cards={own()} />
      </div>
    </Show>
  )
}

function Titles(props: { cards: readonly ChallengeCard[] }): JSX.Element {
  return (
    <ul>
      <For each={props.cards}>
        {(card) => (
          <li>
            <Link to={{ screen: 'challenge', challenge: card.id }} data-challenge={card.id}>
              {wordsOf(card).title}
            </Link>
          </li>
        )}
      </For>
    </ul>
  )
}
