import { createEffect, type JSX, on, Show } from 'solid-js'
import { shownGroup } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import { CentreState } from '../panels/centre-state.tsx'
import { LanguageSwitch } from '../panels/language-switch.tsx'
import { Notices } from '../panels/notices.tsx'
import { Brand } from '../parts/brand.tsx'
import { Link } from '../parts/link.tsx'
import { PageButtons } from '../parts/page-buttons.tsx'
import { texts } from '../texts.ts'
import { Area } from './area.tsx'
import { Campaigns } from './campaigns.tsx'
import { AreaMap } from './map.tsx'
import { Search } from './search.tsx'
import { Ways } from './ways.tsx'

/** The first page: a search, three ways in, and the map of all areas. With an area in its address, that area. */
export function Home(): JSX.Element {
  const { model, view } = useApp()
  const group = () => shownGroup(model, view)
  let page!: HTMLDivElement
  createEffect(on(view.area, () => page.scrollTo(0, 0), { defer: true }))
  return (
    <div
      class="home"
      ref={(element) => {
        page = element
      }}
    >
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
        <Show when={group()}>
          <Link to={{}} class="to-map">
            ‹ {texts.home.open}
          </Link>
        </Show>
        <h1>{group()?.title ?? texts.home.title}</h1>
        <Show when={group() === undefined}>
          <p class="lead">{texts.home.lead}</p>
        </Show>
        <div class="ways-in">
          <Search />
          <Show when={group() === undefined}>
            <Ways />
          </Show>
        </div>
        <Show
          when={group()}
          fallback={
            <>
              <Campaigns />
              <AreaMap />
            </>
          }
        >
          {(shown) => <Area group={shown()} />}
        </Show>
      </main>
      <Show when={model.status() === 'failed'}>
        <CentreState />
      </Show>
      <Notices />
    </div>
  )
}
