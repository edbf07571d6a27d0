import { type GroupOutline, type PictureKind, type Staging } from '@lockstep/sim'
import {
  type Component,
  createEffect,
  createMemo,
  createSignal,
  For,
  type JSX,
  Match,
  on,
  Show,
  Switch,
} from 'solid-js'
import { Dynamic } from 'solid-js/web'
import { useApp } from '../app/context.ts'
import { stepsBefore } from '../guide/outcomes.ts'
import { download } from '../parts/download.tsx'
import type { Run } from '../run/run.ts'
import { ParticipantClicks } from '../stage/participant-clicks.tsx'
import { translateFact } from '../translate-run.ts'
import { texts } from '../texts.ts'
import { systemParts } from './downloads.ts'
import { drawingOf } from './drawing.ts'
import { picturesOf, withinGroup } from './groups.ts'
import { keepInSight } from './keep-in-sight.ts'
import {
  besideStagePictures,
  kindsOf,
  offeredPictures,
  type PictureSetup,
  setupOf,
  defaultPictures,
} from './picture-input.ts'
import { NamedClients } from './named-clients.tsx'
import { Picture } from './picture.tsx'
import { Point, pointOf } from './point.tsx'
import { createSize } from '../parts/size.ts'
import { besideMain, focusedOn, kindsFitting } from './step-focus.ts'

const asideParts = download(() => import('./aside.tsx'))
const codeParts = download(() => import('../code/deciding-code.tsx'))

/**
 * The pictures of the run or, in a composed lab, of the group that the user has opened. `code` replaces the lesson's
 * source. With `besideStage`, the picture that the Lab's stage has is left out.
 */
export function Pictures(props: {
  run: Run
  besideStage?: boolean
  code?: Component | undefined
}): JSX.Element {
  const app = useApp()
  const { model, view, guide } = app
  // `model.run` signals new rows, although the run stays the same object.
  const run = (): Run => model.run() ?? props.run
  const nodes = createMemo(() => run().everyNode, [], { equals: (a, b) => a.join() === b.join() })
  const staging = createMemo((): Staging => {
    const card = model.experiment()
    const own = card?.kind === 'simulated' ? card.staging : {}
    return view.screen() === 'lesson'
      ? { ...own, ...guide.steps()[guide.index()] }
      : { ...own, hidesRoutine: false, logs: nodes() }
  })
  const setup = createMemo(() =>
    setupOf(run(), staging(), guide.lastAt(), model.recording.judged()?.verdicts ?? []),
  )
  const [opened, setOpened] = createSignal<string>()
  // The next step of a lesson speaks of its own picture.
  createEffect(on(guide.index, () => setOpened(undefined), { defer: true }))
  const group = (): GroupOutline | undefined =>
    run().header.system?.groups.find(({ name }) => name === opened())
  let frame!: HTMLDivElement
  const close = (): void => {
    const title = `[data-group="${CSS.escape(opened() ?? '')}"] button`
    setOpened(undefined)
    queueMicrotask(() => frame.querySelector<HTMLElement>(title)?.focus())
  }
  const hasPoint = (): boolean => pointOf(app) !== undefined
  const isPlayed = ({ row }: { readonly row: number }): boolean => row <= model.player.shown().row
  return (
    <div
      class="pictures"
      ref={(element) => {
        frame = element
      }}
    >
      <Show
        when={group()}
        fallback={
          <RunPictures
            setup={setup()}
            staging={staging()}
            open={setOpened}
            besideStage={props.besideStage === true}
            code={props.code}
          />
        }
      >
        {(shown) => <GroupPictures setup={setup()} group={shown()} close={close} />}
      </Show>
      <ParticipantClicks within={() => frame} />
      <Show when={view.screen() !== 'lab' && !hasPoint() && setup().findings.find(isPlayed)}>
        {(finding) => <p class="finding">{translateFact(run(), finding())}</p>}
      </Show>
    </div>
  )
}

/** The main picture of the run, with a tab for each other one. The tabs keep their order from step to step. */
function RunPictures(props: {
  setup: PictureSetup
  staging: Staging
  open: (group: string) => void
  besideStage: boolean
  code: Component | undefined
}): JSX.Element {
  const { model, view, guide } = useApp()
  const isLesson = (): boolean => view.screen() === 'lesson'
  const kinds = createMemo(() => kindsOf(props.setup.run))
  const staged = ({ pictures }: Staging): readonly PictureKind[] => {
    const card = model.experiment()
    const own = card?.kind === 'simulated' ? card.staging.pictures : undefined
    return pictures ?? own ?? defaultPictures(kinds())
  }
  const hasRules = (): boolean => props.besideStage && props.setup.run.header.system !== undefined
  const others = (): readonly PictureKind[] => besideStagePictures(props.setup.run, kinds())
  const main = (): readonly PictureKind[] =>
    props.besideStage ? others().slice(0, 1) : staged(props.staging)
  /** A step that names its messages has one picture. Other lessons offer those that their steps use, and the Lab all. */
  const tabs = createMemo((): readonly PictureKind[] => {
    if (props.besideStage) return others()
    const steps = guide.steps().filter(({ messages }) => messages === undefined)
    if (isLesson()) return [...new Set([...steps.flatMap(staged), ...main()])]
    return [...new Set([...main().slice(0, 1), ...offeredPictures(props.setup.run, kinds())])]
  })
  const hasCode = (): boolean => !isLesson() && (props.code ?? props.staging.code) !== undefined
  const chosen = (): PictureKind | 'code' | undefined =>
    view.picture() === 'code' && hasCode()
      ? 'code'
      : (tabs().find((kind) => kind === view.picture()) ?? main()[0])
  const shown = (): readonly PictureKind[] =>
    chosen() === main()[0] ? main() : tabs().filter((kind) => kind === chosen())
  return (
    <>
      <div
        class="tabs"
        role="group"
        hidden={isLesson() && tabs().length < 2}
        aria-label={texts.pictures.title}
      >
        <For each={hasCode() ? [...tabs(), 'code' as const] : tabs()}>
          {(kind) => (
            <Tab
              kind={kind === 'system' && hasRules() ? 'rules' : kind}
              isChosen={kind === chosen()}
              choose={() => view.setPicture(kind === main()[0] ? undefined : kind)}
            />
          )}
        </For>
      </div>
      <Switch fallback={<Stack kinds={shown()} setup={props.setup} open={props.open} />}>
        <Match when={chosen() === 'system' && hasRules()}>
          <Rules setup={props.setup} open={props.open} />
        </Match>
        <Match when={chosen() === 'code' && props.code !== undefined}>
          <Dynamic component={props.code} />
        </Match>
        <Match when={chosen() === 'code' && props.staging.code}>
          {(code) => (
            <codeParts.Show>
              {({ DecidingCode }) => (
                <DecidingCode experiment={model.experiment()?.id ?? ''} reference={code()} />
              )}
            </codeParts.Show>
          )}
        </Match>
      </Switch>
    </>
  )
}

