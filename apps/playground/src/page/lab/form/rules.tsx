import type { Flaw } from '@lockstep/sim'
import { createSignal, For, type JSX, Show } from 'solid-js'
import type { ExperimentCard } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import { focusIds } from '../../app/focus.ts'
import { flawsOf, labOf } from '../../app/lab.ts'
import { openExperiment, toggleFlaw } from '../../app/scenarios.ts'
import { words } from './words.ts'
import { Collapsible } from '../../parts/collapsible.tsx'
import { translate, texts } from '../../texts.ts'
import { SearchProgress } from './search-progress.tsx'

/** The safety rules that the user can break. */
export function Rules(): JSX.Element {
  const { model } = useApp()
  const flaws = () => (model.run()?.header.world === 'live' ? [] : (labOf(model)?.flaws ?? []))
  return (
    <Show when={flaws().length > 0}>
      <Collapsible
        name="lab.rules"
        title={texts.rail.rules}
        value={words.list(flawsOf(model).map(({ name }) => name)) || words.folded.none}
        closed
      >
        <p class="hint">{texts.rail.rulesHint}</p>
        <RuleList flaws={flaws()} />
      </Collapsible>
    </Show>
  )
}

/** A search field, and the rules that are broken or match it. */
function RuleList(props: { flaws: readonly Flaw[] }): JSX.Element {
  const { model } = useApp()
  const [query, setQuery] = createSignal('')
  const [showsAll, setShowsAll] = createSignal(false)
  /** A rule that the user has just restored stays until the next search, so that it keeps the focus. */
  const [toggled, setToggled] = createSignal<Flaw>()
  const isSearching = (): boolean => query().trim() !== ''
  const found = (): readonly Flaw[] => {
    if (isSearching()) return props.flaws.filter((flaw) => matches(flaw, query()))
    return showsAll() ? props.flaws : []
  }
  const shown = (): readonly Flaw[] =>
    props.flaws.filter((flaw) => [...flawsOf(model), ...found(), toggled()].includes(flaw))
  const find = (text: string, all: boolean): void => {
    setQuery(text)
    setShowsAll(all)
    setToggled(undefined)
  }
  return (
    <>
      <input
        id={focusIds.rules}
        class="rule-search"
        type="text"
        autocomplete="off"
        spellcheck={false}
        value={query()}
        placeholder={texts.rules.search}
        aria-label={texts.rules.search}
        onInput={(event) => find(event.currentTarget.value, false)}
        onKeyDown={(event) => {
          if (event.key === 'Escape') find('', false)
          if (event.key === 'Escape') event.currentTarget.blur()
        }}
      />
      <ul class="rules" aria-label={texts.rail.rules}>
        <For each={shown()}>{(flaw) => <Rule flaw={flaw} onToggle={() => setToggled(flaw)} />}</For>
      </ul>
      <Show when={isSearching() && found().length === 0}>
        <p class="hint" role="status">
          {texts.rules.none(query())}
        </p>
      </Show>
      <button
        type="button"
        class="button wide"
        data-testid="all-rules"
        aria-expanded={showsAll()}
        onClick={() => find('', !showsAll())}
      >
        {showsAll() ? texts.rules.showBroken : texts.rules.showAll(props.flaws.length)}
      </button>
    </>
  )
}

/** Whether each word of the query is in the rule's name or text. */
function matches(flaw: Flaw, query: string): boolean {
  const text = `${flaw.name} ${textOf(flaw)}`.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

function textOf({ name, text }: Flaw): string {
  return translate(text, `flaw.${name}`)
}

function Rule(props: { flaw: Flaw; onToggle: () => void }): JSX.Element {
  const { model } = useApp()
  const isBroken = (): boolean =>
    model.run()?.header.scenario.flaws?.includes(props.flaw.name) ?? false
  return (
    <li>
      <label>
        <input
          type="checkbox"
          data-flaw={props.flaw.name}
          checked={isBroken()}
          onChange={() => {
            props.onToggle()
            void toggleFlaw(model, props.flaw.name)
          }}
        />
        <span>
          <code>{props.flaw.name}</code>
          <span class="flaw-text">{textOf(props.flaw)}</span>
        </span>
      </label>
      <Show when={isBroken() && model.recording.judged()?.verdict.is === 'holds'}>
        <Harmless flaw={props.flaw.name} />
      </Show>
    </li>
  )
}

/** Says that a broken rule did no harm in this run, and leads to one in which it does. */
function Harmless(props: { flaw: string }): JSX.Element {
  const { model } = useApp()
  const known = (): ExperimentCard | undefined =>
    model
      .welcome()
      ?.experiments.find(
        (card) =>
          card.kind === 'simulated' &&
          card.expect.is === 'violated' &&
          card.scenario.flaws?.join() === props.flaw,
      )
  const show = (): void => {
    const lab = model.run()?.header.scenario.lab
    const card = known()
    if (card !== undefined) void openExperiment(model, card)
    else if (lab !== undefined) void model.search({ type: 'search', lab, flaw: props.flaw })
  }
  return (
    <div class="harmless" role="status">
      <p>{texts.rail.harmless}</p>
      <SearchProgress>
        <button type="button" class="button" data-testid="show-harm" onClick={show}>
          {texts.rail.showHarm}
        </button>
      </SearchProgress>
    </div>
  )
}
