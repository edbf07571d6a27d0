import type { CodeLine } from '@lockstep/patterns/lab'
import { For, type JSX } from 'solid-js'

/** The line that makes the current call, or one further up on the stack. */
export type LineMark = 'now' | 'open' | undefined

/** Numbered lines of code, with syntax colours. */
export function CodeLines(props: {
  lines: readonly CodeLine[]
  markOf?: (line: number) => LineMark
}): JSX.Element {
  return (
    <pre class="code-lines">
      <For each={props.lines}>
        {(line) => <Line line={line} mark={props.markOf?.(line.number)} />}
      </For>
    </pre>
  )
}

/** One line. If it is too long, it goes on below, a little to the right of its beginning. */
function Line(props: { line: CodeLine; mark: LineMark }): JSX.Element {
  return (
    <code
      data-number={props.line.number}
      data-mark={props.mark}
      aria-current={props.mark === 'now' ? 'step' : undefined}
      style={{ '--indent': `${Math.max(0, props.line.text.search(/\S/)) + 2}ch` }}
    >
      {coloured(props.line)}
    </code>
  )
}

function coloured({ text, tokens }: CodeLine): JSX.Element {
  const parts = tokens.flatMap(([from, to, kind], i) => [
    text.slice(tokens[i - 1]?.[1] ?? 0, from),
    <span data-token={kind}>{text.slice(from, to)}</span>,
  ])
  return [...parts, `${text.slice(tokens.at(-1)?.[1] ?? 0)}\n`]
}
