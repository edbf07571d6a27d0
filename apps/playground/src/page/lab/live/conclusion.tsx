import { type JSX, Show } from 'solid-js'
import type { ConclusionProgress, LiveStanding } from '../../../session/live-verdict-protocol.ts'
import { useApp } from '../../app/context.ts'
import { attempt } from './attempt.ts'
import { liveVerdictTexts as words } from './verdict-texts.ts'

/** The stage of a live run's verdict. The owner can make it final. */
export function Conclusion(props: { live: LiveStanding }): JSX.Element {
  const { model } = useApp()
  return (
    <section class="conclusion" aria-label={words.title}>
      <p class="meta" role="status" data-testid="stage">
        {words.stage[props.live.stage]}
      </p>
      <Show when={props.live.progress}>{(progress) => <Progress of={progress()} />}</Show>
      <Show when={model.live.session()?.isOwner && !model.live.problem()}>
        <button
          type="button"
          class="button"
          data-testid="conclude"
          title={words.concludeHint}
          disabled={props.live.stage === 'concluding'}
          onClick={() => attempt(model, { type: 'conclude' })}
        >
          {words.conclude}
        </button>
      </Show>
    </section>
  )
}

function Progress(props: { of: ConclusionProgress }): JSX.Element {
  const reading = () => (props.of.step === 'reading' ? props.of : undefined)
  const text = (): string =>
    props.of.step === 'reading'
      ? words.reading(props.of.done, props.of.of)
      : words.step[props.of.step]
  return (
    <label>
      {text()}
      <Show when={reading()} fallback={<progress />}>
        {(reads) => <progress max={reads().of} value={reads().done} />}
      </Show>
    </label>
  )
}
