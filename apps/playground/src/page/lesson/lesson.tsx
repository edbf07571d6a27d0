import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { Pictures } from '../pictures/pictures.tsx'
import { Telling } from '../pictures/telling.tsx'
import { CentreState } from '../panels/centre-state.tsx'
import { Notices } from '../panels/notices.tsx'
import { download } from '../parts/download.tsx'
import { LessonBar } from './lesson-bar.tsx'
import { PlayerBar } from './player-bar.tsx'
import { Story } from './story.tsx'

export const tracedParts = download(() => import('../sequence/lesson-parts.ts'))

/**
 * One experiment for a reader: the story, the picture, what just happened, and the player.
 * A pattern also has its words, pictures and code.
 */
export function Lesson(): JSX.Element {
  const { model } = useApp()
  return (
    <div class="lesson" classList={{ 'with-side': model.traced() !== undefined }}>
      <LessonBar />
      <Story />
      <main class="lesson-centre">
        <div class="lesson-stage">
          <Show when={model.run()}>{(run) => <Pictures run={run()} />}</Show>
          <Show when={model.traced()}>
            {(run) => (
              <tracedParts.Show>
                {({ TracedPictures }) => <TracedPictures run={run()} />}
              </tracedParts.Show>
            )}
          </Show>
          <CentreState />
          <Notices />
        </div>
        <Telling />
        <PlayerBar />
      </main>
      <Show when={model.traced()}>
        {(run) => (
          <tracedParts.Show>{({ SequenceSide }) => <SequenceSide run={run()} />}</tracedParts.Show>
        )}
      </Show>
    </div>
  )
}
