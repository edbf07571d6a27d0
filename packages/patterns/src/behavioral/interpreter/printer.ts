/** Prints a syntax tree, with every operation in parentheses. */
import { isReserved } from './tokens.ts'
import type { Pick, Tree } from './tree.ts'

const SIGNS: Readonly<Record<Pick, string>> = { all: '?', first: '^', last: '$' }

function quoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** `String` rounds the last digits of a large integer, and the parser refuses such digits. */
function literal(value: number | string | boolean | null): string {
  if (typeof value === 'string') return quoted(value)
  const text = String(value)
  return typeof value === 'number' && /^\d{16,}$/.test(text) ? String(BigInt(value)) : text
}

/** Prints a tree, with parentheses around an operation. */
function parenthesized(tree: Tree): string {
  const isOperation = /^(?:unary|binary|ternary|elvis)$/.test(tree.type)
  return isOperation ? `(${print(tree)})` : print(tree)
}

function list(trees: readonly Tree[]): string {
  return trees.map(print).join(', ')
}

function member(target: Tree, safe: boolean, name: string): string {
  const bare = target.type === 'variable' && target.name === 'this' && !safe
  if (bare && !isReserved(/^[^(]*/.exec(name)?.[0] ?? '')) return name
  return `${parenthesized(target)}${safe ? '?' : ''}.${name}`
}

/**
 * Prints a tree as an expression. Parsing the expression gives the same tree again.
 *
 * @example
 * ```ts
 * import { parse } from '@lockstep/patterns/behavioral/interpreter/parser'
 * import { print } from '@lockstep/patterns/behavioral/interpreter/printer'
 *
 * const text = print(parse('1+2*3')[0])
 * if (text !== '1 + (2 * 3)') throw new Error(text)
 * ```
 */
export function print(tree: Tree): string {
  switch (tree.type) {
    case 'literal':
      return literal(tree.value)
    case 'variable':
      return `#${tree.name}`
    case 'list':
      return `{${list(tree.elements)}}`
    case 'map': {
      const entries = tree.entries.map(([key, value]) => `${quoted(key)}: ${print(value)}`)
      return `{${entries.join(', ') || ':'}}`
    }
    case 'unary':
      return `${tree.operator}${parenthesized(tree.operand)}`
    case 'binary':
      return `${parenthesized(tree.left)} ${tree.operator} ${parenthesized(tree.right)}`
    case 'ternary':
      return `${parenthesized(tree.condition)} ? ${parenthesized(tree.whenTrue)} : ${parenthesized(tree.whenFalse)}`
    case 'elvis':
      return `${parenthesized(tree.value)} ?: ${parenthesized(tree.otherwise)}`
    case 'property':
      return member(tree.target, tree.safe, tree.name)
    case 'method':
      return member(tree.target, tree.safe, `${tree.name}(${list(tree.args)})`)
    case 'call':
      return `#${tree.name}(${list(tree.args)})`
    case 'index':
      return `${parenthesized(tree.target)}${tree.safe ? '?.' : ''}[${print(tree.index)}]`
    case 'selection': {
      const opening = `${tree.safe ? '?.' : '.'}${SIGNS[tree.pick]}`
      return `${parenthesized(tree.target)}${opening}[${print(tree.condition)}]`
    }
    case 'projection':
      break
  }
  return `${parenthesized(tree.target)}${tree.safe ? '?.' : '.'}![${print(tree.value)}]`
}
