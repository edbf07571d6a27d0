import {
  createEffect,
  createMemo,
  type JSX,
  lazy,
  Match,
  on,
  onCleanup,
  onMount,
  Show,
  Switch,
} from 'solid-js'
import { type Address, readAddress } from './app/address.ts'
import { shownGroup } from './app/catalogue.ts'
import { keyCommands } from './app/commands.ts'
import { type App as Parts, AppContext } from './app/context.ts'
import { createStoredIds } from './app/finished.ts'
import { followAddress } from './app/history.ts'
import { listenForKeys } from './app/keys.ts'
import { Model } from './app/model.ts'
import { openAddress, runTitle } from './app/scenarios.ts'
import { createView } from './app/view.ts'
import { Downloaded } from './parts/downloaded.tsx'
import { Compare } from './compare/compare.tsx'
import { Help } from './dialogs/help.tsx'
import { Palette } from './dialogs/palette.tsx'
import { Partition } from './dialogs/partition.tsx'
import { Frame } from './frame.tsx'
import { createGuide } from './app/guide.ts'
import { Home } from './home/home.tsx'
import { Lesson } from './lesson/lesson.tsx'
import { Announcer } from './panels/announcer.tsx'
import type { Connect } from './session/transport.ts'
import { language, texts } from './texts.ts'

/** The editor and the challenges are a download of their own. */
const Challenges = lazy(async () => ({
  default: (await import('./challenge/challenges.tsx')).Challenges,
}))

/** The page: one model in its faces, with its dialogs and its keys. */
export function App(props: { connect: Connect }): JSX.Element {
  const view = createView()
  let openings = 0
  const open = async (address: Address): Promise<void> => {
    openings++
    await openAddress(app, address)
    openings--
  }
  const model = new Model(props.connect, () => void open(readAddress(location)))
  const finished = createStoredIds('finished')
  const answered = {
    right: createStoredIds('answered.right'),
    wrong: createStoredIds('answered.wrong'),
  }
  const guide = createGuide(model, finished)
  const app: Parts = {
    model,
    view,
    finished,
    answered,
    guide,
    open: (address) => void open(address),
  }
  followAddress(app, () => openings > 0)
  createEffect(() => {
    if (view.face() === 'challenge') return
    const subject = view.face() === 'home' ? shownGroup(model, view)?.title : runTitle(model)
    document.title = subject === undefined ? texts.product : `${subject} · ${texts.product}`
  })
  const area = createMemo(
    () => view.challengeArea() ?? model.experiment()?.area ?? model.run()?.opening.scenario.lab,
  )
  createEffect(on([language, area, model.welcome], () => void model.learn(area()), { defer: true }))
  createEffect(on([model.experiment, view.face], () => view.setPicture(undefined)))
  onMount(() => onCleanup(listenForKeys(() => keyCommands(app))))
  return (
    <AppContext.Provider value={app}>
      <Switch>
        <Match when={view.face() === 'home'}>
          <Home />
        </Match>
        <Match when={view.face() === 'lesson'}>
          <Lesson />
        </Match>
        <Match when={view.face() === 'compare'}>
          <Compare />
        </Match>
        <Match when={view.face() === 'challenge'}>
          <Downloaded>
            <Challenges />
          </Downloaded>
        </Match>
        <Match when={view.face() === 'workbench'}>
          <Frame />
        </Match>
      </Switch>
      <Show when={view.dialog() === 'help'}>
        <Help />
      </Show>
      <Show when={view.dialog() === 'palette'}>
        <Palette />
      </Show>
      <Show when={view.dialog() === 'partition'}>
        <Partition />
      </Show>
      <Announcer />
    </AppContext.Provider>
  )
}
