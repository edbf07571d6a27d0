import type { Explanation } from '@lockstep/patterns/lab'
import { createResource, type JSX, Show } from 'solid-js'
import { createSetting } from '../app/settings.ts'
import { loadBuilt } from '../code/load-built.ts'
import { Splitter } from '../parts/splitter.tsx'
import type { TracedRun } from '../run/traced-run.ts'
import { language, texts } from '../texts.ts'
import { CodePanel } from './code-panel.tsx'
import { PatternPanel } from './pattern-panel.tsx'

/** The panel beside a sequence diagram: the pattern in words and pictures, and its code. */
export function SequenceSide(props: { run: TracedRun }): JSX.Element {
  const [code, setCode] = createSetting('size.code', 380)
  const [explanation, { refetch }] = createResource(
    () => `patterns/${language()}/${props.run.id}.json`,
    loadBuilt<Explanation>,
  )
  const loaded = () => (explanation.error === undefined ? explanation() : undefined)
  return (
    <aside
      class="side panel"
      aria-label={texts.sequence.pattern}
      style={{ '--code': `${code()}px` }}
    >
      <PatternPanel
        run={props.run}
        explanation={loaded()}
        retry={explanation.error === undefined ? undefined : () => void refetch()}
      />
      <Splitter
        label={texts.sequence.code}
        edge="top"
        size={code()}
        min={120}
        max={700}
        resize={setCode}
      />
      <Show when={loaded()}>{(found) => <CodePanel run={props.run} explanation={found()} />}</Show>
    </aside>
  )
}
