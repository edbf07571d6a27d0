import '../../../styles/tiers.css'
import { createMemo, createSignal, For, Index, type JSX, onCleanup } from 'solid-js'
import type { Point, Rect } from '../../../stage/geometry.ts'
import { createSize } from '../../../parts/size.ts'
import { type Arrangement, routeOf } from './routes.ts'

/** Where the cards have come to stand. */
export interface Placement {
  /** The corners of the arrow between two cards, by their names. Empty until both are measured. */
  readonly route: (from: string, to: string) => readonly Point[]
  readonly cards: () => readonly Rect[]
  readonly widthPx: () => number
  readonly arrangement: () => Arrangement
}

interface Props {
  /** The names of the cards, with the callers first and the stores last. */
  tiers: readonly (readonly string[])[]
  card: (name: string) => JSX.Element
  /** What lies over the cards: arrows and their labels. */
  children: (placement: Placement) => JSX.Element
}

/** The width that a tier needs beside the others, with its gap. */
const tierMinPx = 250

/** Services and stores as cards in tiers, with arrows between them. */
export function Tiers(props: Props): JSX.Element {
  const [size, watchSize] = createSize()
  const [areas, watch] = createAreas()
  const arrangement = createMemo(
    (): Arrangement => (size().width >= props.tiers.length * tierMinPx ? 'columns' : 'rows'),
  )
  const cards = (): readonly Rect[] => [...areas().values()]
  const route: Placement['route'] = (from, to) => {
    const [a, b] = [areas().get(from), areas().get(to)]
    return a && b ? routeOf(a, b, cards(), arrangement()) : []
  }
  return (
    <div
      class="tiers"
      data-arrangement={arrangement()}
      data-testid="tiers"
      ref={(element) => {
        watchSize(element)
        watch(element)
      }}
    >
      <Index each={props.tiers}>
        {(tier) => (
          <div class="tier">
            <For each={tier()}>
              {(name) => (
                <div class="tier-card" data-party={name} ref={watch}>
                  {props.card(name)}
                </div>
              )}
            </For>
          </div>
        )}
      </Index>
      {props.children({ route, cards, arrangement, widthPx: () => size().width })}
    </div>
  )
}

/** The areas of the cards within their tiers, and the `ref` for both. One card's new size can move all others. */
function createAreas(): [() => ReadonlyMap<string, Rect>, (element: HTMLElement) => void] {
  const [areas, setAreas] = createSignal<ReadonlyMap<string, Rect>>(new Map())
  const watched = new Set<HTMLElement>()
  const measure = (): void => {
    const measured = new Map<string, Rect>()
    for (const { dataset, offsetLeft: x, offsetTop: y, offsetWidth, offsetHeight } of watched) {
      const { party } = dataset
      if (party !== undefined)
        measured.set(party, { x, y, width: offsetWidth, height: offsetHeight })
    }
    setAreas(measured)
  }
  const sizes = new ResizeObserver(measure)
  onCleanup(() => sizes.disconnect())
  const watch = (element: HTMLElement): void => {
    watched.add(element)
    sizes.observe(element)
    onCleanup(() => {
      watched.delete(element)
      sizes.unobserve(element)
      // The other cards move up without changing their size.
      requestAnimationFrame(measure)
    })
  }
  return [areas, watch]
}
