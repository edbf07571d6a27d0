import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { assert, expect, test } from 'vitest'
import { addressOf } from '../apps/site/src/addresses.ts'
import { anchorOf, documentsOf } from '../apps/site/src/guides.ts'

const root = join(import.meta.dirname, '..')
const read = (name: string): string => readFileSync(join(root, name), 'utf8')

/** What a part of a document keeps in every language. The order of words may change, so lists are sorted. */
interface Kept {
  /** The number of signs before the heading. */
  readonly level: number
  readonly commands: readonly string[]
  readonly links: readonly string[]
  readonly code: readonly string[]
  readonly numbers: readonly string[]
  /** The lines of lists and tables. */
  readonly rows: number
  readonly paragraphs: number
}

function found(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), ([whole, part]) => part ?? whole).toSorted()
}

/** A document without its words, heading by heading. */
function keptOf(markdown: string): readonly Kept[] {
  return markdown.split(/^(?=#+ )/m).map((part) => {
    const [blocks, link, inline] = [/^```[\s\S]*?^```$/gm, /\]\(([^)]+)\)/g, /`([^`\n]+)`/g]
    const text = part.replaceAll(blocks, '')
    return {
      level: /^#*/.exec(part)?.[0].length ?? 0,
      // A command stands before its comment.
      commands: found(part, blocks).flatMap((block) => linesKept(block).map(withoutComment)),
      links: found(text, link)
        .map((path) => path.replace('.zh.', '.').replace('lang=zh', 'lang=en'))
        .toSorted(),
      code: found(text, inline),
      numbers: found(text.replaceAll(link, '').replaceAll(inline, ''), /\d(?:[\d,.]*\d)?/g),
      rows: found(text, /^ *(?:- |\|)/gm).length,
      paragraphs: text.trim().split(/\n{2,}/).length,
    }
  })
}

/** A command may print in the page's language. The tests of Start run both pages, and so check the output. */
function linesKept(block: string): readonly string[] {
  const lines = block.split('\n')
  if (!/^\$ lockstep race /m.test(block)) return lines
  return lines.filter((line) => line.startsWith('$ ')).map((line) => line.replace(' --lang zh', ''))
}

function withoutComment(line: string): string {
  // The comment behind a `console.log` is its output.
  return line.includes('console.log') ? line : line.replace(/(^|\s+)(#|\/\/) .*/, '')
}

/** A document whose links name files by their address, and headings by their position. Its twin's links are the same. */
function withComparableLinks(name: string): string {
  return read(name).replaceAll(
    /\]\(([^):#]*)(?:#([^)]+))?\)/g,
    (_, file: string, anchor: string | undefined) => {
      const path = file === '' ? name : posix.join(posix.dirname(name), file)
      if (anchor === undefined) return `](${addressOf(path)})`
      const headings = read(path).match(/(?<=^#+ ).+/gm)
      return `](${addressOf(path)}#${headings?.map(anchorOf).indexOf(anchor)})`
    },
  )
}

const documents = new Map(documentsOf(root).map((name) => [addressOf(name), name]))
const translated = [...documents.values()].filter((name) => addressOf(name).endsWith('.zh.html'))

test.each(translated)('%s has no English prose', (name) => {
  const prose = read(name).replaceAll(/^```[^]*?^```$|`[^`\n]+`/gm, '')
  expect(found(prose, /(?:[a-z]+ ){3,}[a-z]+/g)).toEqual([])
})

test.each(translated)(
  '%s has the headings, commands, links, names and figures of its English twin',
  (name) => {
    const twin = documents.get(addressOf(name).replace('.zh.', '.'))
    assert.isDefined(twin)
    expect(keptOf(withComparableLinks(name))).toEqual(keptOf(withComparableLinks(twin)))
  },
)

test('a document that changes in one language only is found', () => {
  const english =
    '# A\n\nTake `b`, see [c](d.md).\n\n```\nrun  # does it\n```\n\n- 1,000 a second\n'
  const chinese = '# 甲\n\n见 [丙](d.zh.md)，用 `b`。\n\n```\nrun  # 运行\n```\n\n- 每秒 1,000\n'
  expect(keptOf(chinese)).toEqual(keptOf(english))
  for (const [from, to] of [
    ['# A', '## A'],
    ['`b`', '`c`'],
    ['d.md', 'e.md'],
    ['run', 'go'],
    ['1,000', '1,001'],
    ['- 1', '1'],
    ['Take', 'Beware.\n\nTake'],
    ['second', 'second\n  - at most'],
  ] as const)
    expect(keptOf(chinese)).not.toEqual(keptOf(english.replace(from, to)))
})
