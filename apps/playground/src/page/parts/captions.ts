/** A label in a drawing. `x` is its left end, and `y` its middle. */
export interface Caption {
  readonly x: number
  readonly y: number
  readonly text: string
  readonly look: 'span' | 'message' | 'note' | 'wrong'
  readonly colour?: number | undefined
}

const fontPx = 12
const linePx = 14
/** Wide enough for the widest of the usual system fonts. */
const latinEm = 0.61
const wide = /[\u2e80-\uffef]/u

/** Estimates a caption's width. Layout functions are pure, so they cannot measure in the browser. */
export function widthOf(text: string): number {
  return Array.from(text).reduce((sum, one) => sum + fontPx * (wide.test(one) ? 1 : latinEm), 0)
}

/** The text, or as much of it as fits. */
export function shortened(text: string, roomPx: number): string {
  if (widthOf(text) <= roomPx) return text
  const kept = Array.from(text).slice(0, Math.max(0, Math.floor(roomPx / (fontPx * latinEm))))
  while (kept.length > 0 && widthOf(`${kept.join('')}…`) > roomPx) kept.pop()
  return kept.length < 2 ? '' : `${kept.join('')}…`
}

/** The captions of a drawing. None covers another, and none leaves the drawing. */
export class Captions {
  readonly all: Caption[] = []
  readonly #taken: Pick<Caption, 'x' | 'y' | 'text'>[] = []
  readonly #left: number
  readonly #right: number

  constructor(left: number, right: number) {
    this.#left = left
    this.#right = right
  }

  /** Places a caption at the first free candidate position, or omits it. */
  place(
    caption: Omit<Caption, 'x' | 'y'>,
    candidates: readonly (readonly [x: number, y: number])[],
  ): void {
    const width = widthOf(caption.text)
    const free = candidates.find(
      ([x, y]) => x >= this.#left && x + width <= this.#right && !this.#covers(x, y, width),
    )
    if (free === undefined || width === 0) return
    const [x, y] = free
    this.all.push({ ...caption, x, y })
    this.reserve(caption.text, x, y)
  }

  /** Reserves the space that a label occupies. */
  reserve(text: string, x: number, y: number): void {
    this.#taken.push({ x, y, text })
  }

  #covers(x: number, y: number, width: number): boolean {
    return this.#taken.some(
      (other) =>
        Math.abs(other.y - y) < linePx &&
        x < other.x + widthOf(other.text) + 4 &&
        other.x < x + width + 4,
    )
  }
}
