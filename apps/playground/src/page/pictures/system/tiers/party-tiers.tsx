import { createMemo, Index, type JSX, Show } from 'solid-js'
import { keepEqual } from '../../../app/keep-equal.ts'
import { epochVariable } from '../../../stage/canvas-theme.ts'
import type { Point } from '../../../stage/geometry.ts'
import type { PictureInput } from '../../picture-input.ts'
import { MessageArrow } from '../../svg-parts.tsx'
import { labelAreas } from './labels.ts'
import { type Link, linksOf } from './links.ts'
import { introducedTiers, type Party, tiersOf } from './parties.ts'
import { PartyCard } from './party-card.tsx'
import { type Placement, Tiers } from './tiers.tsx'

const labelsMax = { columns: 6, rows: 3 } as const
/** The part of its last stretch at which a lost message ends. */
const lostAt = 0.6

/** Each party as a card with what it holds, and its recent requests. A lesson draws those that it has named so far. */
export function PartyTiers(props: {
  input: PictureInput
  open: (group: string) => void
}): JSX.Element {
  const all = createMemo<readonly (readonly Party[])[]>((before) =>
    keepEqual(before, tiersOf(props.input)),
  )
  const tiers = createMemo(() => introducedTiers(props.input, all()))
  return (
    <div class="parties">
      <Tiers
        tiers={tiers().map((parties) => parties.map(({ name }) => name))}
        card={(name) => (
          <Show
            when={all()
              .flat()
              .find((party) => party.name === name)}
          >
            {(party) => <PartyCard input={props.input} party={party()} open={props.open} />}
          </Show>
        )}
      >
        {(placement) => (
          <Links
            links={linksOf(props.input, tiers(), labelsMax[placement.arrangement()])}
            placement={placement}
          />
        )}
      </Tiers>
    </div>
  )
}

function Links(props: { links: readonly Link[]; placement: Placement }): JSX.Element {
  const drawn = createMemo(() => {
    const routed = props.links
      .map((link) => ({ link, path: props.placement.route(link.from, link.to) }))
      .filter(({ path }) => path.length > 0)
    const areas = labelAreas(
      routed.map(({ link, path }) => ({ path, lines: link.lines.map(({ text }) => text) })),
      props.placement.cards(),
      props.placement.widthPx(),
    )
    return routed.map((one, i) => ({ ...one, area: areas[i] }))
  })
  return (
    <>
      <svg aria-hidden="true">
        <Index each={drawn()}>
          {(one) => (
            <g
              classList={{
                earlier: one().link.lines.length === 0,
                'within-tier': one().link.isWithinTier,
              }}
            >
              <MessageArrow
                {...one().link}
                receiver={one().link.to}
                path={(one().link.state === 'lost' ? cutShort(one().path) : one().path).map(
                  ({ x, y }) => [x, y] as const,
                )}
              />
            </g>
          )}
        </Index>
      </svg>
      <Index each={drawn().filter(({ link }) => link.lines.length > 0)}>
        {(one) => (
          <ul
            class="link-label"
            style={{
              '--epoch': epochVariable(one().link.colour),
              left: `${one().area?.x}px`,
              top: `${one().area?.y}px`,
              width: `${one().area?.width}px`,
            }}
          >
            <Index each={one().link.lines}>
              {(line) => (
                <li>
                  <Show when={line().number}>
                    <b>{line().number}</b>
                  </Show>
                  {line().text}
                </li>
              )}
            </Index>
          </ul>
        )}
      </Index>
    </>
  )
}

/** A path that ends within its longest stretch, far from any card. */
function cutShort(path: readonly Point[]): readonly Point[] {
  const kept = path.slice(0, Math.floor(path.length / 2))
  const [from, to] = [kept.at(-1), path[kept.length]]
  if (from === undefined || to === undefined) return path
  return [...kept, { x: from.x + (to.x - from.x) * lostAt, y: from.y + (to.y - from.y) * lostAt }]
}
