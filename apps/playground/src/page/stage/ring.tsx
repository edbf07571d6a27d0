import '../styles/ring.css'
import type { NodeId } from '@lockstep/process'
import { createMemo, For, Index, type JSX, Show } from 'solid-js'
import { describeClient } from './accessible-name.ts'
import { epochVariable } from './canvas-theme.ts'
import { headingOf, lengthOf, pathOf, type Point, pointOn, type Segment } from './geometry.ts'
import { type PlacedMessage, placeLabels, placeMessages } from './glyph-places.ts'
import { glyphPath } from './glyphs.ts'
import { type Layout, routeOf } from './layout.ts'
import type { ShownLink } from './links.ts'
import { gateAt, type ShownMessage } from './messages.ts'
import { RingNode, type RingParticipant } from './ring-node.tsx'
import type { ShownTimer } from './timers.ts'

interface RingProps {
  readonly layout: Layout
  readonly width: number
  readonly participants: ReadonlyMap<NodeId, RingParticipant>
  readonly links: readonly ShownLink[]
  readonly messages: readonly ShownMessage[]
  readonly timers?: readonly ShownTimer[]
  /** The lines of partitions, at which messages are lost. */
  readonly lines?: readonly Segment[]
  /** What a click on a node does, in place of offering its actions. */
  readonly press?: (id: NodeId) => void
}

const glyphPx = 7
const gapPx = 11
const arcPx = 8

/** Peers with their links and messages. It knows no run, so the first page draws its cluster with it too. */
export function Ring(props: RingProps): JSX.Element {
  const messages = createMemo(() => placeMessages(props.messages, props.layout, props.lines ?? []))
  const centreOf = (id: NodeId): Point =>
    props.layout.nodes.get(id) ?? props.layout.clients.get(id) ?? { x: 0, y: 0 }
  return (
    <>
      <svg class="ring-links" aria-hidden="true">
        <Index each={props.links}>
          {(link) => (
            <Show when={routeOf(props.layout, link().from, link().to)}>
              {(route) => <Link link={link()} route={route()} />}
            </Show>
          )}
        </Index>
      </svg>
      <svg class="ring-messages" aria-hidden="true">
        <Index each={props.timers}>
          {(timer) => (
            <circle
              class="timer"
              r={props.layout.radius + arcPx}
              pathLength="1"
              stroke-dasharray={`${timer().left} 1`}
              transform={transformOf(centreOf(timer().id), -90)}
            />
          )}
        </Index>
        <Index each={messages()}>{(message) => <Message message={message()} />}</Index>
      </svg>
      <For each={[...props.layout.nodes.keys()]}>
        {(id) => (
          <Show when={props.participants.get(id)}>
            {(node) => (
              <RingNode
                node={node()}
                at={centreOf(id)}
                size={props.layout}
                press={props.press?.bind(null, id)}
              />
            )}
          </Show>
        )}
      </For>
      <For each={[...props.layout.clients.keys()]}>
        {(id) => (
          <Show when={props.participants.get(id)}>
            {(client) => <Client client={client()} at={centreOf(id)} />}
          </Show>
        )}
      </For>
      <svg class="ring-messages" aria-hidden="true">
        <Index each={placeLabels(messages(), props.layout, props.width)}>
          {(label) => (
            <text x={label().x} y={label().y}>
              {label().text}
            </text>
          )}
        </Index>
      </svg>
    </>
  )
}

function Client(props: { client: RingParticipant; at: Point }): JSX.Element {
  return (
    <button
      type="button"
      class="ring-client"
      classList={{ highlighted: props.client.isHighlighted === true }}
      data-participant={props.client.id}
      data-status={props.client.status}
      data-subject={props.client.isSubject ? '' : undefined}
      aria-label={describeClient(props.client)}
      aria-haspopup="menu"
      style={{ left: `${props.at.x}px`, top: `${props.at.y}px` }}
    >
      <span>{props.client.name}</span>
      <Show when={props.client.status === 'paused'}>
        <i class="ring-pause" />
      </Show>
    </button>
  )
}

/** A cut link has a gap with a slash, and an arrowhead if only one direction is cut. A held link has two bars. */
function Link(props: { link: ShownLink; route: Segment }): JSX.Element {
  const line = (): string => {
    const { route } = props
    if (props.link.cut === undefined) return pathOf(route)
    const gap = Math.min(0.2, gapPx / lengthOf(route))
    return (
      pathOf({ ...route, to: pointOn(route, 0.5 - gap) }) +
      pathOf({ ...route, from: pointOn(route, 0.5 + gap) })
    )
  }
  const markAt = (fraction: number): string =>
    transformOf(pointOn(props.route, fraction), headingOf(props.route))
  return (
    <g classList={{ highlighted: props.link.isHighlighted === true }} data-cut={props.link.cut}>
      <path d={line()} />
      <Show when={props.link.cut}>
        <path
          class="mark"
          transform={markAt(0.5)}
          d={`M-4 8L4-8${props.link.cut === 'both' ? '' : 'M-19-5l8 5l-8 5'}`}
        />
      </Show>
      <Show when={props.link.isHeld}>
        <path class="mark" transform={markAt(gateAt)} d="M0-8v16M5-8v16" />
      </Show>
      <Show when={props.link.note}>
        <text {...pointOn(props.route, 0.32)}>{props.link.note}</text>
      </Show>
    </g>
  )
}

/** A glyph, or the cross of a lost message. One that runs into a cut has no link, so it leaves a trail. */
function Message(props: { message: PlacedMessage }): JSX.Element {
  const isLost = (): boolean => props.message.cross !== undefined
  // A turned square would be a diamond.
  const isTurned = (): boolean =>
    !isLost() && !['square', 'diamond'].includes(props.message.glyph?.shape ?? '')
  return (
    <g style={{ color: epochVariable(props.message.glyph?.epoch) }} opacity={props.message.cross}>
      <Show when={props.message.loss === 'cut'}>
        <path class="trail" d={pathOf(props.message.trail)} />
      </Show>
      <path
        class={isLost() ? 'cross' : 'glyph'}
        transform={transformOf(props.message.at, isTurned() ? props.message.heading : 0)}
        d={
          isLost() ? 'M-6-6L6 6M6-6L-6 6' : glyphPath(props.message.glyph?.shape ?? 'disc', glyphPx)
        }
      />
    </g>
  )
}

function transformOf({ x, y }: Point, degrees: number): string {
  return `translate(${x} ${y}) rotate(${degrees})`
}
