import type { Command } from './commands.ts'

const textInputs = 'input:not([type=range], [type=checkbox]), textarea, select, [contenteditable]'
const arrowKeyControls = '[role=slider], [role=separator], [role=tab], input[type=range]'
/** Keys that a control uses itself while it has the focus. */
const controlKeys: Readonly<Record<string, string>> = {
  ' ': 'button, summary, a, input',
  Enter: 'button, summary, a, input',
  ArrowLeft: arrowKeyControls,
  ArrowRight: arrowKeyControls,
  Home: arrowKeyControls,
  End: arrowKeyControls,
}

/** Installs keyboard shortcuts. They are inactive while the user types, or a dialog or menu is open. */
export function listenForKeys(commands: () => readonly Command[]): () => void {
  const listeners = new AbortController()
  const { signal } = listeners
  /** A control focused by pointer does not capture shortcuts. */
  let byPointer = false
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.altKey) return
    const name = nameOf(event)
    const target = event.target instanceof Element ? event.target : document.body
    if (document.querySelector('dialog[open], [role=menu]') !== null) return
    if ((!name.startsWith('Mod+') || /^Mod\+[yz]$/.test(name)) && target.closest(textInputs)) return
    if (!byPointer && isControlKey(target, event.key)) return
    const command = commands().find(({ keys }) => keys.includes(name))
    if (command === undefined) return
    event.preventDefault()
    command.run()
  }
  document.addEventListener('keydown', onKeyDown, { signal })
  document.addEventListener(
    'pointerdown',
    () => {
      byPointer = true
    },
    { signal, capture: true },
  )
  document.addEventListener(
    'keydown',
    (event) => {
      if (isForInputMethod(event)) event.stopPropagation()
      else if (event.key === 'Tab') byPointer = false
    },
    { signal, capture: true },
  )
  return () => listeners.abort()
}

/**
 * During IME composition, Enter and the arrows choose among characters, and no field may act on them. Safari
 * ends the composition before it reports that Enter, and marks it only with the code 229.
 */
function isForInputMethod({ isComposing, keyCode }: KeyboardEvent): boolean {
  return isComposing || keyCode === 229
}

function isControlKey(target: Element, key: string): boolean {
  const controls = controlKeys[key]
  return controls !== undefined && target.closest(controls) !== null
}

function nameOf(event: KeyboardEvent): string {
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key
  if (event.ctrlKey || event.metaKey) return `Mod+${key}`
  return event.shiftKey && key.startsWith('Arrow') ? `Shift+${key}` : key
}
