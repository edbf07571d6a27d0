import '../styles/player.css'
import { children, For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { IconButton } from './icon-button.tsx'
import { Pause, Play, StepBack, StepForward } from './icons.tsx'
import { automatic, fastest, slowest } from '../playback/player.ts'
import { texts } from '../texts.ts'

/** The speeds to choose from, two for each power of ten. */
const speeds = Array.from(
  { length: 1 + 2 * Math.round(Math.log10(fastest / slowest)) },
  (_, index) => fastest / 10 ** (index / 2),
)

/**
 * Play, single events, the speed, and a slider over the whole run. `children` take the slider's place. A player that
 * `isBrief` has neither single events nor an automatic speed.
 */
export function PlayerBar(props: { isBrief?: boolean; children?: JSX.Element }): JSX.Element {
  const { model } = useApp()
  const { player } = model
  const track = () => model.run() ?? model.traced()
  const slider = children(() => props.children)
  return (
    <section class="player-bar" aria-label={texts.play.label}>
      <button
        type="button"
        class="button primary"
        data-testid="play-button"
        disabled={track() === undefined}
        onClick={() => player.toggle()}
      >
        <Show when={player.playing()} fallback={<Play size={16} />}>
          <Pause size={16} />
        </Show>
        {player.playing() ? texts.play.pause : texts.play.play}
      </button>
      <Show when={!props.isBrief}>
        <IconButton label={texts.play.back} onClick={() => player.step(-1)}>
          <StepBack size={16} />
        </IconButton>
        <IconButton label={texts.play.forward} onClick={() => player.step(1)}>
          <StepForward size={16} />
        </IconButton>
      </Show>
      <Show when={slider()} fallback={<WholeRun />}>
        {slider()}
      </Show>
      <Show when={!player.following() && (!props.isBrief || player.speed() !== automatic)}>
        <Speed />
      </Show>
    </section>
  )
}

function WholeRun(): JSX.Element {
  const { model } = useApp()
  const { shown } = model.player
  const position = (): string => {
    const traced = model.traced()
    const { row, at } = shown()
    return traced ? texts.sequence.stepOf(row + 1, traced.length) : texts.duration(at)
  }
  const end = (): number => Math.max(1, (model.run() ?? model.traced())?.end ?? 1, shown().at)
  return (
    <>
      <Slider from={0} to={end()} position={position()} />
      <Clock>{position()}</Clock>
    </>
  )
}

/** Moves the cursor between two times, in microseconds, and pauses. */
export function Slider(props: { from: number; to: number; position: string }): JSX.Element {
  const { player } = useApp().model
  return (
    <input
      type="range"
      data-testid="seek"
      min="0"
      max="1"
      step="any"
      value={(player.shown().at - props.from) / (props.to - props.from)}
      aria-label={texts.line.scrubber}
      aria-valuetext={props.position}
      onInput={(event) => {
        const at = props.from + Number(event.currentTarget.value) * (props.to - props.from)
        player.pause()
        player.seek(at)
      }}
    />
  )
}

export function Clock(props: { children: JSX.Element }): JSX.Element {
  return (
    <output data-testid="clock" aria-label={texts.top.clock} aria-live="off">
      {props.children}
    </output>
  )
}

/** Virtual time per real time. The keys can set a speed between the usual ones. */
function Speed(): JSX.Element {
  const { player } = useApp().model
  const choices = (): readonly number[] => {
    const byText = [...speeds, player.speed()].map(
      (one) => [texts.top.speedValue(one), one] as const,
    )
    return [...new Set([automatic, ...new Map(byText).values()])]
  }
  return (
    <select
      aria-label={texts.top.speed}
      title={texts.top.speed}
      onChange={(event) => player.setSpeed(Number(event.currentTarget.value))}
    >
      <For each={choices()}>
        {(speed) => (
          <option value={speed} selected={speed === player.speed()}>
            {texts.top.speedValue(speed)}
          </option>
        )}
      </For>
    </select>
  )
}
