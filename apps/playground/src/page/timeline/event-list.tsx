import { createMemo, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { sentencesMatching } from '../app/sentences.ts'
import { VirtualList } from '../parts/virtual-list.tsx'
import { countUpTo } from '../run/changes.ts'
import type { Sentence } from '../run/trace.ts'
import { texts } from '../texts.ts'
import { EventSearch } from './event-search.tsx'
import { translateFact } from '../translate-run.ts'

const rowHeight = 24

/** The events of the run as sentences. Those after the cursor are dimmed. */
export function EventList(): JSX.Element {
  const { model, view } = useApp()
  const found = createMemo(() => {
    const run = model.run()
    return run === undefined ? [] : [...sentencesMatching(run, view.query())]
  })
  const rows = createMemo(() => found().map(({ row }) => row))
  const active = createMemo(() => countUpTo(rows(), model.player.shown().row) - 1)
  const empty = (): string =>
    view.query() === '' ? texts.events.empty : texts.events.none(view.query())
  return (
    <section class="events panel-part" aria-label={texts.events.title}>
      <div class="part-head">
        <span class="meta">
          {texts.events.shown(found().length, model.run()?.trace.sentences.length ?? 0)}
        </span>
        <EventSearch />
      </div>
      <Show when={found().length === 0}>
        <p class="empty">{empty()}</p>
      </Show>
      <VirtualList
        items={found()}
        rowHeight={rowHeight}
        label={texts.events.title}
        active={active()}
        testid="event-list"
      >
        {(sentence, i) => (
          <EventRow sentence={sentence} ahead={i > active()} now={i === active()} />
        )}
      </VirtualList>
    </section>
  )
}

function EventRow(props: { sentence: Sentence; ahead: boolean; now: boolean }): JSX.Element {
  const { model } = useApp()
  const { player } = model
  return (
    <button
      type="button"
      class="event"
      tabindex="-1"
      title={translateFact(model.run(), props.sentence)}
      data-kind={model.run()?.trace.kind[props.sentence.row]}
      classList={{ ahead: props.ahead, now: props.now }}
      onClick={() => {
        player.pause()
        player.seekRow(props.sentence.row)
      }}
    >
      <time>{texts.clockMs(model.run()?.trace.at[props.sentence.row] ?? 0)}</time>
      <span>{translateFact(model.run(), props.sentence)}</span>
    </button>
  )
}
