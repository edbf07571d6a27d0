import { parser } from '@lezer/javascript'
import { messageOf } from '@lockstep/process/async'
import { transform } from 'sucrase'
import { SubmissionError } from './submission-error.ts'

type SyntaxNode = ReturnType<typeof parser.parse>['topNode']

/**
 * The probes injected into compiled code: `looped(line)` in each loop iteration, `called(line)` on function
 * entry, `returned(line, value)` at each return, and on request `reached(line)` before each statement.
 */
export const probes = {
  looped: '$looped',
  called: '$called',
  returned: '$returned',
  reached: '$reached',
} as const

/** The code inserted before and after a syntax node, by its role. */
const wrappers = {
  loop: (line: number) => [`{${probes.looped}(${line});`, '}'],
  brace: (line: number) => ['', `${probes.called}(${line});`],
  statement: (line: number) => [`${probes.reached}(${line});`, ''],
  result: (line: number) => [` ${probes.returned}(${line},(`, '))'],
  'arrow-result': (line: number) => [
    ` ${probes.returned}(${line},(${probes.called}(${line}),`,
    '))',
  ],
} as const

/**
 * Turns a TypeScript module into the body of a function that fills `exports`, with probes. Lines keep their
 * numbers. Throws a `SubmissionError` for a syntax error.
 */
export function compile(source: string, probesStatements = false): string {
  return withProbes(withoutTypes(source), probesStatements)
}

function withoutTypes(source: string): string {
  try {
    return transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true })
      .code
  } catch (error) {
    const [, message = messageOf(error), line] =
      /^(.*) \((\d+):\d+\)$/s.exec(messageOf(error)) ?? []
    throw new SubmissionError(
      { say: 'syntax', message },
      line === undefined ? undefined : Number(line),
    )
  }
}

function withProbes(code: string, probesStatements: boolean): string {
  const probeOf = (node: SyntaxNode): ReturnType<typeof roleOf> =>
    probesStatements && isListedStatement(node) ? 'statement' : roleOf(node)
  const pieces: string[] = []
  let copied = 0
  let line = 1
  let isParsed = true
  const copyTo = (at: number): void => {
    const piece = code.slice(copied, at)
    line += piece.split('\n').length - 1
    pieces.push(piece)
    copied = at
  }
  parser.parse(code).iterate({
    enter: ({ node }) => {
      isParsed &&= !node.type.isError
      const role = probeOf(node)
      if (role === undefined) return
      copyTo(node.from)
      pieces.push(wrappers[role](line)[0] ?? '')
    },
    leave: ({ node }) => {
      const role = probeOf(node)
      if (role === undefined) return
      copyTo(node.to)
      pieces.push(wrappers[role](line)[1] ?? '')
    },
  })
  copyTo(code.length)
  // Syntax that the parser does not know runs without probes. The watchdog still ends an endless loop.
  return isParsed ? pieces.join('') : code
}

/** Whether another statement may be put before a node. The first of all is `'use strict'`, which must stay first. */
function isListedStatement({ name, parent, from }: SyntaxNode): boolean {
  const isInList = /^(Script|Block|SwitchBody)$/.test(parent?.name ?? '')
  return isInList && from > 0 && /Statement$|^VariableDeclaration$/.test(name)
}

/** Whether a node is the body of a loop, the brace that opens a function, or the value that one returns. */
function roleOf(node: SyntaxNode): keyof typeof wrappers | undefined {
  if (node.type.isSkipped) return undefined
  const before = siblingOf(node, 'prevSibling')?.name
  switch (node.parent?.name ?? '') {
    case 'WhileStatement':
    case 'ForStatement':
      return siblingOf(node, 'nextSibling') === undefined ? 'loop' : undefined
    case 'DoStatement':
      return before === 'do' ? 'loop' : undefined
    case 'ReturnStatement':
      return before === 'return' && node.name !== ';' ? 'result' : undefined
    case 'ArrowFunction':
      return before === 'Arrow' && node.name !== 'Block' ? 'arrow-result' : undefined
    case 'Block':
      return node.name === '{' && /Function|Method|^Property$/.test(node.parent?.parent?.name ?? '')
        ? 'brace'
        : undefined
    default:
      return undefined
  }
}

/** The nearest sibling on one side, skipping comments. */
function siblingOf(node: SyntaxNode, side: 'prevSibling' | 'nextSibling'): SyntaxNode | undefined {
  let next = node[side]
  while (next?.type.isSkipped === true) next = next[side]
  return next ?? undefined
}
