import type { GlyphShape, Shape } from '@lockstep/sim'
import type { JSX } from 'solid-js'
import { glyphPath } from '../stage/glyphs.ts'
import { Marks } from '../stage/ring-node.tsx'

const votes = { granted: ['a', 'b'], needed: 3 }

/** A legend icon for a node's role or state. */
export function ShapeSample(props: { shape: Shape | 'down' | 'paused' }): JSX.Element {
  const { shape: given } = props
  const isStatus = given === 'down' || given === 'paused'
  const [shape, status] = isStatus ? (['circle', given] as const) : ([given, 'up'] as const)
  const summary = { shape, role: '', note: '', epoch: 0, votes }
  return (
    <span class="ring-sample" aria-hidden="true">
      <span class="ring-node" data-shape={shape} data-status={status}>
        <Marks node={{ status, summary, unsynced: 0, clockOffset: 0 }} />
      </span>
    </span>
  )
}

/** A legend icon for a message. */
export function GlyphSample(props: { shape: GlyphShape }): JSX.Element {
  return (
    <svg class="ring-sample" viewBox="-22 -22 44 44" aria-hidden="true">
      <path d={glyphPath(props.shape, 7)} />
    </svg>
  )
}
