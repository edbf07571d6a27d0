import { HighlightStyle, syntaxHighlighting, syntaxTree } from '@codemirror/language'
import { type Extension, type Range, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import { tags } from '@lezer/highlight'

/** A red note below a line. */
export interface LineNote {
  readonly line: number
  readonly text: string
}

/** The colours of the lessons' code. */
const token = (epoch: number): string =>
  `color-mix(in srgb, var(--epoch-${epoch}) 70%, var(--text))`
const errorBackground = 'color-mix(in srgb, var(--violation) 9%, var(--raised))'

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: token(7) },
  { tag: tags.string, color: token(3) },
  { tag: [tags.number, tags.bool, tags.null], color: token(6) },
  { tag: tags.typeName, color: token(5) },
  { tag: tags.comment, color: 'var(--text-3)' },
])

const theme = EditorView.theme({
  '&': { maxHeight: 'var(--editor-height)', color: 'var(--text)', fontSize: '13px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '21px', overflow: 'auto' },
  '.cm-content': { caretColor: 'var(--text)', padding: '8px 0' },
  '.cm-gutters': { border: '0', background: 'var(--raised)', color: 'var(--text-3)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '36px', paddingRight: '8px' },
  '.wrong': { background: errorBackground },
  '.note': {
    padding: '0 12px 4px 22px',
    background: errorBackground,
    color: 'var(--violation)',
    font: '12px / 1.45 var(--sans)',
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  '.unparsed': { textDecoration: 'underline wavy var(--violation)', textDecorationSkipInk: 'none' },
})

class NoteWidget extends WidgetType {
  readonly #text: string

  constructor(text: string) {
    super()
    this.#text = text
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('div'), {
      className: 'note',
      textContent: this.#text,
    })
  }
}

/** Shows a note, or none. */
export const showNote = StateEffect.define<LineNote | undefined>()

const notes = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, { effects, newDoc, docChanged }) => {
    const effect = effects.findLast((one) => one.is(showNote))
    if (effect === undefined) return docChanged ? Decoration.none : before
    const note = effect.value
    if (note === undefined || note.line < 1 || note.line > newDoc.lines) return Decoration.none
    const { from, to } = newDoc.line(note.line)
    return Decoration.set([
      Decoration.line({ class: 'wrong' }).range(from),
      Decoration.widget({ widget: new NoteWidget(note.text), block: true, side: 1 }).range(to),
    ])
  },
  provide: (field) => EditorView.decorations.from(field),
})

/** Underlines what does not parse, while it is typed. */
const syntaxErrors = EditorView.decorations.of(({ state }) => {
  const marks: Range<Decoration>[] = []
  syntaxTree(state).iterate({
    enter: ({ type, from, to }) => {
      if (!type.isError || to === 0) return
      marks.push(Decoration.mark({ class: 'unparsed' }).range(Math.min(from, to - 1), to))
    },
  })
  return Decoration.set(marks, true)
})

/** Colours, notes and syntax errors. */
export const editorTheme: Extension = [theme, syntaxHighlighting(colours), notes, syntaxErrors]
