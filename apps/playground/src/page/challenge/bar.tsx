import type { JSX } from 'solid-js'
import { Search } from '../home/search.tsx'
import { LanguageSwitch } from '../panels/language-switch.tsx'
import { Brand } from '../parts/brand.tsx'
import { PageButtons } from '../parts/page-buttons.tsx'

/** The header of the challenge and saved-run screens. The children are breadcrumbs. */
export function Bar(props: { children: JSX.Element }): JSX.Element {
  return (
    <header class="lesson-bar">
      <Brand />
      <p class="crumbs">{props.children}</p>
      <span class="spring" />
      <Search />
      <LanguageSwitch />
      <div class="row tight">
        <PageButtons />
      </div>
    </header>
  )
}
