import { type JSX, Match, Switch } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { focusIds } from '../../app/focus.ts'
import type { Selection } from '../../app/selection.ts'
import { IconButton } from '../../parts/icon-button.tsx'
import { X } from '../../parts/icons.tsx'
import { texts } from '../../texts.ts'
import { words } from '../form/words.ts'
import type { Editor } from '../form/editor.ts'
import { MessageInspector } from './message-inspector.tsx'
import { NodeInspector } from './node-inspector.tsx'
import { ClientInspector, OperationInspector } from './operation-inspector.tsx'
import { VerdictPanel } from './verdict-panel.tsx'

/** The details of the selection. In a comparison, `of` names its run. */
export function Inspector(props: { of: string | undefined; editor: Editor }): JSX.Element {
  const { model } = useApp()
  const selected = <K extends Selection['kind']>(
    kind: K,
  ): Extract<Selection, { kind: K }> | undefined => {
    const selection = model.selection()
    return selection?.kind === kind ? (selection as Extract<Selection, { kind: K }>) : undefined
  }
  const title = (): string => {
    const kind = model.selection()?.kind ?? 'verdict'
    return kind === 'verdict' ? texts.verdict.title : words.inspector[kind]
  }
  return (
    <section
      id={focusIds.inspector}
      class="inspector panel-part"
      aria-label={words.inspector.title}
    >
      <div class="part-head">
        <h2>{[props.of, title()].filter(Boolean).join(' · ')}</h2>
        <IconButton label={words.inspector.unpin} onClick={() => model.select(undefined)}>
          <X size={16} />
        </IconButton>
      </div>
      <div class="part-body" role="group" aria-label={title()} tabindex={0}>
        <Switch fallback={<VerdictPanel editor={props.editor} />}>
          <Match when={selected('node')}>{(it) => <NodeInspector id={it().id} />}</Match>
          <Match when={selected('message')}>{(it) => <MessageInspector row={it().row} />}</Match>
          <Match when={selected('operation')}>{(it) => <OperationInspector id={it().id} />}</Match>
          <Match when={selected('client')}>{(it) => <ClientInspector id={it().id} />}</Match>
        </Switch>
      </div>
    </section>
  )
}
