import type { NodeId } from '@lockstep/process'
import { finalReaderId } from '@lockstep/sim'
import type { Moment } from '../app/player.ts'
import type { Selection } from '../app/selection.ts'
import type { Run } from '../run/run.ts'
import { speakerOf } from '../speech.ts'
import { drawClient } from './draw-client.ts'
import { drawDotLabels, drawDots } from './draw-dots.ts'
import { drawLinks } from './draw-links.ts'
import { drawNode } from './draw-nodes.ts'
import { lookAt } from './look.ts'
import { drawPointed } from './draw-pointed.ts'
import { type Layout, layOut, type Point } from './geometry.ts'
import { fitCanvas } from './canvas.ts'
import { type Ink, readInk } from './ink.ts'
import { pick, type Target } from './pick.ts'
import { type Dot, dotsAt, Ways } from './scene.ts'

const crowdedPx = 34

/** The canvas of the stage. It draws a run at a moment, and finds the thing at a point. */
export class Picture {
  hovered: Target = { kind: 'stage' }
  layout: Layout = layOut(0, 0, [], [])
  #ways: Ways = new Ways(this.layout)
  #ink: Ink = readInk()
  #dots: readonly Dot[] = []
  #who = ''

  /** Reads the theme's colours again. */
  recolour(): void {
    this.#ink = readInk()
  }

  /**
   * Places all participants again if the size or the participants have changed, and returns whether
   * that happened.
   */
  arrange(run: Run, row: number, width: number, height: number): boolean {
    const clients = run.opening.clients.filter((id) => isOnStage(run, id, row))
    const nodes = run.nodesAt(row)
    const who = `${nodes.join()}|${clients.join()}`
    if (who === this.#who && width === this.layout.width && height === this.layout.height)
      return false
    this.#who = who
    this.layout = layOut(width, height, nodes, clients)
    this.#ways = new Ways(this.layout)
    return true
  }

  draw(
    canvas: HTMLCanvasElement,
    run: Run | undefined,
    moment: Moment,
    selection: Selection | undefined,
    pointed: readonly string[],
  ): void {
    const context = fitCanvas(canvas)
    if (context === undefined || run === undefined) return
    const ink = this.#ink
    const { hovered } = this
    this.#dots = dotsAt(run, moment, this.#ways)
    const link = hovered.kind === 'link' ? hovered.way : undefined
    drawPointed(context, run, moment.row, pointed, { layout: this.layout, ways: this.#ways, ink })
    drawLinks(context, run, moment.row, this.#ways, ink, link)
    this.#drawClients(context, run, moment.row, hovered.kind === 'client' ? hovered.id : undefined)
    for (const id of this.layout.nodes.keys())
      drawNode(context, lookAt(run, id, moment), this.layout, ink, {
        pinned: selection?.kind === 'node' && selection.id === id,
        hovered: hovered.kind === 'node' && hovered.id === id,
      })
    drawDots(
      context,
      this.#dots,
      ink,
      selection?.kind === 'message' ? selection.row : undefined,
      hovered.kind === 'message' ? hovered.dot.flight.row : undefined,
    )
    drawDotLabels(context, this.#dots, ink, speakerOf(run), this.layout)
  }

  pick(point: Point): Target {
    return pick(point, this.layout, this.#dots, this.#ways)
  }

  /** Draws clients with their names, or as points if they stand too close. */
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
        { name: speakerOf(run).name(id), life: run.lifeAt(id, row) },
        at,
        this.#ink,
        {
          isCrowded,
          isHovered: hovered === id,
        },
      )
    }
  }
}

/** A client that never acts is left out. The final reader appears when its turn has come. */
function isOnStage(run: Run, id: NodeId, row: number): boolean {
  if (id !== finalReaderId) return run.active.has(id) || run.opening.world === 'live'
  return ['final', 'end'].includes(run.states.phases.after('phase', row) ?? '')
}
