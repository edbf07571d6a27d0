import type { Explanation } from '@lockstep/patterns/lab'
import { type JSX, Show } from 'solid-js'
import { Prose } from '../parts/prose.tsx'
import type { TracedRun } from '../run/traced-run.ts'
import { texts } from '../texts.ts'
import { ClassPictures } from './class-pictures.tsx'

/** The pattern in words and pictures: its intent, its types, and when not to use it. */
export function PatternPanel(props: {
  run: TracedRun
  explanation: Explanation | undefined
}): JSX.Element {
  return (
    <section class="part-body pattern-body" aria-label={texts.sequence.pattern} tabindex="0">
      <Show when={props.explanation}>{(found) => <Prose text={found().intent} />}</Show>
      <ClassPictures run={props.run} />
      <Show when={props.explanation}>
        {(found) => (
          <>
            <h3>{texts.sequence.whenNot}</h3>
            <Prose text={found().whenNot} />
            <h3>{texts.sequence.inLockstep}</h3>
            <Prose text={found().inLockstep} />
            <p>
              <a href={`api/${found().apiPage}`}>{texts.sequence.apiPage}</a>
            </p>
          </>
        )}
      </Show>
    </section>
  )
}
