import { type PictureKind, pictureKinds, type Staging } from '@lockstep/sim'
import { createMemo, createSignal, For, type JSX, Match, onCleanup, Show, Switch } from 'solid-js'
import { useApp } from '../app/context.ts'
import { DecidingCode } from '../code/deciding-code.tsx'
import type { Run } from '../run/run.ts'
import { translateFact } from '../translate-run.ts'
import { Stage } from '../stage/stage.tsx'
import { texts } from '../texts.ts'
import { Bits } from './bits/bits.tsx'
import { Boxes } from './boxes/boxes.tsx'
import { Chart } from './chart/chart.tsx'
import { Lanes } from './lanes/lanes.tsx'
import { Logs } from './logs/logs.tsx'
import {
  kindsOf,
  type PictureSetup,
  setupOf,
  type PictureInput,
  defaultPictures,
} from './picture-input.ts'

/** The main picture of the run, with a tab for each other one. The workbench begins with the ring. */
export function Pictures(props: { run: Run }): JSX.Element {
  const { model, view, guide } = useApp()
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
  const kinds = createMemo(() => kindsOf(run()))
  const main = (): readonly PictureKind[] => {
    if (view.screen() === 'experiment') return ['ring']
    return (
      (view.screen() === 'workbench' ? undefined : staging().pictures) ?? defaultPictures(kinds())
    )
  }
  const tabs = createMemo(() => [
    ...new Set([...main().slice(0, 1), ...pictureKinds.filter((kind) => kinds().has(kind))]),
  ])
  const chosen = (): PictureKind | undefined =>
    tabs().find((kind) => kind === view.picture()) ?? main()[0]
  const shown = (): readonly PictureKind[] =>
    chosen() === main()[0] ? main() : [chosen() ?? 'ring']
  const setup = createMemo(() =>
    setupOf(run(), staging(), guide.lastAt(), model.recording.judged()?.verdicts ?? []),
  )
  const code = (): string | undefined => (view.picture() === 'code' ? staging().code : undefined)
  return (
    <div class="pictures">
      <div class="tabs" role="group" aria-label={texts.pictures.title}>
        <For each={tabs()}>
          {(kind) => (
            <Tab
              kind={kind}
              isMain={kind === main()[0]}
              isChosen={kind === chosen() && code() === undefined}
            />
          )}
        </For>
        <Show when={staging().code}>
          <Tab kind="code" isMain={false} isChosen={code() !== undefined} />
        </Show>
      </div>
      <Show
        when={code() === undefined}
        fallback={
          <DecidingCode experiment={model.experiment()?.id ?? ''} reference={code() ?? ''} />
        }
      >
        <div class="stack" data-main={shown()[0]} data-with={shown()[1]}>
          <For each={shown()}>
            {(kind) => <Picture kind={kind} setup={setup()} isMain={kind === shown()[0]} />}
          </For>
        </div>
      </Show>
      <Show when={view.screen() !== 'workbench' && setup().findings.find(isPlayed)}>
        {(finding) => <p class="finding">{translateFact(run(), finding())}</p>}
      </Show>
    </div>
  )

  function isPlayed({ row }: { readonly row: number }): boolean {
    return row <= model.player.shown().row
  }
}

function Tab(props: {
  kind: PictureKind | 'code'
  isMain: boolean
  isChosen: boolean
}): JSX.Element {
  const { view } = useApp()
  return (
    <button
      type="button"
      data-testid={`tab-${props.kind}`}
      aria-pressed={props.isChosen}
      onClick={() => view.setPicture(props.isMain ? undefined : props.kind)}
    >
      {props.kind === 'code' ? texts.sequence.codeTab : texts.pictures.kinds[props.kind]}
    </button>
  )
}

function Picture(props: { kind: PictureKind; setup: PictureSetup; isMain: boolean }): JSX.Element {
  const { model, view, guide } = useApp()
  const { player } = model
  // Lanes and charts move with every frame. The other pictures change with events, and need fewer updates.
  const [exact, setExact] = createSignal(player.moment)
  onCleanup(model.frames.paint(() => setExact(player.moment)))
  const perFrameInput = (): PictureInput => ({ ...props.setup, moment: exact() })
  const throttledInput = (): PictureInput => ({ ...props.setup, moment: player.shown() })
  const isHighlighted = (): boolean =>
    view.screen() === 'lesson' && !props.isMain && guide.targets().includes('logs')
  return (
    <div
      class="picture"
      classList={{ highlighted: isHighlighted() }}
      data-kind={props.kind}
      role="group"
      aria-label={texts.pictures.kinds[props.kind]}
      tabindex={props.kind === 'ring' ? undefined : 0}
    >
      <Switch fallback={<Stage />}>
        <Match when={props.kind === 'lanes'}>
          <Lanes input={perFrameInput()} />
        </Match>
        <Match when={props.kind === 'chart'}>
          <Chart input={perFrameInput()} />
        </Match>
        <Match when={props.kind === 'logs'}>
          <Logs input={throttledInput()} isMain={props.isMain} />
        </Match>
        <Match when={props.kind === 'boxes'}>
          <Boxes input={throttledInput()} isBrief={!props.isMain} />
        </Match>
        <Match when={props.kind === 'bits'}>
          <Bits input={throttledInput()} />
        </Match>
      </Switch>
    </div>
  )
}
