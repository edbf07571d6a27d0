import { type ESTree, parseSync, Visitor } from 'vite'
import type { CodeLine } from '@lockstep/patterns/lab'
import { membersNamed } from './members.ts'
import { type Kind, kindsOf, type Span, tokensOf } from './tokens.ts'
import { type Cut, tracingIn } from './tracing.ts'

/** A character as a reader sees it, with its index in the source. */
interface Letter {
  readonly text: string
  readonly at: number
  readonly kind: Kind
}

/** A top-level declaration with its doc comment. */
export interface Declared extends Span {
  readonly isExported: boolean
}

/** A module as text, of which some parts can be shown. */
export class ModuleText {
  /** A function with overloads has several spans. */
  readonly declared: ReadonlyMap<string, readonly Declared[]>
  /** The imported names, each with the specifier of its module. */
  readonly imported: ReadonlyMap<string, string>
  readonly #source: string
  readonly #program: ESTree.Program
  readonly #comments: readonly Span[]
  readonly #kinds: readonly Kind[]
  readonly #cuts: ReadonlyMap<number, Cut>

  constructor(path: string, source: string) {
    const { program, comments, errors } = parseSync(path, source)
    const [error] = errors
    if (error !== undefined) throw new SyntaxError(`${path}: ${error.message}`)
    this.#source = source
    this.#program = program
    this.#comments = comments
    this.#kinds = kindsOf(source, program, comments)
    // Of two cuts that begin together, the outer one counts.
    const cuts = path.includes('/lab/experiments/') ? tracingIn(source, program).toReversed() : []
    this.#cuts = new Map(cuts.map((cut) => [cut.start, cut]))
    const declared = new Map<string, Declared[]>()
    const imported = new Map<string, string>()
    for (const node of program.body) {
      if (node.type === 'ImportDeclaration')
        for (const { local } of node.specifiers) imported.set(local.name, node.source.value)
      const isExported = node.type === 'ExportNamedDeclaration'
      const span = { start: this.#withComment(node.start), end: node.end, isExported }
      for (const name of namesOf(isExported ? node.declaration : node))
        declared.set(name, [...(declared.get(name) ?? []), span])
    }
    this.declared = declared
    this.imported = imported
  }

  /** The declarations of a name with their comments: the one at the top level, or else the inner ones. */
  declarationsOf(name: string): readonly Span[] {
    const overloads = this.declared.get(name) ?? []
    const [first, last] = [overloads[0], overloads.at(-1)]
    if (first !== undefined && last !== undefined) return [{ start: first.start, end: last.end }]
    return membersNamed(this.#program, name).map(({ start, end }) => ({
      start: this.#withComment(start),
      end,
    }))
  }

  /** The method `run` of the object whose `id` has this value. */
  runOf(id: string): Span | undefined {
    let found: Span | undefined
    new Visitor({
      ObjectExpression: ({ properties }) => {
        const named = (name: string): ESTree.ObjectProperty | undefined =>
          properties
            .filter((one) => one.type === 'Property')
            .find(({ key }) => key.type === 'Identifier' && key.name === name)
        const value = named('id')?.value
        if (value?.type === 'Literal' && value.value === id) found = named('run')
      },
    }).visit(this.#program)
    return found
  }

  /** The names that a part of the module mentions, without those of properties, members and tracing. */
  namesIn({ start, end }: Span): ReadonlySet<string> {
    const names = new Set<string>()
    const keys = new Set<ESTree.Node>()
    const shown = new Set(this.#rowsOf({ start, end }).flatMap((row) => row.map(({ at }) => at)))
    const skipKey = (node: { readonly key: ESTree.Node; readonly computed?: boolean }): void => {
      if (node.computed !== true) keys.add(node.key)
    }
    new Visitor({
      Property: (node) => {
        if (!node.shorthand) skipKey(node)
      },
      MethodDefinition: skipKey,
      PropertyDefinition: skipKey,
      TSPropertySignature: skipKey,
      TSMethodSignature: skipKey,
      MemberExpression: ({ computed, property }) => {
        if (!computed) keys.add(property)
      },
      Identifier: (node) => {
        if (shown.has(node.start) && !keys.has(node)) names.add(node.name)
      },
    }).visit(this.#program)
    return names
  }

  /** The number of the line with a character, counted from 1. */
  lineAt(index: number): number {
    return this.#source.slice(0, index).split('\n').length
  }

  /** The lines of a span without its common indentation, tracing, examples and notes to the linter. */
  linesOf({ start, end }: Span): readonly CodeLine[] {
    const rows = this.#rowsOf({ start: this.#source.lastIndexOf('\n', start) + 1, end })
    const indentOf = (row: readonly Letter[]): number => row.findIndex(({ text }) => text !== ' ')
    const indent = Math.min(...rows.filter((row) => row[0]?.text !== '\n').map(indentOf))
    let inExample = false
    const lines: CodeLine[] = []
    for (const row of rows) {
      const letters = row.filter((one) => one.text !== '\n').slice(indent)
      const text = letters.map((one) => one.text).join('')
      const isComment = row[indentOf(row)]?.kind === 'comment'
      if (isComment && text.includes('@example')) {
        inExample = true
        if (lines.at(-1)?.text.trim() === '*') lines.pop()
      }
      if (isComment && text.trim() === '*/') inExample = false
      if (inExample || /^\s*\/\/ oxlint-/.test(text)) continue
      const tokens = tokensOf(letters.map(({ kind }) => kind))
      lines.push({ number: this.lineAt(row[0]?.at ?? start), text, isComment, tokens })
    }
    return lines
  }

  /** The letters of each line, with its line feed. A line of which the cuts leave nothing is gone. */
  #rowsOf({ start, end }: Span): readonly (readonly Letter[])[] {
    const rows: Letter[][] = [[]]
    for (let at = start; at < end; ) {
      const cut = this.#cuts.get(at)
      const text = cut?.text ?? this.#source.charAt(at)
      const kind =
        cut === undefined ? this.#kinds[at] : text.startsWith('//') ? 'comment' : undefined
      for (const letter of text) rows.at(-1)?.push({ text: letter, at, kind })
      if (text === '\n') rows.push([])
      at = cut?.end ?? at + 1
    }
    return rows.filter((row) => row.length === 1 || row.some(({ text }) => text.trim() !== ''))
  }

  /** The start of the comments that stand right before a node. */
  #withComment(start: number): number {
    const nearest = this.#comments.findLast(({ end }) => end <= start)
    if (nearest === undefined || this.#source.slice(nearest.end, start).trim() !== '') return start
    const isApart = this.#source.slice(nearest.end, start).includes('\n\n')
    return isApart ? start : this.#withComment(nearest.start)
  }
}

function namesOf(node: ESTree.Node | null): readonly string[] {
  if (node?.type === 'VariableDeclaration')
    return node.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? [id.name] : []))
  const id = node !== null && 'id' in node ? node.id : null
  return id?.type === 'Identifier' ? [id.name] : []
}
