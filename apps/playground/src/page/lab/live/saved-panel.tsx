import type { Scenario } from '@lockstep/sim'
import { createSignal, type JSX, onCleanup, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { savedTexts } from '../../app/live/saved-texts.ts'
import type { OpenedFile } from '../../app/live/shown-session.ts'
import type { SessionMessage } from '../../session/session.ts'
import { SearchProgress } from '../form/search-progress.tsx'
import { liveTexts } from '../../app/live/texts.ts'

/** What the file of a live run holds, and the search for its violation in the simulator. */
export function SavedPanel(props: { file: OpenedFile; onSimulated: () => void }): JSX.Element {
  const { model } = useApp()
  const {
    file: { name, run, replay },
    onSimulated,
  } = props
  const { start = 0, end = 0 } = model.run() ?? {}
  const [result, setResult] = createSignal<SessionMessage<'found' | 'missed'>>()
  const open = async (scenario: Scenario): Promise<void> => {
    if (await model.open(scenario, undefined)) onSimulated()
  }
  const search = async (): Promise<void> => {
    const response = await model.search({ type: 'replay', ...replay })
    if (response?.type !== 'found' && response?.type !== 'missed') return
    if (replay.by === undefined) await open(response.scenario)
    else setResult(response)
  }
  const next = (): Promise<void> => {
    const scenario = result()?.scenario
    return scenario === undefined ? search() : open(scenario)
  }
  onCleanup(() => {
    // Without a connection there is nothing left to stop.
    if (model.searching() !== undefined) model.request({ type: 'stop-search' }).catch(() => {})
  })
  return (
    <section class="live-panel" aria-label={savedTexts.title} data-testid="saved-panel">
      <div class="part-head">
        <h2>{savedTexts.title}</h2>
      </div>
      <div class="live-body">
        <code>{name}</code>
        <p class="meta">
          {savedTexts.holds(liveTexts.moment(start), liveTexts.moment(end))}{' '}
          <Show when={run.omittedActions > 0}>{savedTexts.omitted(run.omittedActions)}</Show>
        </p>
        <p class="meta">{savedTexts.recorded}</p>
        <Show when={replay.by !== undefined}>
          <p role="status">{sentenceOn(result())}</p>
        </Show>
        <SearchProgress>
          <button
            type="button"
            class="button primary"
            data-testid="replay"
            onClick={() => void next()}
          >
            {result()
              ? savedTexts.open
              : savedTexts[replay.by === undefined ? 'simulate' : 'search']}
          </button>
        </SearchProgress>
      </div>
    </section>
  )
}

function sentenceOn(result: SessionMessage<'found' | 'missed'> | undefined): string {
  if (result === undefined) return savedTexts.searchHint
  return result.type === 'found' ? savedTexts.found(result.seed) : savedTexts.missed(result.runs)
}
