import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { focusIds } from '../app/focus.ts'
import { IconButton } from '../parts/icon-button.tsx'
import { Search, X } from '../parts/icons.tsx'
import { texts } from '../texts.ts'

/** The filter of the event list. */
export function EventSearch(): JSX.Element {
  const { view } = useApp()
  return (
    <div class="search">
      <Search size={14} />
      <input
        id={focusIds.search}
        type="text"
        value={view.query()}
        placeholder={texts.events.filter}
        aria-label={texts.events.filter}
        onInput={(event) => view.setQuery(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === 'Escape') view.setQuery('')
          if (event.key === 'Escape' || event.key === 'Enter') event.currentTarget.blur()
        }}
      />
      <Show when={view.query() !== ''}>
        <IconButton label={texts.events.clear} onClick={() => view.setQuery('')}>
          <X size={14} />
        </IconButton>
      </Show>
    </div>
  )
}
