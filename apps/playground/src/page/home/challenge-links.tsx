/** Links to the challenges from the map and from lessons. The cards are loaded lazily. */
import { type Accessor, createSignal, For, type JSX, Show } from 'solid-js'
import type { ChallengeCard } from '../../challenges/card.ts'
import { useApp } from '../app/context.ts'
import { Sketch } from './sketch.tsx'
import { Link } from '../parts/link.tsx'
import { challengeTexts } from '../app/challenge-texts.ts'
import { passKey, wordsOf } from '../app/challenge-words.ts'

const onMap = ['lock-fence', 'raft-commit', 'at-most-once', 'abd-register', 'paxos', 'blank']

function createCards(): Accessor<readonly ChallengeCard[]> {
  const [all, setAll] = createSignal<readonly ChallengeCard[]>([])
  // Without the download there are no links. The page of the challenges says why.
  import('../../challenges/cards.ts').then(
    ({ cards }) => setAll(cards),
    () => {},
  )
  return all
}

/** The challenges as a tile of the map. */
export function ChallengeTile(): JSX.Element {
  const { finished } = useApp()
  const cards = createCards()
  const graded = (): readonly ChallengeCard[] => cards().filter(({ id }) => id !== 'blank')
  const passed = (): number => graded().filter((card) => finished.ids().has(passKey(card))).length
  return (
    <section>
      <Link to={{ screen: 'challenge' }} data-testid="challenges">
        <Sketch kind="code" />
        <h2>{challengeTexts.onMap}</h2>
        <span class="meta">
          {cards().length > 0 && challengeTexts.progress(passed(), graded().length)}
        </span>
      </Link>
      <Titles cards={cards().filter(({ id }) => onMap.includes(id))} />
    </section>
  )
}

/** The challenges that follow the lesson. */
export function LessonChallenges(): JSX.Element {
  const { model } = useApp()
  const cards = createCards()
  const own = (): readonly ChallengeCard[] =>
    cards().filter(({ lessons }) => lessons?.includes(model.experiment()?.id ?? ''))
  return (
    <Show when={own().length > 0}>
      <div class="takeaways to-challenges">
        <h2>{challengeTexts.fromLesson}</h2>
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
