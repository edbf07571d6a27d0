import type { Legend, Views } from '../../lab/views.ts'
import { type Lender, lenderNameIn } from './lender.ts'

type OfServers = 'summary' | 'log' | 'followers' | 'portrait' | 'board' | 'measures' | 'journal'
type ServerViews = Pick<Views<never, never>, OfServers | 'legend'>

/** The views of a composed lab's servers. A lent server's view names its lab, so they hold in every scenario. */
export function serverViews(own: ServerViews, lenders: ReadonlyMap<unknown, Lender>): ServerViews {
  const all = [own, ...Array.from(lenders.values(), ({ views }) => views)]
  const lenderOf = (view: unknown): Lender | undefined => lenders.get(lenderNameIn(view))
  const read = <Data>(view: unknown, from: (views: ServerViews) => Data): Data => {
    const lender = lenderOf(view)
    return lender === undefined ? from(own) : lender.qualified(from(lender.views))
  }
  return {
    legend: legendOf(own.legend, all),
    summary: (view) => lenderOf(view)?.summary(view) ?? own.summary(view),
    log: (view, fromIndex) => read(view, (views) => views.log?.(view, fromIndex) ?? []),
    followers: (view) => read(view, (views) => views.followers?.(view) ?? []),
    portrait: (view, id) => read(view, (views) => views.portrait?.(view, id) ?? {}),
    board: (view) => read(view, (views) => views.board?.(view) ?? []),
    measures: (view) =>
      read(view, (views) => views.measures?.(view) ?? { isReady: true, values: [] }),
    journal: {
      levels: Object.assign({}, ...all.toReversed().map(({ journal }) => journal?.levels)),
      standing: (view) => (lenderOf(view)?.views ?? own).journal?.standing(view),
    },
  }
}

/** The first lab that explains a shape wins. */
function legendOf(own: Legend, all: readonly ServerViews[]): Legend {
  const legends = all.toReversed().map(({ legend }) => legend)
  return {
    ...own,
    shapes: Object.assign({}, ...legends.map(({ shapes }) => shapes)),
    glyphs: Object.assign({}, ...legends.map(({ glyphs }) => glyphs)),
  }
}