function Rules(props: { setup: PictureSetup; open: (group: string) => void }): JSX.Element {
  const { player } = useApp().model
  return (
    <systemParts.Show>
      {({ SystemCards }) => (
        <SystemCards input={{ ...props.setup, moment: player.shown() }} open={props.open} />
      )}
    </systemParts.Show>
  )
}

/** A group's own pictures. The ring has the logs below it, as in a lab of its own. */
function GroupPictures(props: {
  setup: PictureSetup
  group: GroupOutline
  close: () => void
}): JSX.Element {
  const [wanted, setWanted] = createSignal<PictureKind>()
  const tabs = (): readonly PictureKind[] => picturesOf(props.group)
  const chosen = (): PictureKind => tabs().find((kind) => kind === wanted()) ?? tabs()[0] ?? 'ring'
  const shown = (): readonly PictureKind[] =>
    chosen() === 'ring' ? defaultPictures(new Set(tabs())) : [chosen()]
  return (
    <>
      <systemParts.Show>
        {({ GroupBar }) => (
          <GroupBar run={props.setup.run} group={props.group} close={props.close}>
            <For each={tabs()}>
              {(kind) => (
                <Tab kind={kind} isChosen={kind === chosen()} choose={() => setWanted(kind)} />
              )}
            </For>
          </GroupBar>
        )}
      </systemParts.Show>
      <Stack kinds={shown()} setup={withinGroup(props.setup, props.group, chosen())} />
    </>
  )
}

function Tab(props: {
  kind: PictureKind | 'code' | 'rules'
  isChosen: boolean
  choose: () => void
}): JSX.Element {
  const titles = () => ({
    ...texts.pictures.kinds,
    code: texts.sequence.codeTab,
    rules: texts.pictures.rules,
  })
  return (
    <button
      type="button"
      data-testid={`tab-${props.kind}`}
      aria-pressed={props.isChosen}
      onClick={() => props.choose()}
    >
      {titles()[props.kind]}
    </button>
  )
}

interface StackProps {
  setup: PictureSetup
  /** Opens a group of the architecture. */
  open?: ((group: string) => void) | undefined
}

/** Pictures that stand together. In a lesson they show the current step, or its aside takes their place. */
function Stack(props: StackProps & { kinds: readonly PictureKind[] }): JSX.Element {
  const { model, view, guide } = useApp()
  const step = () => (view.screen() === 'lesson' ? guide.steps()[guide.index()] : undefined)
  const words = () => guide.words()?.steps[step()?.id ?? '']
  const setup = createMemo(() => {
    const now = step()
    if (now === undefined) return props.setup
    const before = stepsBefore(model.experiment()?.steps ?? [], guide.steps(), guide.index())
    return focusedOn(props.setup, {
      step: now,
      text: words()?.text ?? '',
      positions: guide.positions().slice(0, guide.index() + 1),
      isLast: guide.isLast(),
      before: before.map((one) => ({ step: one, text: guide.words()?.steps[one.id]?.text ?? '' })),
    })
  })
  const [size, watch] = createSize()
  const kinds = createMemo(() => {
    const now = step()
    return now === undefined ? props.kinds : kindsFitting(props.kinds, now, size().height)
  })
  const drawing = (kind: PictureKind) =>
    drawingOf(kind, kinds(), setup().group === undefined ? step() : undefined)
  const besideSetup = createMemo(() => {
    const now = step()
    return now === undefined ? setup() : besideMain(setup(), kinds()[0] ?? 'ring', now)
  })
  return (
    <>
      <Show
        when={view.picture() === undefined && words()?.aside}
        fallback={
          <>
            <div
              class="stack"
              classList={{ fitted: step() !== undefined }}
              data-main={kinds()[0]}
              data-with={kinds()[1]}
              ref={(stack) => {
                watch(stack)
                keepInSight(stack, () => step() && [setup(), kinds(), model.player.shown()])
              }}
            >
              <For each={kinds()}>
                {(kind) => (
                  <Picture
                    kind={kind}
                    drawing={drawing(kind)}
                    setup={kind === kinds()[0] ? setup() : besideSetup()}
                    isMain={kind === kinds()[0]}
                    open={props.open}
                  />
                )}
              </For>
            </div>
            <NamedClients
              input={{ ...setup(), moment: model.player.shown() }}
              drawings={kinds().map(drawing)}
            />
          </>
        }
      >
        {(aside) => <asideParts.Show>{({ Aside }) => <Aside aside={aside()} />}</asideParts.Show>}
      </Show>
      <Point />
    </>
  )
}
