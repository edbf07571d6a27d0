import { createSignal, Index, type JSX, onCleanup, Show } from 'solid-js'
import type { LiveRunCard } from '../../../session/live-protocol.ts'
import { useApp } from '../../app/context.ts'
import { liveTexts } from '../../app/live/texts.ts'
import { Link } from '../../parts/link.tsx'
import { serverSecret } from '../../session/secret.ts'
import { translate } from '../../texts.ts'

const pollEveryMs = 2000

/** The server's live runs, kept up to date. Only their owner sees them. */
export function LiveRuns(): JSX.Element {
  const [cards, setCards] = createSignal<readonly LiveRunCard[]>([])
  let isShown = true
  const refresh = async (): Promise<void> => {
    if (!isShown) return
    try {
      const response = await fetch('./live', {
        headers: { 'Lockstep-Secret': serverSecret() ?? '' },
      })
      setCards((await response.json()) as readonly LiveRunCard[])
    } catch {
      // A server that is gone has no runs.
      setCards([])
    }
    setTimeout(() => void refresh(), pollEveryMs)
  }
  void refresh()
  onCleanup(() => (isShown = false))
  return (
    <Show when={cards().length > 0}>
      <section class="campaigns live-runs" data-testid="live-runs">
        <h2>{liveTexts.runs.title}</h2>
        <Index each={cards()}>{(card) => <LiveRun card={card()} />}</Index>
      </section>
    </Show>
  )
}

function LiveRun(props: { card: LiveRunCard }): JSX.Element {
  const { model } = useApp()
  const title = (): string => {
    const { lab, experiment = '' } = props.card
    const { experiments } = model.words()
    const lesson = Object.hasOwn(experiments, experiment) ? experiments[experiment] : undefined
    const known = model.catalogue()?.labs.find(({ name }) => name === lab)
    return lesson?.title ?? translate(known?.title ?? lab, `lab.${lab}`)
  }
  const audience = (): string => {
    const { endsInMs, viewers } = props.card
    return endsInMs === undefined ? liveTexts.viewers(viewers) : liveTexts.runs.endsIn(endsInMs)
  }
  return (
    <Link to={{ screen: 'lab', live: props.card.id }}>
      <strong>{title()}</strong>
      <span class="meta">
        {liveTexts.runs.age(props.card.ageMs)} · {audience()}
      </span>
    </Link>
  )
}
