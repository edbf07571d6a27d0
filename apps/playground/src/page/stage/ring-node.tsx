import '../styles/ring.css'
import { Index, type JSX, Show } from 'solid-js'
import { texts } from '../texts.ts'
import { nodeLabelOf } from './accessible-name.ts'
import type { NodeAppearance } from './appearance.ts'
import { epochVariable } from './canvas-theme.ts'
import type { Point } from './geometry.ts'
import type { NodeSize } from './layout.ts'
import type { LogEndCell } from './log-end.ts'

/** A participant as the ring draws it. */
export interface RingParticipant extends NodeAppearance {
  readonly log?: readonly LogEndCell[]
  readonly isSubject?: boolean
  readonly isHighlighted?: boolean
}

/** The least radii for a node's second and third lines. */
const radiusMinPx = { role: 22, note: 26 } as const
/** Smaller clock offsets get no mark. */
const clockOffsetUsMin = 1000
const sheetsMax = 5

/** A node as a button. Its shape shows its role, and its colour its epoch. Its accessible name leaves out the log, which changes all the time. */
export function RingNode(props: {
  node: RingParticipant
  at: Point
  size: NodeSize
  press: (() => void) | undefined
}): JSX.Element {
  const isDown = (): boolean => props.node.status === 'down'
  const role = (): string => {
    const { summary, status, role: own } = props.node
    if (summary === undefined) return texts.stage.starting
    return status === 'up' ? own : texts.stage.state[status]
  }
  return (
    <button
      type="button"
      class="ring-node"
      classList={{ highlighted: props.node.isHighlighted === true }}
      data-participant={props.node.id}
      data-node={props.node.id}
      data-status={props.node.status}
      data-role={isDown() ? '' : (props.node.summary?.role ?? '')}
      data-shape={props.node.summary?.shape}
      data-subject={props.node.isSubject ? '' : undefined}
      aria-haspopup={props.press ? undefined : 'menu'}
      style={{
        left: `${props.at.x}px`,
        top: `${props.at.y}px`,
        '--radius-px': `${props.size.radius}px`,
        '--letters': props.node.name.length,
        '--epoch': epochVariable(props.node.summary?.colour ?? props.node.summary?.epoch),
      }}
      onClick={() => props.press?.()}
    >
      <i class="sr-only">{nodeLabelOf(props.node)}</i>
      <strong aria-hidden="true">{props.node.name}</strong>
      <Show when={props.size.radius >= radiusMinPx.role}>
        <span aria-hidden="true">{role()}</span>
      </Show>
      <Show when={props.size.radius >= radiusMinPx.note && !isDown()}>
        <small aria-hidden="true">{props.node.note}</small>
      </Show>
      <Show when={!isDown()}>
        <Marks node={props.node} />
      </Show>
      <span class="ring-log" aria-hidden="true">
        <Index each={props.node.log}>
          {(cell) => (
            <code
              classList={{ committed: cell().isCommitted }}
              style={{ '--epoch': epochVariable(cell().epoch) }}
            >
              {cell().text}
            </code>
          )}
        </Index>
      </span>
    </button>
  )
}

/** The marks on a node's rim: a candidate's votes, a pause, a wrong clock, and writes that wait for their sync. */
export function Marks(props: {
  node: Pick<NodeAppearance, 'status' | 'summary' | 'clockOffset' | 'unsynced'>
}): JSX.Element {
  const votes = (): readonly boolean[] => {
    const { shape, votes: { granted = [], needed = 0 } = {} } = props.node.summary ?? {}
    const length = shape === 'dotted' ? Math.max(needed, granted.length) : 0
    return Array.from({ length }, (_, i) => i < granted.length)
  }
  // Half a turn of the clock's hand means a second or more.
  const turns = (): number =>
    (Math.sign(props.node.clockOffset) *
      Math.min(1, Math.sqrt(Math.abs(props.node.clockOffset) / 1e6))) /
    2
  return (
    <>
      <span class="ring-votes">
        <Index each={votes()}>{(isGranted) => <i classList={{ granted: isGranted() }} />}</Index>
      </span>
      <Show when={props.node.status === 'paused'}>
        <i class="ring-pause" />
      </Show>
      <Show when={Math.abs(props.node.clockOffset) >= clockOffsetUsMin}>
        <i class="ring-clock" style={{ rotate: `${turns()}turn` }} />
      </Show>
      <Show when={props.node.unsynced > 0}>
        <i class="ring-disk" style={{ '--sheets': Math.min(sheetsMax, props.node.unsynced) }} />
      </Show>
    </>
  )
}
