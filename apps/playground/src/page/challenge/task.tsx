import type { ChallengeCard, Report } from '@lockstep/grader/internal'
import { cards } from '@lockstep/grader/internal/cards'
import { encodeLink } from '@lockstep/sim'
import { createSignal, For, type JSX, Show } from 'solid-js'
import { homeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import { copyLink } from '../app/history.ts'
import { Link } from '../parts/link.tsx'
import { Prose } from '../parts/prose.tsx'
import { challengeTexts } from '../app/challenge-texts.ts'
import type { Source } from './source.ts'
import { wordsOf } from '../app/challenge-words.ts'

interface Props {
  card: ChallengeCard
  source: Source
  report: Report | undefined
}

/** The task with its goals, hints and explanation. */
export function Task(props: Props): JSX.Element {
  const app = useApp()
  const { card, source } = props
  const words = () => wordsOf(card)
  const [hints, setHints] = createSignal(0)
  const isPassed = (): boolean => props.report?.result === 'passed'
  const share = (): void => {
    const link = encodeLink({ code: source.code() })
    void copyLink(app, { ...homeAddress, screen: 'challenge', challenge: card.id, link })
  }
  return (
    <aside class="story-panel panel" aria-label={challengeTexts.task}>
      <div class="story-head">
        <h1>{words().title}</h1>
        <Show when={card.id !== 'blank'}>
          <p class="meta">{challengeTexts.place(cards.indexOf(card) + 1, cards.length - 1)}</p>
        </Show>
      </div>
      <div class="task">
        <For each={words().task}>{(paragraph) => <Prose text={paragraph} />}</For>
      </div>
      <Goals card={card} report={props.report} />
      <div class="hints" aria-live="polite">
        <For each={words().hints.slice(0, hints())}>{(hint) => <Prose text={hint} />}</For>
      </div>
      <div class="row">
        <button
          type="button"
          class="button large"
          data-testid="hint"
          disabled={hints() >= words().hints.length}
          onClick={() => setHints(hints() + 1)}
        >
          {challengeTexts.hint}
        </button>
        <Show when={card.solution !== card.starter}>
          <button
            type="button"
            class="button large"
            data-testid="solution"
            onClick={source.showSolution}
          >
            {challengeTexts.solution}
          </button>
        </Show>
        <button type="button" class="button large" data-testid="copy-code-link" onClick={share}>
          {challengeTexts.copyLink}
        </button>
      </div>
      <Show when={isPassed() || source.kind() === 'solution'}>
        <div class="takeaways" data-testid="explanation">
          <h2>{challengeTexts.why}</h2>
          <Prose text={words().explanation} />
        </div>
      </Show>
      <Show when={isPassed() && cards[cards.indexOf(card) + 1]}>
        {(next) => (
          <Link to={{ screen: 'challenge', challenge: next().id }}>
            {challengeTexts.next(wordsOf(next()).title)}
          </Link>
        )}
      </Show>
      <Reference card={card} />
    </aside>
  )
}

function Goals(props: Omit<Props, 'source'>): JSX.Element {
  const stateOf = (id: string): 'met' | 'missed' | 'open' => {
    if (props.report?.result === 'passed') return 'met'
    return props.report?.goal === id ? 'missed' : 'open'
  }
  return (
    <div class="goals">
      <h2>{challengeTexts.toPass}</h2>
      <ul>
        <For each={props.card.goals}>
          {({ id }) => (
            <li data-grade={stateOf(id)}>
              <span aria-hidden="true">{{ met: '✓', missed: '✕', open: '·' }[stateOf(id)]}</span>
              {wordsOf(props.card).goals[id]}
            </li>
          )}
        </For>
      </ul>
    </div>
  )
}

/** The node API reference, related lessons, and a note on where the code runs. */
function Reference(props: { card: ChallengeCard }): JSX.Element {
  const { model } = useApp()
  const { area, id, lessons = [] } = props.card
  return (
    <>
      <Show when={area === 'protocols'}>
        <details class="node-help" open>
          <summary>{challengeTexts.nodeHelp}</summary>
          <For each={challengeTexts.nodeLines}>{(line) => <Prose text={line} />}</For>
        </details>
      </Show>
      <span class="spring" />
      <div class="small-print">
        <For each={lessons}>
          {(experiment) => (
            <Link to={{ screen: 'lesson', experiment }}>
              {challengeTexts.lesson(model.words().experiments[experiment]?.title ?? experiment)}
            </Link>
          )}
        </For>
        <strong>{challengeTexts.contained}</strong>
        <Prose text={challengeTexts.terminal(id)} />
      </div>
    </>
  )
}
