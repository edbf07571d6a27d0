import type { NodeId } from '@lockstep/process'
import { centreOf, offsetFrom, type Rect, type Segment } from '../../stage/geometry.ts'

/**
 * The participants on each side of a line, by their centres, if both sides have some. The line goes on beyond its
 * ends. Those who are not drawn, such as the clients of a load, are on neither side, so they can still ask both.
 */
export function sidesOf(
  line: Segment,
  bounds: ReadonlyMap<NodeId, Rect>,
): readonly (readonly NodeId[])[] | undefined {
  const on = (isRight: boolean): readonly NodeId[] =>
    [...bounds]
      .filter(([, one]) => offsetFrom(line, centreOf(one)) > 0 === isRight)
      .map(([id]) => id)
  const sides = [on(true), on(false)].sort((a, b) => a.length - b.length)
  return sides.every((side) => side.length > 0) ? sides : undefined
}

/** The rectangle of each participant's button within an element. */
export function measureParticipants(stage: HTMLElement): ReadonlyMap<NodeId, Rect> {
  const origin = stage.getBoundingClientRect()
  return new Map(
    Array.from(stage.querySelectorAll<HTMLElement>('[data-participant]'), (button) => {
      const { x, y, width, height } = button.getBoundingClientRect()
      return [
        button.dataset['participant'] ?? '',
        { x: x - origin.x, y: y - origin.y, width, height },
      ]
    }),
  )
}
