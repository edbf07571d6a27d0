import { type ESTree, Visitor } from 'vite'
import type { Span } from './tokens.ts'

/** A range of a source text, and what a reader sees in its place. */
export interface Cut extends Span {
  readonly text: string
}

/** The methods that return an argument or its stand-in, each with the position of that argument. */
const wrappers: ReadonlyMap<string, number> = new Map([
  ['trace.between', 2],
  ['trace.calling', 2],
  ['trace.creating', 2],
  ['trace.hooks', 2],
  ['trace.called', 1],
  ['probe.called', 1],
  ['probe.watch', 1],
  ['probe.wrap', 2],
])

/** Statements that only the diagram needs. */
const recording =
  /^(?:const probe = |(?:probe\.(?:watch|called)|trace\.(?:hooks|called|showing)|onResult)\(|trace\.scene\(\w)/

/**
 * What must go, so that an experiment reads as the program that it traces.
 *
 * `trace.between('client', 'list', list).add(1)` becomes `list.add(1)`, and a scene becomes a comment.
 */
export function tracingIn(source: string, program: ESTree.Program): readonly Cut[] {
  const cuts: Cut[] = []
  const textOf = ({ start, end }: Span): string => source.slice(start, end)
  const statement = (node: Span): void => {
    const text = textOf(node)
    const [, title] = /^trace\.scene\(['"`](.*)['"`]\)$/.exec(text) ?? []
    if (title === undefined && !recording.test(text)) return
    cuts.push({ start: node.start, end: node.end, text: title === undefined ? '' : `// ${title}` })
  }
  new Visitor({
    ExpressionStatement: statement,
    VariableDeclaration: statement,
    ForOfStatement: ({ body, start, end }) => {
      const inner = body.type === 'BlockStatement' ? body.body : [body]
      if (inner.every((one) => recording.test(textOf(one)))) cuts.push({ start, end, text: '' })
    },
    CallExpression: ({ callee, arguments: given, start, end }) => {
      const kept = given[wrappers.get(textOf(callee)) ?? -1]
      if (kept === undefined) return
      const isCalled = kept.type === 'ArrowFunctionExpression' && source[end] === '('
      const around = (inner: Span, last: number, [open, close] = ['', '']): void => {
        cuts.push(
          { start, end: inner.start, text: open },
          { start: inner.end, end: last, text: close },
        )
      }
      if (!isCalled) around(kept, end)
      // `(() => work())()` is `work()`.
      else if (kept.expression && kept.body.end === kept.end && source[end + 1] === ')')
        around(kept.body, end + 2)
      else around(kept, end, ['(', ')'])
    },
  }).visit(program)
  return cuts
}
