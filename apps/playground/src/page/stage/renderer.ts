import type { NodeId } from '@lockstep/process'
import type { Moment } from '../app/player.ts'
import type { Selection } from '../app/selection.ts'
import { clientsAt } from '../run/participants.ts'
import type { Run } from '../run/run.ts'
import { speakerOf } from '../translate-run.ts'
import { drawClient } from './draw-client.ts'
import { drawDotLabels, drawDots } from './draw-dots.ts'
import { drawLinks } from './draw-links.ts'
import { drawNode } from './draw-nodes.ts'
import { appearanceAt } from './appearance.ts'
import { drawHighlights } from './draw-highlights.ts'
import { type Layout, layOut, type Point } from './geometry.ts'
import { fitCanvas } from './canvas.ts'
import { type CanvasTheme, readCanvasTheme } from './canvas-theme.ts'
import { pick, type Target } from './pick.ts'
import { type Dot, dotsAt, Routes } from './scene.ts'

const crowdedPx = 34

/** Renders the cluster view on a canvas, and hit-tests it. */
export class StageRenderer {
  hovered: Target = { kind: 'stage' }
  layout: Layout = layOut(0, 0, [], [])
  #routes: Routes = new Routes(this.layout)
  #theme: CanvasTheme = readCanvasTheme()
  #dots: readonly Dot[] = []
  #participantsKey = ''

  /** Reads the theme's colours again. */
  recolour(): void {
    this.#theme = readCanvasTheme()
  }

  /**
   * Places all participants again if the size or the participants have changed, and returns whether
   * that happened.
   */
  arrange(run: Run, row: number, width: number, height: number): boolean {
    const clients = clientsAt(run, row)
    const nodes = run.nodesAt(row)
    const participantsKey = `${nodes.join()}|${clients.join()}`
    if (
      participantsKey === this.#participantsKey &&
      width === this.layout.width &&
      height === this.layout.height
    )
      return false
    this.#participantsKey = participantsKey
    this.layout = layOut(width, height, nodes, clients)
    this.#routes = new Routes(this.layout)
    return true
  }

  draw(
    canvas: HTMLCanvasElement,
    run: Run | undefined,
    moment: Moment,
    selection: Selection | undefined,
    highlighted: readonly string[],
  ): void {
    const context = fitCanvas(canvas)
    if (context === undefined || run === undefined) return
    const theme = this.#theme
    const { hovered } = this
    this.#dots = dotsAt(run, moment, this.#routes)
    const link = hovered.kind === 'link' ? hovered.route : undefined
    drawHighlights(context, run, moment.row, highlighted, {
      layout: this.layout,
      routes: this.#routes,
      theme,
    })
    drawLinks(context, run, moment.row, this.#routes, theme, link)
    this.#drawClients(context, run, moment.row, hovered.kind === 'client' ? hovered.id : undefined)
    for (const id of this.layout.nodes.keys())
      drawNode(context, appearanceAt(run, id, moment), this.layout, theme, {
        selected: selection?.kind === 'node' && selection.id === id,
        hovered: hovered.kind === 'node' && hovered.id === id,
      })
    drawDots(
      context,
      this.#dots,
      theme,
      selection?.kind === 'message' ? selection.row : undefined,
      hovered.kind === 'message' ? hovered.dot.flight.row : undefined,
    )
    drawDotLabels(context, this.#dots, theme, speakerOf(run), this.layout)
  }

  pick(point: Point): Target {
    return pick(point, this.layout, this.#dots, this.#routes)
  }

  /** Draws clients with their names, or as dots if crowded. */
  #drawClients(
    context: CanvasRenderingContext2D,
    run: Run,
    row: number,
    hovered: NodeId | undefined,
  ): void {
    const { clients, height } = this.layout
    const isCrowded = clients.size * crowdedPx > 2 * height
    for (const [id, at] of clients) {
      drawClient(
        context,
        { name: speakerOf(run).name(id), status: run.statusAt(id, row) },
        at,
        this.#theme,
        {
          isCrowded,
          isHovered: hovered === id,
        },
      )
    }
  }
}
