import { createSignal, For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { openExperiment, titleOf } from '../app/scenarios.ts'
import { Brand } from '../parts/brand.tsx'
import { CentreState } from '../panels/centre-state.tsx'
import { LanguageSwitch } from '../panels/language-switch.tsx'
import { Notices } from '../panels/notices.tsx'
import type { ExperimentCard } from '../../session/protocol.ts'
import { PageButtons } from '../parts/page-buttons.tsx'
import { texts } from '../texts.ts'
import { type Group, groupsOf } from '../app/catalogue.ts'
import { Campaigns } from './campaigns.tsx'
import { Ways } from './ways.tsx'

/** The first page: what this is, three ways in, and all experiments in the order in which they teach. */
export function Home(): JSX.Element {
  const { model } = useApp()
  const groups = (): readonly Group[] => groupsOf(model)
  const [chosen, choose] = createSignal<string>()
  const group = (): Group | undefined =>
    groups().find(({ name }) => name === chosen()) ?? groups()[0]
  return (
    <div class="home">
      <header class="lesson-bar">
        <Brand />
        <span class="spring" />
        <a href="./api/">{texts.home.api}</a>
        <LanguageSwitch />
        <div class="row tight">
          <PageButtons />
        </div>
      </header>
      <main>
        <h1>{texts.home.title}</h1>
        <p class="lead">{texts.home.lead}</p>
        <Ways />
        <Campaigns />
        <div class="catalogue">
          <nav aria-label={texts.home.areas}>
            <For each={groups()}>
              {(one) => (
                <button
                  type="button"
                  aria-current={one.name === group()?.name ? 'true' : undefined}
                  onClick={() => choose(one.name)}
                >
                  <span>{one.title}</span>
                  <Progress group={one} />
                </button>
              )}
            </For>
          </nav>
          <ol>
            <For each={group()?.cards}>{(card, i) => <Entry card={card} number={i() + 1} />}</For>
          </ol>
        </div>
      </main>
      <Show when={model.status() === 'failed'}>
        <CentreState />
      </Show>
      <Notices />
    </div>
  )
}

function Progress(props: { group: Group }): JSX.Element {
  const { finished } = useApp()
  const done = (): number => props.group.cards.filter(({ id }) => finished.ids().has(id)).length
  return (
    <span class="progress" title={texts.home.progress(done(), props.group.cards.length)}>
      {done()}/{props.group.cards.length}
    </span>
  )
}

function Entry(props: { card: ExperimentCard; number: number }): JSX.Element {
  const { model, view, finished } = useApp()
  const isDone = (): boolean => finished.ids().has(props.card.id)
  const before = (): readonly string[] =>
    (model.welcome()?.experiments ?? [])
      .filter(({ id }) => props.card.after.includes(id) && !finished.ids().has(id))
      .map((card) => titleOf(model, card))
  return (
    <li>
      <button
        type="button"
        data-experiment={props.card.id}
        onClick={() => {
          view.setFace('lesson')
          void openExperiment(model, props.card)
        }}
      >
        <span class="number">
          <Show when={isDone()} fallback={props.number}>
            <span aria-hidden="true">✓</span>
            <span class="for-ears">{texts.home.done}</span>
          </Show>
        </span>
        <span class="what">
          <strong>{titleOf(model, props.card)}</strong>
          <span>{model.words().experiments[props.card.id]?.summary}</span>
          <Show when={before().length > 0}>
            <span class="meta">{texts.home.after(before())}</span>
          </Show>
        </span>
        <span class="minutes">{texts.home.minutes(props.card.minutes)}</span>
      </button>
    </li>
  )
}
