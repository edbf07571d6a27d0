import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { Marked } from 'marked'
import { addressOf, linkFrom } from './addresses.ts'
import { escaped } from './markdown.ts'
import { movedNotices } from './moved.ts'
import { pathsIn } from './paths.ts'

/** Where `lockstep play` serves by default. */
const localPlayground = 'http://127.0.0.1:8080/'

/** A document of the repository as a page of the site. */
export interface Guide {
  /** The page's path, relative to the site root. */
  readonly page: string
  readonly title: string
  readonly html: string
  readonly sections: readonly { readonly heading: string; readonly text: string }[]
}

/** The address of an export's API entry, relative to the site root. `file` is the path of its source. */
export type FindEntry = (file: string, name: string) => string | undefined

/** The Markdown documents of a repository, as paths from its root. */
export function documentsOf(root: string): readonly string[] {
  const ofPackages = ['{packages,apps}/*/README*.md', '{packages,apps}/*/ARCHITECTURE.md']
  const patterns = ['README*.md', 'docs/**/*.md', ...ofPackages, '*.md']
  return [...new Set(patterns.flatMap((pattern) => pathsIn(root, pattern)))]
}

/** A heading's anchor, the same as on GitHub. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d -]/gu, '')
    .replaceAll(' ', '-')
}

/** All documents as pages. In a folder of the playground, their links to a local playground lead to that one. */
export function guidesOf(
  root: string,
  findEntry: FindEntry,
  isInPlayground = false,
): readonly Guide[] {
  const documents = documentsOf(root)
  return documents.map((document) => {
    const markdown = readFileSync(join(root, document), 'utf8')
    const marked = renderer(document, documents, findEntry, isInPlayground)
    const sections: { heading: string; text: string }[] = []
    for (const { type, raw } of marked.lexer(markdown)) {
      const last = sections.at(-1)
      if (type === 'heading')
        sections.push({ heading: raw.replaceAll(/^#+|`/g, '').trim(), text: '' })
      else if (last !== undefined) last.text += raw
    }
    const page = addressOf(document)
    return {
      page,
      title: `${sections[0]?.heading ?? document}${page.endsWith('.zh.html') ? '（中文）' : ''}`,
      html: movedNotices(page) + marked.parse(markdown, { async: false }),
      sections,
    }
  })
}

/** A link from an export's name to its source leads to its API entry. Other links to source files become plain text. */
function renderer(
  document: string,
  documents: readonly string[],
  findEntry: FindEntry,
  isInPlayground: boolean,
): Marked {
  const [folder, page] = [posix.dirname(document), addressOf(document)]
  return new Marked({
    walkTokens(token) {
      if (token.type === 'image' && !token.href.includes('://'))
        token.href = linkFrom(page, addressOf(posix.join(folder, token.href)))
    },
    renderer: {
      html: ({ text }) => escaped(text),
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`
      },
      link({ href, text: label, tokens }) {
        const [file = ''] = href.split('#')
        const text = this.parser.parseInline(tokens)
        if (isInPlayground && href.startsWith(localPlayground)) {
          const up = '../'.repeat(page.split('/').length)
          return `<a href="${up}${escaped(href.slice(localPlayground.length))}">${text}</a>`
        }
        if (file === '' || href.includes('://')) return false
        const path = posix.join(folder, file)
        const address = documents.includes(path)
          ? addressOf(path) + href.slice(file.length)
          : findEntry(path, label.replaceAll('`', ''))
        return address === undefined ? text : `<a href="${linkFrom(page, address)}">${text}</a>`
      },
    },
  })
}
