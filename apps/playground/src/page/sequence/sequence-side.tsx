import type { Explanation, SourceExcerpt } from '@lockstep/patterns/lab'
import { createResource, createSignal, For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { createSetting } from '../app/settings.ts'
import { loadBuilt } from '../code/load-built.ts'
import type { TracedRun } from '../run/traced-run.ts'
import { translateFact } from '../translate-run.ts'
import { language, texts } from '../texts.ts'
import { CodePanel } from './code-panel.tsx'
import { PatternPanel } from './pattern-panel.tsx'

const listings = [
  ['Main.java', 'Java'],
  ['main.ts', 'TypeScript'],
] as const

/** The panel beside a sequence diagram: its program in two languages, and the pattern in words and pictures. */
export function SequenceSide(props: { run: TracedRun }): JSX.Element {
  const { model } = useApp()
  const [path, setPath] = createSetting<string>('listing', listings[0][0])
  const [showsDesign, setShowsDesign] = createSignal(false)
  const [explanation, { refetch }] = createResource(
    () => `patterns/${language()}/${props.run.id}.json`,
    loadBuilt<Explanation>,
  )
  const loaded = () => (explanation.state === 'ready' ? explanation() : undefined)
  const listing = () =>
    showsDesign() ? undefined : loaded()?.sources.find((one) => one.path === path())
  const difference = (): string | undefined => {
    const verdict = model.recording.judged()?.verdict
    return verdict?.is === 'violated' ? translateFact(undefined, verdict) : undefined
  }
  return (
    <aside class="side panel traced-side" aria-label={texts.sequence.code}>
      <div class="tabs">
        <For each={listings}>
          {([own, name]) => (
            <button
              type="button"
              aria-pressed={!showsDesign() && path() === own}
              onClick={() => {
                setShowsDesign(false)
                setPath(own)
              }}
            >
              {name}
            </button>
          )}
        </For>
        <button type="button" aria-pressed={showsDesign()} onClick={() => setShowsDesign(true)}>
          {texts.sequence.pattern}
        </button>
        <span class="spring" />
        <Show when={listing()}>{(shown) => <Copy listing={shown()} />}</Show>
      </div>
      <Show when={difference()}>{(text) => <p class="problem">{text()}</p>}</Show>
      <Show when={explanation.state === 'errored'}>
        <p class="problem">
          {texts.sequence.unexplained}{' '}
          <button type="button" class="button" onClick={() => void refetch()}>
            {texts.sequence.again}
          </button>
        </p>
      </Show>
      <Show when={listing()}>
        {(shown) => <CodePanel listing={shown()} steps={loaded()?.steps ?? []} />}
      </Show>
      <Show when={showsDesign()}>
        <PatternPanel run={props.run} explanation={loaded()} />
      </Show>
    </aside>
  )
}

/** Copies the whole program, with its imports. */
function Copy(props: { listing: SourceExcerpt }): JSX.Element {
  const { notices } = useApp().model
  const copy = async (): Promise<void> => {
    const lines = props.listing.parts.flat().map(({ text }) => `${text}\n`)
    try {
      await navigator.clipboard.writeText(lines.join(''))
      notices.show(texts.sequence.copied(props.listing.path))
    } catch {
      notices.show(texts.sequence.copyFailed, 'error')
    }
  }
  return (
    <button type="button" onClick={() => void copy()}>
      {texts.sequence.copy}
    </button>
  )
}
