/** Finds the table behind each source of a statement. */
import type { SqlDialect } from '@lockstep/drivers'
import type { Shapes } from './expressions.ts'
import { type Source, sourcesOf } from './sources.ts'
import { isAlike, splitAt, type Tokens, tokensOf } from './tokens.ts'
import type { Shape } from './undo-log.ts'

const viewDepthMax = 8

/** A view that only selects columns of one table counts as that table. Any other adds the sources of its query. */
export async function shapesOf(
  sources: readonly Source[],
  dialect: SqlDialect,
  shapeOf: (name: readonly string[]) => Promise<Shape | undefined>,
  depth = 0,
): Promise<Shapes> {
  const shapes = new Map<Source, Shape>()
  for (const source of sources) {
    const shape = await shapeOf(source.name)
    if (shape === undefined) continue
    shapes.set(source, shape)
    if (typeof shape.definition !== 'string' || depth === viewDepthMax) continue
    const query = tokensOf(shape.definition, dialect, [])
    const inner = await shapesOf(sourcesOf(query), dialect, shapeOf, depth + 1)
    const [base] = inner.values()
    const isPositional = source.role === 'inserted' && source.written?.columns === undefined
    if (base !== undefined && inner.size === 1 && !isPositional && isProjection(query))
      shapes.set(source, base)
    else for (const entry of inner) shapes.set(...entry)
  }
  return shapes
}

function isProjection(query: Tokens): boolean {
  const [head = [], list = [], rest = []] = splitAt(query, 'select', 'from')
  const keepsName = (item: Tokens): boolean =>
    item.length === 1 ||
    (item.length === 3 &&
      item[1]?.word === 'as' &&
      isAlike(item[0]?.parts.at(-1), item[2]?.parts[0]))
  return (
    head.every(({ type }) => type !== 'group') &&
    splitAt(list, ',').every(keepsName) &&
    rest[0]?.type === 'name' &&
    !rest.some(({ word }) => /^(?:limit|fetch|offset|group)$/.test(word))
  )
}
