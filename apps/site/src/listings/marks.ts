/** Ties the lines of a listing to the rows of its lesson's diagram. */
import type { TracedRun, TracedStep } from '@lockstep/patterns/lab'
import type { MarkedLine } from './listing.ts'

type Calls = Pick<TracedRun, 'diagram' | 'lines'>

interface Mark {
  readonly text: string
  readonly line: number
  readonly rows: readonly number[]
  /** When two marks match a call, the more specific one wins. */
  readonly specificity: number
}

/**
 * For each row of a diagram, the line of the listing that runs, counted from 1. A call without a mark runs
 * within the line of the enclosing call, and a return is at the line of its call. A scene has no line.
 *
 * Throws for an outermost call without a mark, and for a mark that matches no call.
 */
export function linesOfCalls(
  code: readonly MarkedLine[],
  run: Calls,
): readonly (number | undefined)[] {
  const { steps, activations } = run.diagram
  const marks = code
    .flatMap((line, i) => line.marks.map((text) => markOf(text, i + 1, run)))
    .toSorted((a, b) => b.specificity - a.specificity)
  const unused = new Set(marks)
  const lines: (number | undefined)[] = []
  for (const [row, step] of steps.entries()) {
    const mark = marks.find(({ rows }) => rows.includes(row))
    if (mark !== undefined) unused.delete(mark)
    const around = activations.findLast(({ participant, from, to }) => {
      if (step.type === 'scene' || from >= row) return false
      const isCall = step.type === 'call' || step.type === 'create'
      return isCall
        ? participant === step.caller && row <= to
        : participant === step.callee && row === to
    })
    const line = mark?.line ?? lines[around?.from ?? -1]
    if (line === undefined && step.type !== 'scene')
      throw new RangeError(`no line is marked with the call '${run.lines[row]?.trim()}'`)
    lines.push(line)
  }
  for (const { text } of unused) throw new RangeError(`no call takes the mark '${text}'`)
  return lines
}

/** `pool.acquire` matches each call that contains these characters, and `pool.acquire#2` the second of them. */
function markOf(text: string, line: number, { diagram, lines }: Calls): Mark {
  const [, part = text, nth] = /^(.*)#(\d+)$/.exec(text) ?? []
  const rows = diagram.steps.flatMap(({ type }, row) =>
    (type === 'call' || type === 'create') && lines[row]?.includes(part) ? [row] : [],
  )
  return nth === undefined
    ? { text, line, rows, specificity: part.length }
    : { text, line, rows: rows.slice(Number(nth) - 1, Number(nth)), specificity: Number.MAX_VALUE }
}

/**
 * For each line of output, the row of the diagram from which it is shown: that of the step that it names, or the
 * last one for `end`. A line without a mark comes with the one before.
 */
export function rowsOfOutput(
  output: readonly MarkedLine[],
  steps: readonly TracedStep[],
  lines: readonly string[],
): readonly number[] {
  const rows = new Map([['end', lines.length - 1]])
  let row = 0
  for (const { id, when = '' } of steps) {
    row = lines.findIndex((line, i) => i >= row && line.trim().startsWith(when))
    rows.set(id, row)
  }
  let shownFrom = 0
  return output.map(({ marks: [step] }) => {
    const from = step === undefined ? shownFrom : rows.get(step)
    if (from === undefined) throw new RangeError(`the output names the unknown step '${step}'`)
    if (from < shownFrom) throw new RangeError(`the output names the step '${step}' too late`)
    shownFrom = from
    return from
  })
}
