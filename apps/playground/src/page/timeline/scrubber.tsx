import { type JSX, onMount } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { PositionedTip } from './tooltip.tsx'
import { texts } from '../texts.ts'
import { ScrubHandler, type Surface } from './scrub-handler.ts'

/** The surface of the timeline: drag to scrub, wheel to zoom, arrow keys to step. */
export function Scrubber(props: {
  surface: Surface
  end: () => number
  /** The current time, for screen readers. */
  valueText: () => string
  showTip: (tooltip: PositionedTip | undefined) => void
}): JSX.Element {
  const { model } = useApp()
  const { player } = model
  const scrubbing = new ScrubHandler(model, props.surface, (tooltip) => props.showTip(tooltip))
  let surface!: HTMLDivElement
  onMount(() =>
    surface.addEventListener('wheel', (event) => scrubbing.onWheel(event), { passive: false }),
  )
  return (
    <div
      ref={(element) => {
        surface = element
      }}
      class="scrubber"
      role="slider"
      tabindex="0"
      data-testid="scrubber"
      aria-label={texts.line.scrubber}
      aria-valuemin={0}
      aria-valuemax={Math.round(props.end())}
      aria-valuenow={Math.round(player.shown().at)}
      aria-valuetext={props.valueText()}
      onPointerDown={(event) => scrubbing.onPointerDown(event)}
      onPointerMove={(event) => scrubbing.onPointerMove(event)}
      onPointerLeave={() => scrubbing.onPointerLeave()}
      onLostPointerCapture={() => scrubbing.end()}
      onKeyDown={(event) => scrubbing.onKeyDown(event)}
    />
  )
}
