import type { PlannedStep } from './planned-step.ts'

type DiagramStep = Pick<PlannedStep, 'name' | 'after' | 'undo'>

/** Draws a Mermaid flowchart, with a box around each sub-saga and a thick border on steps without compensation. */
export function diagramOf(steps: readonly DiagramStep[]): string {
  const ids = new Map(steps.map(({ name }, index) => [name, `s${index + 1}`]))
  const arrows = steps.flatMap(({ name, after }) =>
    directPredecessors(after, steps).map((before) => `  ${ids.get(before)} --> ${ids.get(name)}`),
  )
  const final = steps.flatMap(({ name, undo }) =>
    undo === undefined ? [`  style ${ids.get(name)} stroke-width:3px`] : [],
  )
  return ['flowchart LR', ...boxes(steps, ids, ''), ...arrows, ...final].join('\n')
}

/** A step's direct predecessors, without those that another predecessor implies. */
function directPredecessors(
  after: readonly string[],
  steps: readonly DiagramStep[],
): readonly string[] {
  const indirect = new Set(steps.flatMap((step) => (after.includes(step.name) ? step.after : [])))
  return after.filter((name) => !indirect.has(name))
}

/** The steps of one sub-saga, and its nested sub-sagas. */
function boxes(
  steps: readonly DiagramStep[],
  ids: ReadonlyMap<string, string>,
  prefix: string,
): readonly string[] {
  const indent = '  '.repeat(prefix.split('/').length)
  const subSagas = new Set<string>()
  return steps.flatMap(({ name }): readonly string[] => {
    const [first = '', ...inside] = name.slice(prefix.length).split('/')
    if (inside.length === 0) return [`${indent}${ids.get(name)}["${first}"]`]
    const subSaga = `${prefix}${first}/`
    if (subSagas.has(subSaga)) return []
    subSagas.add(subSaga)
    const own = steps.filter((step) => step.name.startsWith(subSaga))
    const id = `${ids.get(name)}part`
    return [`${indent}subgraph ${id}["${first}"]`, ...boxes(own, ids, subSaga), `${indent}end`]
  })
}
