import { contentsHtml, partsOf } from './contents.ts'
import type { Declaration, Member, ModuleDocs } from './declarations.ts'
import { type DocComment, firstSentence } from './doc-comment.ts'
import type { Package } from './entry-points.ts'
import type { Guide } from './guides.ts'
import {
  type Content,
  type Language,
  layout,
  type Link,
  type Part,
  translationOf,
  upFrom,
  words,
} from './layout.ts'
import { escaped, html, inlineHtml, linkedCode, type Resolve } from './markdown.ts'
import { forwardingPages } from './moved.ts'

/** A package with the modules of its entry points, by specifier. */
export interface DocumentedPackage extends Package {
  readonly modules: ReadonlyMap<string, ModuleDocs>
}

const scope = '@lockstep/'
const readme = 'guides/README.html'

/** The path of an entry point's page, relative to the site root. */
export function pageOf(specifier: string): string {
  const path = specifier.slice(scope.length)
  return path.includes('/') ? `${path}.html` : `${path}/index.html`
}

/**
 * All pages by path: an index in each language, one page for each guide and each entry point, and those that lead on from
 * old addresses. In a folder of the playground, each page links to its sections.
 */
export function pagesOf(
  packages: readonly DocumentedPackage[],
  guides: readonly Guide[],
  isInPlayground = false,
): ReadonlyMap<string, string> {
  const pages = new Map<string, Content>([
    ['index.html', indexPage(packages, guides, 'en')],
    ['index.zh.html', indexPage(packages, guides, 'zh')],
    ...forwardingPages(),
  ])
  for (const { page, title, html: body } of guides) {
    pages.set(page, { title, body, chineseReadme: chineseReadmeOf(subjectOf(body), guides) })
  }
  const names = new NameIndex(packages)
  for (const { name, modules } of packages) {
    const chineseReadme = chineseReadmeOf(name.slice(scope.length), guides)
    for (const [specifier, docs] of modules) {
      pages.set(pageOf(specifier), { ...entryPointPage(specifier, docs, names), chineseReadme })
    }
  }
  const api = apiPart(packages)
  const parts = { en: [...partsOf(guides, 'en'), api], zh: [...partsOf(guides, 'zh'), api] }
  const site = { paths: new Set(pages.keys()), parts, isInPlayground }
  return new Map(Array.from(pages, ([path, content]) => [path, layout(path, content, site)]))
}

/** The page of each exported name. */
class NameIndex {
  /** For each name, the specifiers that export it. */
  readonly #exporters = new Map<string, string[]>()

  constructor(packages: readonly DocumentedPackage[]) {
    for (const { modules } of packages) {
      for (const [specifier, { declarations }] of modules) {
        for (const { name } of declarations) {
          const exporters = this.#exporters.get(name) ?? []
          this.#exporters.set(name, [...exporters, specifier])
        }
      }
    }
  }

  /**
   * Links a name from a page. The page itself comes first, then its package, then others. A name
   * that could mean several things gets no link.
   */
  from(specifier: string, except?: string): Resolve {
    const [, packageName = ''] = specifier.split('/')
    const up = upFrom(pageOf(specifier))
    return (name) => {
      const exporters = this.#exporters.get(name)
      if (exporters === undefined || name === except) return undefined
      if (exporters.includes(specifier)) return `#${name}`
      const near = exporters.filter((exporter) => exporter.split('/')[1] === packageName)
      const [only, ...others] = near.length > 0 ? near : exporters
      return only === undefined || others.length > 0 ? undefined : `${up}${pageOf(only)}#${name}`
    }
  }
}

const noLinks: Resolve = () => undefined

/** The folder of the package that a guide is about, which is the one whose README its introduction links to. */
function subjectOf(body: string): string | undefined {
  const [introduction = ''] = body.split('<h2')
  return /packages\/(\w+)\/README\.html/.exec(introduction)?.[1]
}

