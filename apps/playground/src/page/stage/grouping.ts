import type { Action } from '../app/actions.ts'
import type { Run } from '../run/run.ts'
import type { CanvasTheme } from './canvas-theme.ts'
import type { Tip } from './tooltip.tsx'
import type { Layout, Rect } from './geometry.ts'
import type { Route } from './scene.ts'

/** A site, or the link between two sites, as the user can point at it. */
export interface Region {
  /** Stays the same across layouts. */
  readonly id: string
  readonly of: 'site' | 'link'
  readonly area: Rect
  /** The part of the area that bears its name. */
  readonly label: Rect
  readonly describe: (run: Run, row: number) => Tip
  readonly actions: (run: Run, row: number) => readonly Action[]
}

/** A layout in boxes, with what it adds to the picture. No lesson needs one, so `sites/` loads on demand. */
export interface Grouping {
  readonly layout: Layout
  readonly regions: readonly Region[]
  /** Draws what lies behind the participants. */
  readonly draw: (
    context: CanvasRenderingContext2D,
    run: Run,
    row: number,
    theme: CanvasTheme,
    hovered: Region | undefined,
  ) => void
  /** Leaves out the links between nodes that the link between their sites stands for. */
  readonly shown: (run: Run, row: number, routes: readonly Route[]) => readonly Route[]
}
