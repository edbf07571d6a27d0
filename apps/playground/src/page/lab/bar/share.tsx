import { createEffect, createSignal, type JSX, onCleanup, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { copyLink } from '../../app/history.ts'
import { openFile, saveScenario } from '../../app/scenarios.ts'
import { texts } from '../../texts.ts'
import { Links } from '../live/links.tsx'
import { SaveButton } from '../live/save-button.tsx'

/** The links and the files of a run. The panel closes after a choice, on Escape, and at a press elsewhere. */
export function Share(): JSX.Element {
  const app = useApp()
  const { model } = app
  const [isOpen, setOpen] = createSignal(false)
  let frame!: HTMLDivElement
  let picker!: HTMLInputElement
  const close = (): void => {
    setOpen(false)
    frame.querySelector('button')?.focus()
  }
  const Choice = (props: { title: string; run: () => unknown }): JSX.Element => (
    <button type="button" class="button" onClick={() => [props.run(), close()]}>
      {props.title}
    </button>
  )
  createEffect(() => isOpen() && onPressOutside(frame, () => setOpen(false)))
  const hosted = () => (model.live.problem() ? undefined : model.live.session())
  return (
    <div
      class="share"
      ref={(element) => {
        frame = element
      }}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      <button
        type="button"
        class="button"
        data-testid="share"
        aria-expanded={isOpen()}
        onClick={() => setOpen(!isOpen())}
      >
        {texts.top.share}
      </button>
      <div class="share-panel" role="group" aria-label={texts.top.share} hidden={!isOpen()}>
        <Show when={model.traced()}>
          <Choice title={texts.share.copyTraced} run={() => copyLink(app)} />
        </Show>
        <Show when={model.run()?.header.world === 'simulated'}>
          <Choice title={texts.share.copyLink} run={() => copyLink(app)} />
          <Choice title={texts.share.save} run={() => saveScenario(model)} />
        </Show>
        <Show when={hosted()?.isOwner && hosted()} keyed>
          {(session) => <Links session={session} />}
        </Show>
        <SaveButton />
        <Choice title={texts.share.open} run={() => picker.click()} />
      </div>
      <input
        ref={(element) => {
          picker = element
        }}
        type="file"
        accept="application/json,.json,.jsonl"
        hidden
        aria-label={texts.share.open}
        onChange={(event) => {
          const [file] = event.currentTarget.files ?? []
          event.currentTarget.value = ''
          if (file !== undefined) void openFile(model, file)
        }}
      />
    </div>
  )
}

function onPressOutside(element: HTMLElement, handle: () => void): void {
  const listener = (event: PointerEvent): void => {
    if (!event.composedPath().includes(element)) handle()
  }
  addEventListener('pointerdown', listener)
  onCleanup(() => removeEventListener('pointerdown', listener))
}
