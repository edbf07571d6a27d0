import { For, type JSX, Show } from 'solid-js'
import { termOf } from '../../search/term.ts'
import type { Address } from '../app/address.ts'
import { type Group, groupsOf } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import type { Model } from '../app/model.ts'
import { titleOf } from '../app/scenarios.ts'
import { ChallengeTile } from './challenge-tile.tsx'
import { Link } from '../parts/link.tsx'
import { texts } from '../texts.ts'
import { Sketch, type SketchKind } from './sketch.tsx'

/** A topic on the map, and the step that explains it. */
interface Chip extends Pick<Address, 'experiment' | 'step'> {
  readonly name: string
}

/** An area that puts fewer topics on the map is filled up with the terms of its first lessons. */
const chipsMin = 7

/** Every area, with its topics by name. */
export function AreaMap(): JSX.Element {
  const { model, finished } = useApp()
  const done = ({ cards }: Group): number => cards.filter(({ id }) => finished.ids().has(id)).length
  return (
    <nav class="map" aria-label={texts.home.areas}>
      <For each={groupsOf(model)}>
        {(group) => (
          <section>
            <Link to={{ area: group.name }} data-area={group.name}>
              <Sketch kind={sketchOf(group)} />
              <h2>{group.title}</h2>
              <span class="meta">{texts.home.progress(done(group), group.cards.length)}</span>
            </Link>
            <ul>
              <For each={chipsOf(model, group)}>
                {({ name, experiment, step }) => (
                  <li>
                    <Link to={{ screen: 'lesson', experiment, step }} data-experiment={experiment}>
                      {name}
                    </Link>
                  </li>
                )}
              </For>
            </ul>
          </section>
        )}
      </For>
      <Show when={model.welcome()}>
        <ChallengeTile />
      </Show>
    </nav>
  )
}

function chipsOf(model: Model, { cards }: Group): readonly Chip[] {
  const chosen = cards.map(({ id, steps }) =>
    (model.words().experiments[id]?.topics ?? [])
      .filter(({ isOnMap }) => isOnMap)
      .map(({ name, step }) => ({
        name,
        experiment: id,
        step: Math.max(
          0,
          steps.findIndex((one) => one.id === step),
        ),
      })),
  )
  let missing = chipsMin - chosen.flat().length
  return cards.flatMap((card, i) => {
    const own = chosen[i] ?? []
    if (own.length > 0 || missing-- <= 0) return own
    return [{ name: termOf(titleOf(model, card)), experiment: card.id, step: 0 }]
  })
}

const sketches: ReadonlyMap<string, SketchKind> = new Map([
  ['zab', 'logs'],
  ['lock', 'lanes'],
  ['tx', 'phases'],
  ['patterns.creational', 'products'],
  ['patterns.structural', 'wrappers'],
  ['patterns.principles', 'inheritance'],
  ['framework.framework', 'container'],
])

/** The area's own thumbnail, or else the main picture of its first lesson. */
function sketchOf({ name, cards: [first] }: Group): SketchKind {
  const picture = first?.kind === 'simulated' ? (first.staging.pictures?.[0] ?? 'ring') : 'sequence'
  return sketches.get(name) ?? picture
}
