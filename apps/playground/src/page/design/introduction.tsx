import { For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { labOf } from '../app/lab.ts'
import { titleOf } from '../app/scenarios.ts'
import { noteOf, systemName } from '../form/words.ts'
import { Link } from '../parts/link.tsx'
import { designWords } from '../form/design-words.ts'

/** The name of the lab, and what to do with it. */
export function DesignHead(): JSX.Element {
  const { model } = useApp()
  return (
    <Show when={labOf(model)}>
      {(lab) => (
        <div class="design-head">
          <h2>{systemName(lab())}</h2>
          <p>{noteOf(lab())}</p>
        </div>
      )}
    </Show>
  )
}

/** The lessons of the lab. */
export function Stories(): JSX.Element {
  const { model } = useApp()
  const lessons = () =>
    model.catalogue()?.experiments.filter(({ area }) => area === labOf(model)?.name)
  return (
    <Show when={lessons()?.length}>
      <nav class="stories" aria-label={designWords.stories}>
        <h2>{designWords.stories}</h2>
        <For each={lessons()}>
          {(card) => (
            <Link to={{ screen: 'lesson', experiment: card.id }}>{titleOf(model, card)}</Link>
          )}
        </For>
      </nav>
    </Show>
  )
}
