import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { goToMark } from '../app/navigation.ts'
import { IconButton } from '../parts/icon-button.tsx'
import {
  ChartGantt,
  ChevronsLeft,
  ChevronsRight,
  Maximize,
  ZoomIn,
  ZoomOut,
} from '../parts/icons.tsx'
import { texts } from '../texts.ts'
import type { TimeWindow } from './time-window.ts'

const zoomStep = 1.6

/** The controls above the timeline. */
export function TimelineHead(props: { window: TimeWindow }): JSX.Element {
  const { model, view } = useApp()
  const { recording, player, frames } = model
  const zoom = (factor: number): void => {
    props.window.zoom(factor, player.moment.at)
    frames.request()
  }
  const fit = (): void => {
    props.window.fit()
    frames.request()
  }
  return (
    <div class="timeline-head">
      <IconButton label={texts.play.markBack} onClick={() => goToMark(model, -1)}>
        <ChevronsLeft size={16} />
      </IconButton>
      <IconButton label={texts.play.markForward} onClick={() => goToMark(model, 1)}>
        <ChevronsRight size={16} />
      </IconButton>
      <Show when={recording.judged() === undefined && recording.progress()}>
        {(progress) => <span class="meta">{texts.line.progress(progress().steps)}</span>}
      </Show>
      <div class="spring" />
      <IconButton label={texts.line.zoomOut} onClick={() => zoom(1 / zoomStep)}>
        <ZoomOut size={16} />
      </IconButton>
      <IconButton label={texts.line.zoomIn} onClick={() => zoom(zoomStep)}>
        <ZoomIn size={16} />
      </IconButton>
      <IconButton label={texts.line.fit} onClick={fit}>
        <Maximize size={16} />
      </IconButton>
      <Show when={model.traced() === undefined}>
        <button
          type="button"
          class="button"
          aria-pressed={view.spaceTime()}
          data-testid="space-time"
          onClick={() => view.setSpaceTime(!view.spaceTime())}
        >
          <ChartGantt size={16} />
          {texts.line.spaceTime}
        </button>
      </Show>
    </div>
  )
}
