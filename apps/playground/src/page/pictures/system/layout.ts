/** Places the boxes of an architecture in a grid, and routes the arrows through its gaps. */
import type { GroupOutline } from '@lockstep/sim'
import type { Point, Rect } from '../../stage/geometry.ts'

/** The name of the clients' box. No group has it. */
export const clientsBox = ''

/** An arrow between two boxes, by their names. */
export interface Call {
  readonly from: string
  readonly to: string
}

/** A place in the grid, from 1. In a stack, `column` is the indentation. */
export interface Cell {
  readonly column: number
  readonly row: number
}

type Part = Pick<GroupOutline, 'name' | 'calls' | 'members'>

/** The cells around a service in the middle of three rows, for the groups that it calls. */
const around = {
  right: [[], [2], [1, 3], [1, 2, 3]].map((rows) => rows.map((row) => ({ column: 3, row }))),
  others: [
    { column: 2, row: 1 },
    { column: 2, row: 3 },
    { column: 1, row: 1 },
    { column: 1, row: 3 },
  ],
} as const
const rightMax = 3
/** How far from a box's corner an arrow stays. */
const insetPx = 16

/** Clients call the groups that nobody calls, or else the first one. */
export function callsOf(groups: readonly Part[]): readonly Call[] {
  const inner = groups.flatMap(({ name: from, calls = [] }) =>
    calls.flatMap((to) => (to === from ? [] : [{ from, to }])),
  )
  const entries = groups.filter(({ name }) => !inner.some(({ to }) => to === name))
  const called = entries.length > 0 ? entries : groups.slice(0, 1)
  return [...called.map(({ name: to }) => ({ from: clientsBox, to })), ...inner]
}

/** The boxes in the order of a depth-first walk, each with its least number of calls from the clients, plus one. */
export function stackOf(groups: readonly Part[]): ReadonlyMap<string, Cell> {
  const calls = callsOf(groups)
  const callers = new Map<string, string | undefined>([[clientsBox, undefined]])
  for (const name of callers.keys())
    for (const { from, to } of calls) if (from === name && !callers.has(to)) callers.set(to, name)
  // Groups that only call each other.
  for (const { name } of groups) if (!callers.has(name)) callers.set(name, clientsBox)
  const cells = new Map<string, Cell>()
  const visit = (name: string, column: number): void => {
    cells.set(name, { column, row: cells.size + 1 })
    for (const [other, caller] of callers) if (caller === name) visit(other, column + 1)
  }
  visit(clientsBox, 1)
  return cells
}

/** One service stands in the middle of those that it calls. Any other system has a column for each depth. */
export function gridOf(groups: readonly Part[]): ReadonlyMap<string, Cell> {
  const stack = [...stackOf(groups)]
  const depths = Math.max(...stack.map(([, { column }]) => column))
  const layers = Array.from({ length: depths }, (_, i) =>
    stack.flatMap(([name, { column }]) => (column === i + 1 ? [name] : [])),
  )
  const [, [hub, ...otherEntries] = [], called = []] = layers
  const isStar = depths === 3 && otherEntries.length === 0 && called.length > 2
  if (hub !== undefined && isStar && called.length <= rightMax + around.others.length)
    return starOf(hub, called, groups)
  const rows = Math.max(...layers.map(({ length }) => length))
  return new Map(
    layers.flatMap((names, i) =>
      names.map((name, j): [string, Cell] => [
        name,
        { column: i + 1, row: Math.floor((rows - names.length) / 2) + j + 1 },
      ]),
    ),
  )
}

/** The last single servers, such as databases, go to the right, and ensembles above and below. */
function starOf(
  hub: string,
  called: readonly string[],
  groups: readonly Part[],
): ReadonlyMap<string, Cell> {
  const sizeOf = (name: string): number =>
    groups.find((one) => one.name === name)?.members.length ?? 0
  const singles = called.filter((name) => sizeOf(name) === 1)
  const ensembles = called.filter((name) => !singles.includes(name))
  const count = Math.min(rightMax, Math.max(singles.length, called.length - 2))
  const right = [...ensembles, ...singles].slice(called.length - count)
  const inOrder = [...right, ...[...ensembles, ...singles].filter((name) => !right.includes(name))]
  const free = [...(around.right[count] ?? []), ...around.others]
  return new Map([
    [clientsBox, { column: 1, row: 2 }],
    [hub, { column: 2, row: 2 }],
    ...inOrder.flatMap((name, i) => (free[i] ? [[name, free[i]] as const] : [])),
  ])
}

/** The corners of an arrow. In a stack, it leaves a box at the bottom and turns into an indented one. */
export function pathBetween(from: Rect, to: Rect, isStack: boolean): readonly Point[] {
  const [a, b] = [middleOf(from), middleOf(to)]
  const isDown = b.y > a.y
  const leaving = isDown ? from.y + from.height : from.y
  if (isStack && to.x > from.x + insetPx) {
    const x = from.x + insetPx
    return [
      { x, y: leaving },
      { x, y: b.y },
      { x: to.x, y: b.y },
    ]
  }
  const isRight = to.x >= from.x + from.width
  if (!isRight && from.x < to.x + to.width) {
    const x = (a.x + b.x) / 2
    return [
      { x, y: leaving },
      { x, y: isDown ? to.y : to.y + to.height },
    ]
  }
  return [
    { x: isRight ? from.x + from.width : from.x, y: heightOn(from, b.y) },
    { x: isRight ? to.x : to.x + to.width, y: b.y },
  ]
}

function middleOf({ x, y, width, height }: Rect): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

function heightOn({ y, height }: Rect, wanted: number): number {
  return Math.max(y + insetPx, Math.min(y + height - insetPx, wanted))
}
