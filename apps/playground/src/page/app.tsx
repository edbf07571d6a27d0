import {
  createEffect,
  createMemo,
  createSignal,
  type JSX,
  Match,
  on,
  onCleanup,
  onMount,
  Show,
  Switch,
} from 'solid-js'
import { type Address, type Face, playsRecordings, readAddress } from './app/address.ts'
import { shownGroup } from './app/catalogue.ts'
import { keyCommands } from './app/commands.ts'
import { type App as Parts, AppContext } from './app/context.ts'
import { createStoredIds } from './app/finished.ts'
import { followAddress } from './app/history.ts'
import { listenForKeys } from './app/keys.ts'
import { Model } from './app/model.ts'
import { openAddress, runTitle } from './app/scenarios.ts'
import { createView, type View } from './app/view.ts'
import { download } from './parts/download.tsx'
import { createGuide } from './app/guide.ts'
import { Lesson, tracedParts } from './lesson/lesson.tsx'
import { Announcer } from './panels/announcer.tsx'
import type { Connect } from './session/transport.ts'
import type { LoadLesson } from './stored/load.ts'
import { language, loadPhrases, texts } from './texts.ts'

const home = download(() => import('./home/home.tsx'))
const workbench = download(() => import('./workbench.ts'))
const challenges = download(() => import('./challenge/challenges.tsx'))
const savedRun = download(() => import('./challenge/saved-run.tsx'))

/** Where the page gets its runs. */
export interface Start {
  readonly connect: Connect
  readonly loadLesson: LoadLesson
}

/** Downloads a face ahead, unless it is large enough to deserve a loading state. */
export async function loadFace(face: Face): Promise<void> {
  if (face === 'home') await home.load()
  if (face === 'workbench' || face === 'compare') await workbench.load()
}

/** Downloads what the first picture did not need. */
function loadRest(): void {
  for (const part of [home, workbench, tracedParts]) void part.load()
  // Without the phrases, texts that have no fact stay English.
  if (language() === 'zh') loadPhrases().catch(() => {})
}

/** The page: one model in its faces, with its dialogs and its keys. */
export function App(props: Start): JSX.Element {
  const view = createView()
  const [openings, setOpenings] = createSignal(0)
  const open = async (address: Address): Promise<void> => {
    setOpenings((count) => count + 1)
    await openAddress(app, address)
    setOpenings((count) => count - 1)
  }
  // The workbench needs its session at once, so it gains nothing from a stored run.
  const loadLesson: LoadLesson = async (id, wanted) =>
    view.face() === 'lesson' ? await props.loadLesson(id, wanted) : undefined
  const model = new Model(props.connect, () => void open(readAddress(location)), loadLesson)
  let hasWarned = false
  const onUnsaved = (): void => {
    if (!hasWarned) model.notices.tell(texts.course.unsaved, 'error')
    hasWarned = true
  }
  const finished = createStoredIds('finished', onUnsaved)
  const answered = {
    right: createStoredIds('answered.right', onUnsaved),
    wrong: createStoredIds('answered.wrong', onUnsaved),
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
  followAddress(app, () => openings() > 0)
  createEffect(() => {
    if (playsRecordings(view.face())) return
    const subject = view.face() === 'home' ? shownGroup(model, view)?.title : runTitle(model)
    document.title = subject === undefined ? texts.product : `${subject} · ${texts.product}`
  })
  const area = createMemo(
    () => view.challengeArea() ?? model.experiment()?.area ?? model.run()?.opening.scenario.lab,
  )
  createEffect(on([language, area, model.welcome], () => void model.learn(area()), { defer: true }))
  createEffect(on([model.experiment, view.face], () => view.setPicture(undefined)))
  createEffect(on(model.status, (status) => status !== 'connecting' && loadRest()))
  onMount(() => onCleanup(listenForKeys(() => keyCommands(app))))
  return (
    <AppContext.Provider value={app}>
      <Faces view={view} />
      <Announcer />
    </AppContext.Provider>
  )
}

/** The face and the dialog that are open. */
function Faces(props: { view: View }): JSX.Element {
  const { view } = props
  return (
    <>
      <Switch>
        <Match when={view.face() === 'home'}>
          <home.Show>{({ Home }) => <Home />}</home.Show>
        </Match>
        <Match when={view.face() === 'lesson'}>
          <Lesson />
        </Match>
        <Match when={view.face() === 'compare'}>
          <workbench.Show>{({ Compare }) => <Compare />}</workbench.Show>
        </Match>
        <Match when={view.face() === 'challenge'}>
          <challenges.Show>{({ Challenges }) => <Challenges />}</challenges.Show>
        </Match>
        <Match when={view.face() === 'run'}>
          <savedRun.Show>{({ SavedRunFace }) => <SavedRunFace />}</savedRun.Show>
        </Match>
        <Match when={view.face() === 'workbench'}>
          <workbench.Show>{({ Frame }) => <Frame />}</workbench.Show>
        </Match>
      </Switch>
      <Show when={view.dialog() === 'help'}>
        <workbench.Show>{({ Help }) => <Help />}</workbench.Show>
      </Show>
      <Show when={view.dialog() === 'palette'}>
        <workbench.Show>{({ Palette }) => <Palette />}</workbench.Show>
      </Show>
      <Show when={view.dialog() === 'partition'}>
        <workbench.Show>{({ Partition }) => <Partition />}</workbench.Show>
      </Show>
    </>
  )
}
