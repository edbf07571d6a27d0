import { parser } from '@lezer/javascript'

type SyntaxNode = ReturnType<typeof parser.parse>['topNode']

/** An answer with one small change. */
export interface Mutant {
  /** The line, and what became of a piece of it. */
  readonly name: string
  readonly code: string
}

const operators: Readonly<Record<string, readonly string[]>> = {
  '>': ['>=', '<', '!=='],
  '>=': ['>', '<=', '==='],
  '<': ['<=', '>', '!=='],
  '<=': ['<', '>=', '==='],
  '===': ['!==', '>=', '<='],
  '!==': ['===', '>', '<'],
  '&&': ['||'],
  '||': ['&&'],
  '+': ['-'],
  '-': ['+'],
}
const methods: Readonly<Record<string, readonly string[]>> = {
  max: ['min'],
  every: ['some'],
  ask: ['send', 'call'],
}

function childrenOf(node: SyntaxNode): readonly SyntaxNode[] {
  const children: SyntaxNode[] = []
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child)
  return children
}

function ofCall(callee: string, args: readonly string[]): readonly string[] {
  const [, object = '', method = ''] = /^([^]*)\.(\w+)$/.exec(callee) ?? []
  if (callee === 'self.every') return []
  if (callee === 'self.sync') return ['Promise.resolve()']
  if (callee === 'self.durable') return [`({ value: ${args[1]}, set(next) { this.value = next } })`]
  if (callee === 'self.nodes.indexOf') return ['0']
  if (callee === 'self.quorum') {
    const counts = ['1', 'self.majority - 1', 'Math.ceil(self.nodes.length / 2)']
    return counts.map((count) => `self.quorum(${args[0]}, ${args[1] ?? 'null'}, ${count})`)
  }
  if (method === 'reduce' && args.length === 1) return [`${object}[0]`, `${object}.at(-1)`]
  const others = Object.hasOwn(methods, method) ? (methods[method] ?? []) : []
  const renamed = others.map((other) => `${object}.${other}(${args.join(', ')})`)
  return method === 'max'
    ? [...renamed, ...args.map((one) => one.replace(/^\.\.\.([^]*)/, '$1[0]'))]
    : renamed
}

/** What a node can be replaced with. */
function replacementsOf(node: SyntaxNode, code: string): readonly string[] {
  const textOf = ({ from, to }: SyntaxNode): string => code.slice(from, to)
  const children = childrenOf(node)
  const [first = '', second = '', third = '', , fifth = ''] = children.map(textOf)
  switch (node.name) {
    case 'AwaitExpression':
      return [second]
    case 'ExpressionStatement':
      return /^self\.(on|show)\(/.test(first) ? [] : [';']
    case 'UnaryExpression':
      return first === '!' ? [second] : []
    case 'ParenthesizedExpression':
      return /^(If|While)Statement$/.test(node.parent?.name ?? '') ? ['(true)', '(false)'] : []
    case 'ConditionalExpression':
      return [third, fifth]
    case 'BinaryExpression': {
      if (second === 'as') return []
      const swapped = (operators[second] ?? []).map((other) => `${first} ${other} ${third}`)
      return [
        ...swapped,
        ...(/^(?:[<>]=?|[=!]==)$/.test(second) ? ['true', 'false'] : [first, third]),
      ]
    }
    case 'CallExpression': {
      const list = childrenOf(node.getChild('ArgList') ?? node)
        .slice(1, -1)
        .map(textOf)
      const args = list
        .join('\0')
        .replaceAll('...\0', '...')
        .split('\0')
        .filter((one) => one !== ',')
      return ofCall(first.replace(/<\w+(\[\])?>$/, ''), args)
    }
    default:
      return []
  }
}

/** Every answer that differs from this one in one `await`, sync, statement, condition, operator, `max` or quorum. */
export function mutantsOf(source: string): readonly Mutant[] {
  // The parser takes `quorum<Copy>(…)` for two comparisons.
  const code = source.replaceAll(/(?<=self\.\w+)<[^()]*>(?=\()/g, '')
  const mutants = new Map<string, Mutant>()
  const brief = (text: string): string => text.replaceAll(/\s+/g, ' ').slice(0, 60).trim()
  parser
    .configure({ dialect: 'ts' })
    .parse(code)
    .iterate({
      enter: ({ node }) => {
        const line = code.slice(0, node.from).split('\n').length
        for (const text of replacementsOf(node, code)) {
          const mutated = code.slice(0, node.from) + text + code.slice(node.to)
          const name = `${line}: ${brief(code.slice(node.from, node.to))} → ${brief(text)}`
          if (!mutants.has(mutated)) mutants.set(mutated, { name, code: mutated })
        }
      },
    })
  return [...mutants.values()]
}
