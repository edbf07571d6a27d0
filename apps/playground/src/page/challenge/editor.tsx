import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { Compartment, EditorState } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { createEffect, type JSX, onCleanup, onMount } from 'solid-js'
import { challengeTexts } from '../app/challenge-texts.ts'
import { type LineNote, editorTheme, showNote } from './editor-theme.ts'

/** A TypeScript editor. Without `onChange` its code can only be read. Tab leaves it, as it leaves every control. */
export function Editor(props: {
  code: string
  note: LineNote | undefined
  onChange?: ((code: string) => void) | undefined
  onRun: () => void
}): JSX.Element {
  const host = document.createElement('div')
  host.className = 'editor'
  // The page's policy forbids style elements. In a shadow root, CodeMirror needs none.
  const root = host.attachShadow({ mode: 'open' })
  // Global shortcuts cannot detect typing inside the shadow root.
  host.addEventListener('keydown', (event) => event.stopPropagation())
  onMount(() => {
    const label = new Compartment()
    const run = (): boolean => {
      props.onRun()
      return true
    }
    const view = new EditorView({
      root,
      parent: root,
      doc: props.code,
      extensions: [
        lineNumbers(),
        history(),
        indentOnInput(),
        bracketMatching(),
        javascript({ typescript: true }),
        keymap.of([{ key: 'Mod-Enter', run }, ...defaultKeymap, ...historyKeymap]),
        editorTheme,
        label.of([]),
        EditorView.lineWrapping,
        EditorState.readOnly.of(props.onChange === undefined),
        EditorView.updateListener.of(({ docChanged, state }) => {
          const code = state.doc.toString()
          if (docChanged && code !== props.code) props.onChange?.(code)
        }),
      ],
    })
    onCleanup(() => view.destroy())
    createEffect(() => {
      const named = EditorView.contentAttributes.of({
        'aria-label': challengeTexts.editor,
        tabindex: '0',
      })
      view.dispatch({ effects: label.reconfigure(named) })
    })
    createEffect(() => {
      const { code, note } = props
      // A change that came from the editor is still being applied, so nothing may be dispatched yet.
      queueMicrotask(() => show(view, code === props.code ? code : undefined, note))
    })
  })
  return host
}

function show(view: EditorView, code: string | undefined, note: LineNote | undefined): void {
  const { doc } = view.state
  if (code === undefined) return
  if (code !== doc.toString()) view.dispatch({ changes: { from: 0, to: doc.length, insert: code } })
  view.dispatch({ effects: showNote.of(note) })
  if (note === undefined || note.line < 1 || note.line > view.state.doc.lines) return
  view.scrollDOM.scrollTop = view.lineBlockAt(view.state.doc.line(note.line).from).top - 84
}
