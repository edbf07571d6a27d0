import { designSetting } from '@lockstep/sim/internal'
import { For, type JSX, Show } from 'solid-js'
import { designWords, failureLabel, partLabel } from '../form/design-words.ts'
import type { Editor } from '../form/editor.ts'
import { optionLabel } from '../form/words.ts'
import { liveTexts } from '../../app/live/texts.ts'

/** The design, the parts and the preset of a live or saved run. */
export function WhatRuns(props: { source: Editor }): JSX.Element {
  const { source } = props
  const design = () => source.setting(designSetting)
  const chosen = () =>
    source.form()?.settings.filter(({ name, isPart }) => isPart === true || name === 'like') ?? []
  return (
    <Show when={chosen().length > 0}>
      <section class="live-panel" aria-label={liveTexts.source.title} data-testid="what-runs">
        <div class="part-head">
          <h2>{liveTexts.source.title}</h2>
        </div>
        <div class="live-body">
          <Show when={design()}>{(one) => <strong>{optionLabel(one(), one().value)}</strong>}</Show>
          <dl class="live-parts">
            <For each={chosen()}>
              {(setting) => (
                <>
                  <dt>{partLabel(source, setting.name)}</dt>
                  <dd>{optionLabel(setting, setting.value)}</dd>
                </>
              )}
            </For>
            <Show when={source.form()?.design?.failures.find(({ isChosen }) => isChosen)}>
              {(failure) => (
                <>
                  <dt>{designWords.failures}</dt>
                  <dd>{failureLabel(source, failure().name)}</dd>
                </>
              )}
            </Show>
          </dl>
          <p class="meta">{liveTexts.source.change}</p>
        </div>
      </section>
    </Show>
  )
}
