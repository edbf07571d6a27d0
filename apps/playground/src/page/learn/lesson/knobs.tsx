import '../../styles/knobs.css'
import { type Knob, knobPosition, type KnobWords, type Scenario, withKnob } from '@lockstep/sim'
import { createMemo, createSignal, createUniqueId, For, Index, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { createKnobVerdicts, type KnobVerdicts } from '../../app/knob-verdicts.ts'
import { texts } from '../../texts.ts'
import { GuideText } from '../../pictures/guide-text.tsx'

/** Adjustable parameters of the experiment, with the verdict for each value. */
export function Knobs(props: { knobs: readonly Knob[] }): JSX.Element {
  const { model, guide } = useApp()
  const scenario = createMemo((): Scenario | undefined => model.run()?.header.scenario)
  const verdictsOf = createKnobVerdicts(model, () => props.knobs, scenario)
  const turn = async (knob: Knob, position: number): Promise<void> => {
    const { at } = model.player.moment
    const step = guide.steps()[guide.index()]?.id
    const turned = (now: Scenario): Scenario | undefined =>
      position === knobPosition(now, knob) ? undefined : withKnob(now, knob, position)
    if (await model.change(turned, at)) guide.stay(step)
  }
  return (
    <For each={props.knobs}>
      {(knob) => (
        <Show when={scenario() && guide.words()?.knobs?.[knob.id]}>
          {(words) => (
            <KnobView
              knob={knob}
              words={words()}
              position={knobPosition(scenario() as Scenario, knob)}
              strip={verdictsOf(knob)}
              turn={(position) => void turn(knob, position)}
            />
          )}
        </Show>
      )}
    </For>
  )
}

interface KnobProps {
  knob: Knob
  words: KnobWords
  position: number
  strip: KnobVerdicts
  turn: (position: number) => void
}

function KnobView(props: KnobProps): JSX.Element {
  const label = createUniqueId()
  return (
    <div class="knob" role="group" aria-labelledby={label} data-testid={`knob-${props.knob.id}`}>
      <Show when={props.words.choices} fallback={<Slider {...props} label={label} />}>
        {(choices) => (
          <>
            <h2 id={label}>
              <GuideText text={props.words.label} />
            </h2>
            <div class="row wrap">
              <Index each={choices()}>
                {(choice, i) => (
                  <button
                    type="button"
                    class="button choice"
                    data-verdict={props.strip[i]}
                    title={texts.verdict[props.strip[i] ?? 'running']}
                    aria-pressed={i === props.position}
                    onClick={() => props.turn(i)}
                  >
                    <GuideText text={choice()} isPlain />
                  </button>
                )}
              </Index>
            </div>
          </>
        )}
      </Show>
    </div>
  )
}

function Slider(props: KnobProps & { label: string }): JSX.Element {
  /** The slider's position during a drag. The run updates on release. */
  const [dragged, setDragged] = createSignal<number>()
  const textAt = (position: number): string => {
    const value = props.knob.values.at(position)
    return `${typeof value === 'number' ? texts.count(value) : ''} ${props.words.unit ?? ''}`.trim()
  }
  const shown = (): string =>
    props.position < 0 && dragged() === undefined ? '' : textAt(dragged() ?? props.position)
  const red = (): readonly string[] =>
    props.strip.flatMap((is, i) => (is === 'violated' ? [textAt(i)] : []))
  return (
    <>
      <h2 id={props.label}>
        <GuideText text={props.words.label} /> <output>{shown()}</output>
      </h2>
      <input
        type="range"
        min="0"
        max={props.knob.values.length - 1}
        value={props.position}
        aria-labelledby={props.label}
        aria-valuetext={shown()}
        onInput={(event) => setDragged(Number(event.currentTarget.value))}
        onChange={(event) => {
          setDragged(undefined)
          props.turn(Number(event.currentTarget.value))
        }}
      />
      <div class="strip" role="img" aria-label={texts.lesson.redAt(red())}>
        <Index each={props.strip}>
          {(is, i) => <span data-verdict={is()} title={textAt(i)} onClick={() => props.turn(i)} />}
        </Index>
      </div>
      <p class="meta ends">
        <span>{textAt(0)}</span>
        <span>{textAt(-1)}</span>
      </p>
      <p class="meta legend">{texts.lesson.strip}</p>
    </>
  )
}
