import { createMemo, createSignal, Index, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { Clock, PlayerBar, Slider } from '../../parts/player-bar.tsx'
import type { Run } from '../../run/run.ts'
import { texts } from '../../texts.ts'
import { amount, words } from '../form/words.ts'
import { faultBands } from './fault-bands.ts'
import { type TimeRange, throughputIn, trackRange } from './throughput.ts'

/** The Lab's player. Single events and the speed come with Analyse. */
export function LabPlayer(): JSX.Element {
  const { model, view } = useApp()
  return (
    <PlayerBar isBrief={view.tool() === undefined && model.traced() === undefined}>
      <Show when={model.run()}>{(run) => <Track run={model.run() ?? run()} />}</Show>
    </PlayerBar>
  )
}

/** The chart of answers a second, with each fault as a named band. Dragging it moves through time. */
function Track(props: { run: Run }): JSX.Element {
  const { player } = useApp().model
  // A range that grew while it is dragged would run away from the pointer.
  const [dragged, setDragged] = createSignal<TimeRange>()
  const range = createMemo(() => dragged() ?? trackRange(props.run, player.present()))
  const percent = (at: number): number =>
    (100 * (Math.max(at, range().from) - range().from)) / (range().to - range().from)
  const bars = createMemo(() => throughputIn(props.run, range(), player.present()))
  const highest = createMemo(() => Math.max(1, ...bars().map(({ perSecond }) => perSecond)))
  const bands = createMemo(() => faultBands(props.run, player.present()))
  const position = (): string => {
    const { at } = player.shown()
    const isExact = range().to < 5e6 || !player.playing()
    return isExact ? texts.duration(at) : words.seconds((at / 1e6).toFixed(1))
  }
  const path = (): string =>
    bars()
      .map(({ from, to, perSecond }) => {
        const height = Math.max(2, (100 * perSecond) / highest())
        return `M${percent(from)} 100v${-height}h${0.8 * (percent(to) - percent(from))}V100Z`
      })
      .join('')
  return (
    <>
      <div
        class="player-track"
        onPointerDown={() => setDragged(range())}
        onPointerUp={() => setDragged(undefined)}
        onPointerCancel={() => setDragged(undefined)}
      >
        <ul aria-label={words.sections.faults}>
          <Index each={bands()}>
            {(band) => (
              <li
                data-testid="band"
                style={{
                  left: `${percent(band().from)}%`,
                  width: `${percent(band().to) - percent(band().from)}%`,
                  '--level': band().level,
                }}
              >
                {band().name}
              </li>
            )}
          </Index>
        </ul>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <path d={path()} />
        </svg>
        <span class="cursor" style={{ left: `${percent(player.shown().at)}%` }} />
        <Slider from={range().from} to={range().to} position={position()} />
      </div>
      <div class="track-scale">
        <Clock>{position()}</Clock>
        <span class="meta">{words.track.scale(amount(Math.round(highest())))}</span>
      </div>
    </>
  )
}
