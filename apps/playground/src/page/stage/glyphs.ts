import type { GlyphShape } from '@lockstep/sim'

type Corners = readonly (readonly [x: number, y: number])[]

/** The corners of a glyph that points to the right, or the radius of a round one, for a size of 1. */
const outlines: Readonly<Record<GlyphShape, Corners | number>> = {
  triangle: [
    [1.25, 0],
    [-0.9, 1.05],
    [-0.9, -1.05],
  ],
  square: [
    [0.85, 0.85],
    [-0.85, 0.85],
    [-0.85, -0.85],
    [0.85, -0.85],
  ],
  diamond: [
    [1.3, 0],
    [0, 1.05],
    [-1.3, 0],
    [0, -1.05],
  ],
  chevron: [
    [1.15, 0],
    [-0.35, 1.1],
    [-1.1, 1.1],
    [0.3, 0],
    [-1.1, -1.1],
    [-0.35, -1.1],
  ],
  dot: 0.6,
  disc: 0.9,
}

/** The SVG path of a message's glyph around the origin. */
export function glyphPath(shape: GlyphShape, size: number): string {
  const outline = outlines[shape]
  if (typeof outline !== 'number')
    return `M${outline.map(([x, y]) => `${x * size} ${y * size}`).join('L')}Z`
  const r = outline * size
  return `M${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`
}

/** Adds the outline of a message's glyph to the path of a canvas. `heading` says where it points, in radians. */
export function traceGlyph(
  context: CanvasRenderingContext2D | Path2D,
  shape: GlyphShape,
  x: number,
  y: number,
  heading: number,
  size: number,
): void {
  const outline = outlines[shape]
  if (typeof outline === 'number') {
    context.moveTo(x + outline * size, y)
    context.arc(x, y, outline * size, 0, 2 * Math.PI)
    return
  }
  const [cos, sin] = [Math.cos(heading) * size, Math.sin(heading) * size]
  // Close the polygon by hand: `closePath` slows down with every shape in the path.
  for (const [i, [u, v]] of [...outline, ...outline.slice(0, 1)].entries())
    context[i === 0 ? 'moveTo' : 'lineTo'](x + u * cos - v * sin, y + u * sin + v * cos)
}
