import type { JSX } from 'solid-js'
import type { ChallengeCard } from '../../challenges/card.ts'
import { challengeTexts } from '../app/challenge-texts.ts'
import { passKey } from '../app/challenge-words.ts'
import { useApp } from '../app/context.ts'
import { Link } from '../parts/link.tsx'
import { createCards, gradedAmong, Titles } from './challenge-links.tsx'
import { Sketch } from './sketch.tsx'

const onMap = ['lock-fence', 'raft-commit', 'at-most-once', 'abd-register', 'paxos', 'blank']

/** The challenges as a tile of the map. */
export function ChallengeTile(): JSX.Element {
  const { finished } = useApp()
  const cards = createCards()
  const graded = (): readonly ChallengeCard[] => gradedAmong(cards())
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
