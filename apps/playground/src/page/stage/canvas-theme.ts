/** The canvas colours and fonts of the current theme. */
export interface CanvasTheme {
  readonly background: string
  readonly panel: string
  readonly raised: string
  readonly line: string
  readonly faint: string
  readonly control: string
  readonly field: string
  readonly text: string
  readonly text2: string
  readonly text3: string
  readonly violation: string
  readonly unknown: string
  /** The colours of epochs, in turn. `epochNone` is for epoch 0 and for messages without an epoch. */
  readonly epochs: readonly string[]
  readonly epochNone: string
  readonly sans: string
  readonly mono: string
}

const epochColours = 7

/** Reads the colours from the root's custom properties. */
export function readCanvasTheme(): CanvasTheme {
  const style = getComputedStyle(document.documentElement)
  const read = (name: string): string => style.getPropertyValue(`--${name}`).trim()
  return {
    background: read('background'),
    panel: read('panel'),
    raised: read('raised'),
    line: read('line'),
    faint: read('faint'),
    control: read('control'),
    field: read('field'),
    text: read('text'),
    text2: read('text-2'),
    text3: read('text-3'),
    violation: read('violation'),
    unknown: read('unknown'),
    epochs: Array.from({ length: epochColours }, (_, i) => read(`epoch-${i + 1}`)),
    epochNone: read('epoch-0'),
    sans: read('sans'),
    mono: read('mono'),
  }
}

/** Epochs take the colours in turn, so the same epoch has the same colour everywhere. */
export function epochColour(theme: CanvasTheme, epoch: number | undefined): string {
  if (epoch === undefined || epoch <= 0) return theme.epochNone
  return theme.epochs[(epoch - 1) % theme.epochs.length] ?? theme.epochNone
}

/** The custom property that holds an epoch's colour, for elements. */
export function epochVariable(epoch: number | undefined): string {
  if (epoch === undefined || epoch <= 0) return 'var(--epoch-0)'
  return `var(--epoch-${((epoch - 1) % epochColours) + 1})`
}
