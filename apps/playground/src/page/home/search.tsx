import { createSignal, For, type JSX, Show } from 'solid-js'
import { type Hit, queryMax } from '../../search/lesson-search.ts'
import { homeAddress } from '../app/address.ts'
import { groupTitle } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import { focusIds } from '../app/focus.ts'
import { titleOf } from '../app/scenarios.ts'
import { texts } from '../texts.ts'
import { createHits } from './hits.ts'

/** Finds a lesson by a term of the field, in either language, and opens it at the step that explains the term. */
export function Search(): JSX.Element {
  const { open } = useApp()
  const [query, setQuery] = createSignal('')
  const [active, setActive] = createSignal(0)
  const [isOpen, setOpen] = createSignal(false)
  const { hits, settled } = createHits(query)
  const isListed = (): boolean => isOpen() && hits() !== undefined
  const go = (hit: Hit | undefined): void => {
    if (hit === undefined) return
    setQuery('')
    document.getElementById(focusIds.lessons)?.blur()
    open({ ...homeAddress, screen: 'lesson', experiment: hit.experiment, step: hit.step })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const count = Math.max(1, hits()?.length ?? 0)
    if (event.key === 'ArrowDown') setActive((active() + 1) % count)
    else if (event.key === 'ArrowUp') setActive((active() + count - 1) % count)
    else if (event.key === 'Enter') void settled().then((found) => go(found[active()]))
    else if (event.key === 'Escape') setQuery('')
    else return
    event.preventDefault()
    document.getElementById(`lesson-hit-${active()}`)?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <div class="finder" role="search">
      <input
        id={focusIds.lessons}
        type="text"
        role="combobox"
        aria-expanded={isListed()}
        aria-controls="lesson-hits"
        aria-activedescendant={isListed() && hits()?.length ? `lesson-hit-${active()}` : undefined}
        aria-label={texts.home.search}
        placeholder={texts.home.searchHint}
        autocomplete="off"
        maxlength={queryMax}
        value={query()}
        onInput={(event) => {
          setQuery(event.currentTarget.value)
          setActive(0)
        }}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onKeyDown={onKeyDown}
      />
      <div class="hits" hidden={!isListed()}>
        <div id="lesson-hits" role="listbox" aria-label={texts.home.search}>
          <For each={hits()}>
            {(hit, i) => <HitOption hit={hit} index={i()} isActive={i() === active()} go={go} />}
          </For>
        </div>
        <Show when={hits()?.length === 0}>
          <p class="empty" role="status">
            {texts.home.notFound(query())}
          </p>
        </Show>
      </div>
    </div>
  )
}

function HitOption(props: {
  hit: Hit
  index: number
  isActive: boolean
  go: (hit: Hit) => void
}): JSX.Element {
  const { model } = useApp()
  const card = () => model.welcome()?.experiments.find(({ id }) => id === props.hit.experiment)
  return (
    <Show when={card()}>
      {(lesson) => (
        <div
          id={`lesson-hit-${props.index}`}
          role="option"
          tabindex="-1"
          aria-selected={props.isActive}
          // The field keeps the focus, so that the list is still there for the click.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => props.go(props.hit)}
        >
          <strong>{titleOf(model, lesson())}</strong>
          <span>{[groupTitle(model, lesson()), props.hit.topic].filter(Boolean).join(' · ')}</span>
        </div>
      )}
    </Show>
  )
}
