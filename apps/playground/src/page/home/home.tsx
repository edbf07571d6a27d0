import { createEffect, For, type JSX, Match, on, Show, Switch } from 'solid-js'
import type { Tab } from '../app/address.ts'
import { groupsOf, shownGroup } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import { chapters } from '../app/course.ts'
import { CentreState } from '../panels/centre-state.tsx'
import { LanguageSwitch } from '../panels/language-switch.tsx'
import { Notices } from '../panels/notices.tsx'
import { Brand } from '../parts/brand.tsx'
import { download } from '../parts/download.tsx'
import { Link } from '../parts/link.tsx'
import { PageButtons } from '../parts/page-buttons.tsx'
import { texts } from '../texts.ts'
import { Area } from './area.tsx'
import { Campaigns } from './campaigns.tsx'
import { Continue, Course } from './course.tsx'
import { AreaMap } from './map.tsx'
import { Search } from './search.tsx'
import { QuickStarts } from './quick-starts.tsx'

/** The questions are a separate chunk. */
const review = download(() => import('../review/review.tsx'))

/** The home page: search, quick starts, and the course or the map. The URL may select an area or a review. */
export function Home(): JSX.Element {
  const { model, view } = useApp()
  const group = () => shownGroup(model, view)
  const isReview = (): boolean => ['quiz', 'sheet'].includes(view.home().tab ?? '')
  let page!: HTMLDivElement
  createEffect(on(view.home, () => page.scrollTo(0, 0), { defer: true }))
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
        <Switch fallback={<Overview />}>
          <Match when={group()}>
            {(shown) => (
              <>
                <Link to={{ tab: 'map' }} class="to-map">
                  ‹ {texts.course.tabs.map}
                </Link>
                <h1>{shown().title}</h1>
                <div class="quick-starts">
                  <Search />
                </div>
                <Area group={shown()} />
              </>
            )}
          </Match>
          <Match when={isReview()}>
            <review.Show>{({ Review }) => <Review />}</review.Show>
          </Match>
        </Switch>
      </main>
      <Show when={model.status() === 'failed'}>
        <CentreState />
      </Show>
      <Notices />
    </div>
  )
}

function Overview(): JSX.Element {
  const { model, view } = useApp()
  /** A user-defined lab appears only on the map. */
  const hasOwnLab = (): boolean =>
    groupsOf(model).some(({ name }) => !chapters.some(({ groups }) => groups.includes(name)))
  const tab = (): Tab => view.home().tab ?? (hasOwnLab() ? 'map' : 'course')
  return (
    <>
      <h1>{texts.home.title}</h1>
      <p class="lead">{texts.home.lead}</p>
      <div class="quick-starts">
        <Search />
        <Continue />
        <Link to={{ screen: 'experiment' }} class="button large" data-testid="new-experiment">
          {texts.home.newExperiment}
        </Link>
        <QuickStarts />
      </div>
      <Campaigns />
      <nav class="home-tabs" aria-label={texts.course.parts}>
        <For each={['course', 'map'] as const}>
          {(own) => (
            <Link
              to={{ tab: own }}
              aria-current={tab() === own ? 'page' : undefined}
              data-testid={`to-${own}`}
            >
              {texts.course.tabs[own]}
            </Link>
          )}
        </For>
        <Link to={{ screen: 'challenge' }}>{texts.course.tabs.challenges}</Link>
      </nav>
      <Show when={tab() === 'map'} fallback={<Course />}>
        <AreaMap />
      </Show>
    </>
  )
}
