import '../../../styles/architecture.css'
import { createMemo, Index, type JSX, Show } from 'solid-js'
import { keepEqual } from '../../../app/keep-equal.ts'
import type { Moment } from '../../../playback/player.ts'
import type { Rect } from '../../../stage/geometry.ts'
import { createSize, unmeasured } from '../../../parts/size.ts'
import type { PictureInput } from '../../picture-input.ts'
import { CardView } from './card-view.tsx'
import { type Card, tiersOfCards } from './cards.ts'
import { contentsOf } from './contents.ts'
import { type Curve, curveBetween, pathOf } from './curves.ts'
import { layOut } from './layout.ts'
import { Messages } from './messages.tsx'
import { recentFlights, usedLinks } from './traffic.ts'

const nowhere: Rect = { x: 0, y: 0, width: 0, height: 0 }

/**
 * Services and stores as cards in tiers, which fill their box and hold still. The cards follow `input`, and the
 * messages `moment`, which changes with every frame.
 */
export function Architecture(props: { input: PictureInput; moment: Moment }): JSX.Element {
  const [size, watch] = createSize(unmeasured)
  const input = createMemo(() => props.input)
  const tiers = createMemo<readonly (readonly Card[])[]>((before) => {
    const { run, cast } = input()
    const servers = cast.filter((id) => !run.isClient(id))
    return keepEqual(before, tiersOfCards(run, servers))
  })
  const cards = createMemo(() => tiers().flat())
  const numbers = createMemo(
    () => new Map(cards().flatMap(({ members }, i) => members.map((id) => [id, i]))),
  )
  const areas = createMemo(() =>
    layOut(
      tiers().map(({ length }) => length),
      size(),
    ).flat(),
  )
  const areaOf = (card: number): Rect => areas()[card] ?? nowhere
  const curveOf = (from: number, to: number): Curve =>
    curveBetween(areaOf(from), areaOf(to), size().width)
  const recent = createMemo(() => recentFlights(input().run, input().moment.row))
  const contents = createMemo(() => contentsOf(input(), cards(), recent()))
  return (
    <div class="architecture" data-testid="tiers" ref={watch}>
      <svg class="server-links" aria-hidden="true">
        <Index each={usedLinks(input().run, input().moment.row, recent(), numbers())}>
          {(link) => (
            <path classList={{ cut: link().isCut }} d={pathOf(curveOf(link().from, link().to))} />
          )}
        </Index>
      </svg>
      <Index each={size().width > 0 ? cards() : []}>
        {(card, i) => (
          <Show when={contents()[i]}>
            {(shown) => <CardView card={card()} contents={shown()} area={areaOf(i)} />}
          </Show>
        )}
      </Index>
      <Messages
        run={input().run}
        moment={props.moment}
        cards={numbers()}
        curveOf={curveOf}
        width={size().width}
      />
    </div>
  )
}