function chineseReadmeOf(folder: string | undefined, guides: readonly Guide[]): Link | undefined {
  const page = `guides/packages/${folder}/README.zh.html`
  return guides.some((guide) => guide.page === page) ? { page, html: scope + folder } : undefined
}

/** The sidebar's last part, with the first entry point of each package. */
function apiPart(packages: readonly DocumentedPackage[]): Part {
  const links = packages.flatMap(({ name, modules }) =>
    [...modules.keys()].slice(0, 1).map((first) => ({ page: pageOf(first), html: escaped(name) })),
  )
  return { title: 'API', groups: [{ links }] }
}

function indexPage(
  packages: readonly DocumentedPackage[],
  guides: readonly Guide[],
  language: Language,
): Content {
  const sections = packages.map(({ name, description, modules }) => {
    const rows = Array.from(modules, ([specifier, { comment }]) => {
      const summary = firstSentence(comment?.text ?? '') ?? ''
      const link = `<a href="${pageOf(specifier)}"><code>${escaped(specifier)}</code></a>`
      return `<tr><td>${link}</td><td>${inlineHtml(summary, noLinks)}</td></tr>`
    })
    return `<section lang="en">
<h2>${escaped(name)}</h2>
<p>${escaped(description)}.</p>
<table class="summaries">${rows.join('\n')}</table>
</section>`
  })
  const { manual, introduction } = words[language]
  const body = `<h1>${manual}</h1>
<p><a href="${translationOf(readme, language)}">${introduction}</a></p>
<div class="contents">${contentsHtml(guides, language)}</div>
<h1>API</h1>
${sections.join('\n')}`
  return { title: manual, body }
}

function entryPointPage(
  specifier: string,
  { comment, declarations }: ModuleDocs,
  names: NameIndex,
): Content {
  const resolve = names.from(specifier)
  const rows = declarations.map(({ name, kind, comment: own }) => {
    const summary = firstSentence(own?.text ?? '') ?? ''
    const link = `<a href="#${name}"><code>${escaped(name)}</code></a>`
    return `<tr><td>${link}</td><td>${kind}</td><td>${inlineHtml(summary, resolve)}</td></tr>`
  })
  const body = `<h1>${escaped(specifier)}</h1>
${comment === undefined ? '' : commentHtml(comment, resolve)}
<table class="summaries">${rows.join('\n')}</table>
${declarations.map((one) => declarationHtml(one, names.from(specifier, one.name))).join('\n')}`
  return { title: specifier, body }
}

function declarationHtml(declaration: Declaration, resolve: Resolve): string {
  const { name, kind, signature, comment, members, file, line } = declaration
  return `<section id="${name}">
<h2><a href="#${name}">${escaped(name)}</a> <small>${kind}, ${escaped(file)}:${line}</small></h2>
<pre class="signature"><code>${linkedCode(signature, resolve)}</code></pre>
${comment === undefined ? '' : commentHtml(comment, resolve)}
${members.map((member) => memberHtml(member, resolve)).join('\n')}
</section>`
}

function memberHtml({ signature, comment }: Member, resolve: Resolve): string {
  return `<div class="member">
<pre class="signature"><code>${linkedCode(signature, resolve)}</code></pre>
${comment === undefined ? '' : commentHtml(comment, resolve)}
</div>`
}

function commentHtml({ text, tags, examples }: DocComment, resolve: Resolve): string {
  const summary = tags.map(({ name, text: what }) => {
    const [, type, rest = ''] = /^\{(\w+)\}\s*([\s\S]*)$/.exec(what) ?? [undefined, undefined, what]
    const of = type === undefined ? '' : `<code>${linkedCode(type, resolve)}</code> `
    return `<dt>${name}</dt><dd>${of}${inlineHtml(rest, resolve)}</dd>`
  })
  const list = summary.length === 0 ? '' : `<dl>${summary.join('')}</dl>`
  const shown = examples.map((code) => `<pre class="example"><code>${escaped(code)}</code></pre>`)
  return `${html(text, resolve)}${list}${shown.join('\n')}`
}
