import type { Message } from '@lockstep/process'
import type { Label } from '../lab/pictures.ts'
import type { Glyph, GlyphShape } from '../lab/views.ts'

/** How each type of message is drawn. */
export type Glyphs<Of extends Message> = {
  readonly [Type in Of['type']]: (message: Extract<Of, { type: Type }>) => Glyph
}

/** A labelled message, in the colour of its epoch if it has one. */
export function glyphOf(shape: GlyphShape, label: Label, epoch?: number): Glyph {
  return { shape, label, epoch }
}

/** A routine message, which only the ring draws. */
export function quietGlyph(shape: GlyphShape, label: Label, epoch?: number): Glyph {
  return { shape, label, epoch, isQuiet: true }
}
