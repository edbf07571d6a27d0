import type { GroupOutline } from '@lockstep/sim'
import { clientsAt } from '../../run/participants.ts'
import type { Run } from '../../run/run.ts'
import { healthyLink, linkKey } from '../../run/states.ts'
import { speakerOf } from '../../translate-run.ts'
import type { Space } from '../geometry.ts'
import type { Grouping } from '../grouping.ts'
import { drawBox } from './draw.ts'
import { layOutSites } from './layout.ts'
import { siteTexts } from './texts.ts'

/** A box for the clients, and one for each group of a composed lab. Between boxes, only used links with a fault show. */
export function groupPicture(
  run: Run,
  row: number,
  space: Space,
  groups: readonly GroupOutline[],
): Grouping {
  const clients = clientsAt(run, row)
  const layout = layOutSites(space, [
    ...groups.map(({ members }) => ({ nodes: members, clients: [] })),
    { nodes: [], clients },
  ])
  return {
    layout,
    regions: [],
    draw: (context, shown, _row, theme) => {
      const count = siteTexts.clients(clients.length)
      for (const [i, box] of layout.boxes.entries()) {
        const { title = count, note = '' } = groups[i] ?? {}
        const speaker = speakerOf(shown)
        const words = { name: speaker.say(title), note: speaker.say(note), clients: '' }
        drawBox(context, box, { ...words, isDark: false, isHovered: false }, theme)
      }
    },
    shown: (shown, at, routes) =>
      routes.filter(
        ({ from, to }) =>
          groups.some(({ members }) => members.includes(from) && members.includes(to)) ||
          (shown.flights.links.has(linkKey(from, to)) &&
            shown.states.link(from, to, at) !== healthyLink),
      ),
  }
}
