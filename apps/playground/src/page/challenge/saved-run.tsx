import { readSavedRun, type SavedRun, savedRunLengthMax } from '@lockstep/grader/internal'
import type { PictureKind } from '@lockstep/sim'
import { createEffect, createSignal, ErrorBoundary, type JSX, onMount, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { readFile } from '../app/read-file.ts'
import { Notices } from '../parts/notices.tsx'
import { Prose } from '../parts/prose.tsx'
import { challengeTexts } from '../app/challenge-texts.ts'
import { texts } from '../texts.ts'
import { Evidence } from './evidence.tsx'
import { Replay } from './replay.tsx'
import '../styles/home.css'
import '../styles/challenge.css'

/** The screen for a saved run: the one that the server has, or a file that the reader picks. Nothing is executed. */
export function SavedRunScreen(): JSX.Element {
  const { model } = useApp()
  const [saved, setSaved] = createSignal<SavedRun>()
  const open = async (name: string, reading: Promise<string | undefined>): Promise<void> => {
    const text = await reading.catch(() => '')
    if (text === undefined) return
    const run = readSavedRun(text)
    if (run === undefined) model.notices.show(challengeTexts.saved.unreadable(name), 'error')
    else setSaved(run)
  }
  const pick = (file: File): Promise<void> =>
    open(
      file.name,
      file.size > savedRunLengthMax ? Promise.resolve('') : readFile(file, model.notices),
    )
  onMount(() => {
    if (!('run' in document.documentElement.dataset)) return
    void open(
      'run.json',
      fetch('./run').then((response) => response.text()),
    )
  })
  createEffect(() => {
    document.title = `${saved()?.title ?? challengeTexts.saved.title} · ${texts.product}`
  })
  return (
    <div class={saved() === undefined ? 'home' : 'challenge saved-run'}>
      <Show
        when={saved()}
        keyed
        fallback={
          <main>
            <h1>{challengeTexts.saved.title}</h1>
            <Prose text={challengeTexts.saved.lead} />
            <Picker onPick={(file) => void pick(file)} />
          </main>
        }
      >
        {(run) => (
          <ErrorBoundary fallback={<p class="hint">{challengeTexts.noPicture}</p>}>
            <Replay report={run} recording={run.recording} pictures={picturesOf(run)}>
              <Evidence saved={run}>
                <Picker onPick={(file) => void pick(file)} />
              </Evidence>
            </Replay>
          </ErrorBoundary>
        )}
      </Show>
      <Notices />
    </div>
  )
}

/** Boxes need node state, which Maelstrom programs do not expose. */
function picturesOf({ recording }: SavedRun): readonly PictureKind[] {
  const hasBoxes = recording.changes.some(({ portrait }) => portrait?.boxes !== undefined)
  return hasBoxes ? ['lanes', 'boxes'] : ['lanes']
}

function Picker(props: { onPick: (file: File) => void }): JSX.Element {
  let input!: HTMLInputElement
  const picked = (): void => {
    const [file] = input.files ?? []
    if (file !== undefined) props.onPick(file)
    // The same file may have a newer run the next time.
    input.value = ''
  }
  return (
    <p>
      <button type="button" class="button large" onClick={() => input.click()}>
        {challengeTexts.saved.open}
      </button>
      <input
        ref={(element) => {
          input = element
        }}
        type="file"
        accept=".json"
        hidden
        data-testid="run-file"
        onChange={picked}
      />
    </p>
  )
}
