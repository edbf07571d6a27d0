import '../styles/design.css'
import { type PictureKind, pictureKinds, type Trial } from '@lockstep/sim'
import { createEffect, createMemo, createSignal, For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { DecidingCode } from '../code/deciding-code.tsx'
import type { Editor } from '../form/editor.ts'
import { CentreState } from '../panels/centre-state.tsx'
import { defaultPictures, kindsOf } from '../pictures/picture-input.ts'
import { Pictures } from '../pictures/pictures.tsx'
import { texts } from '../texts.ts'
import { createSurvey } from './survey.ts'
import { DesignsTab } from './table.tsx'
import { createViolationCursor } from './violation-cursor.ts'
import { designWords } from '../form/design-words.ts'

type Tab = PictureKind | 'code' | 'designs'

/** The pictures of a design, its code, and the table of all designs, under one row of tabs. */
export function DesignViews(props: { editor: Editor }): JSX.Element {
  const { model, view } = useApp()
  const { editor } = props
  const survey = createSurvey(model, editor)
  const showViolation = createViolationCursor(model)
  const tabs = createMemo((): readonly Tab[] => {
    const [run, design] = [model.run(), editor.form()?.design]
    const kinds = run === undefined ? new Set<PictureKind>() : kindsOf(run)
    const main = defaultPictures(kinds).slice(0, 1)
    return [
      ...new Set([...main, ...pictureKinds.filter((kind) => kinds.has(kind))]),
      ...(design?.code.length ? (['code'] as const) : []),
      ...(design?.compared.length && design.failures.length ? (['designs'] as const) : []),
    ]
  })
  const [wanted, setWanted] = createSignal<Tab>()
  const tab = createMemo(() => tabs().find((one) => one === wanted()) ?? tabs()[0])
  const picture = () => pictureKinds.find((kind) => kind === tab())
  createEffect(() => view.picture() !== picture() && view.setPicture(picture()))
  const open = async ({ scenario }: Trial): Promise<void> => {
    model.player.pause()
    if (!(await editor.edit({ do: 'replace', scenario }, (1000 * scenario.healMs) / 2))) return
    setWanted(undefined)
    showViolation()
  }
  return (
    <div class="design-views" data-tab={picture() === undefined ? tab() : 'picture'}>
      <div class="tabs" role="group" aria-label={texts.pictures.title}>
        <For each={tabs()}>
          {(own) => (
            <button
              type="button"
              data-testid={`view-${own}`}
              aria-pressed={tab() === own}
              onClick={() => setWanted(own)}
            >
              {titleOf(own)}
            </button>
          )}
        </For>
      </div>
      <Show when={tab() === 'code'}>
        <Files lab={editor.scenario()?.lab ?? ''} paths={editor.form()?.design?.code ?? []} />
      </Show>
      <Show when={tab() === 'designs'}>
        <DesignsTab editor={editor} survey={survey} open={(trial) => void open(trial)} />
      </Show>
      {/* Another tab closes a group that is open. */}
      <Show when={picture()} keyed>
        <div class="lesson-stage">
          <Show when={model.run()}>{(run) => <Pictures run={run()} />}</Show>
          <CentreState />
        </div>
      </Show>
    </div>
  )
}

function titleOf(tab: Tab): string {
  if (tab === 'designs') return designWords.table.title
  return tab === 'code' ? texts.sequence.codeTab : texts.pictures.kinds[tab]
}

function Files(props: { lab: string; paths: readonly string[] }): JSX.Element {
  const [index, setIndex] = createSignal(0)
  return (
    <>
      <div class="row wrap design-files" role="group" aria-label={designWords.files}>
        <For each={props.paths}>
          {(path, own) => (
            <button
              type="button"
              class="button"
              aria-pressed={own() === index()}
              onClick={() => setIndex(own())}
            >
              {path.split('/').at(-1)}
            </button>
          )}
        </For>
      </div>
      <Show when={props.paths[index()]} keyed>
        {(path) => <DecidingCode experiment={`lab.${props.lab}`} reference={path} />}
      </Show>
    </>
  )
}
