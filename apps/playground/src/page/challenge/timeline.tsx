import { sayNote, timelineOf } from '@lockstep/grader/internal'
import { createMemo, type JSX, Show } from 'solid-js'
import { challengeTexts } from '../app/challenge-texts.ts'
import { language } from '../texts.ts'

/** The operations of a verdict, and the faults between them. */
export function Timeline(props: { report: Parameters<typeof timelineOf>[0] }): JSX.Element {
  const lines = createMemo(() =>
    timelineOf(props.report).map(
      ({ at, fact }) => `${Math.round(at / 1_000)} ms  ${sayNote(fact, language())}`,
    ),
  )
  return (
    <Show when={lines().length > 0}>
      <details data-testid="timeline">
        <summary>{challengeTexts.timeline}</summary>
        <pre>{lines().join('\n')}</pre>
      </details>
    </Show>
  )
}
