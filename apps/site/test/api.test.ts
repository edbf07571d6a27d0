import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { parseSync } from 'vite'
import { describe, expect, test } from 'vitest'
import { addressOf } from '../src/addresses.ts'
import { documentedPackages, entriesOf } from '../src/api.ts'
import { type Declaration, ModuleReader } from '../src/declarations.ts'
import { firstSentence } from '../src/doc-comment.ts'
import { documentsOf, guidesOf } from '../src/guides.ts'
import { escaped, linkedCode } from '../src/markdown.ts'
import { pageOf, pagesOf } from '../src/pages.ts'
import { passagesOf } from '../src/passages.ts'

const root = join(import.meta.dirname, '..', '..', '..')
const packages = documentedPackages(root)
const pages = pagesOf(packages, guidesOf(root, entriesOf(packages)))

/** The kinds of declarations that can run, and so can be shown at work. */
const runnable: ReadonlySet<Declaration['kind']> = new Set(['class', 'function', 'constant'])

/** Declarations whose doc comment does not begin with a sentence. */
function speechless(declarations: readonly Declaration[]): string[] {
  return declarations
    .filter(({ comment }) => firstSentence(comment?.text ?? '') === undefined)
    .map(({ name, file, line }) => `${name} at ${file}:${line}`)
}

/** Declarations that can run but have no example. */
function withoutExample(declarations: readonly Declaration[]): string[] {
  return declarations
    .filter(({ kind, comment }) => runnable.has(kind) && comment?.examples.length !== 1)
    .map(({ name, file, line }) => `${name} at ${file}:${line}`)
}

/** Whether an address from the site root names a page, or an anchor of one. */
function exists(address: string, all: ReadonlyMap<string, string>): boolean {
  const [page = '', id] = address.split('#')
  return all.get(page)?.includes(id === undefined ? '' : `id="${id}"`) ?? false
}

/** Links of a page whose target does not exist. */
function broken(path: string, all: ReadonlyMap<string, string>): string[] {
  return [...(all.get(path) ?? '').matchAll(/href="([^"]+)"/g)]
    .map(([, href = '']) => href)
    .filter((href) => {
      if (/^(?:\w+:)/.test(href) || href.endsWith('style.css')) return false
      const link = decodeURI(href).replace(/\?lang=\w+$/, '')
      return !exists(link.startsWith('#') ? path + link : posix.join(path, '..', link), all)
    })
}

describe.each(packages.map((one) => [one.name, one] as const))('%s', (_, { modules }) => {
  const declarations = [...modules.values()].flatMap((module) => module.declarations)

  test('says of every export what it is', () => {
    expect(declarations.length).toBeGreaterThan(0)
    expect(speechless(declarations)).toEqual([])
  })

  test('has a page for every entry point, with every export and its examples', () => {
    for (const [specifier, module] of modules) {
      const page = pages.get(pageOf(specifier)) ?? ''
      for (const { name: exported, comment } of module.declarations) {
        expect(page).toContain(`<section id="${exported}">`)
        for (const example of comment?.examples ?? []) expect(page).toContain(escaped(example))
      }
    }
  })
})

test('each export that a guide links to its source leads to its API entry', () => {
  const links = documentsOf(root).flatMap((document) => {
    const found = readFileSync(join(root, document), 'utf8').matchAll(/\[`(\w+)`\]\([^)]+\.ts\)/g)
    return Array.from(found, ([, name]) => [addressOf(document), name])
  })
  expect(links.length).toBeGreaterThan(100)
  const unlinked = links.filter(([page = '', name]) => !pages.get(page)?.includes(`.html#${name}"`))
  expect(unlinked.map(String)).toEqual([])
})

test.each([
  ['a parent that is not exported', 'idgen/index.html', 'UlidOptions', 'randomness'],
  ['a parent in another package', 'raft/node.html', 'StartRaftOptions', 'bootstrapDelayMs'],
  ['an interface that shares its name with a token', 'framework/aop.html', 'Aspect', 'pointcut?'],
])('an entry shows the members of %s', (_, page, name, member) => {
  const section = new RegExp(`<section id="${name}">[^]*?</section>`).exec(pages.get(page) ?? '')
  expect(section?.[0]).toContain(member)
})

test('the reference has no private package', () => {
  expect(packages.map(({ name }) => name)).not.toContain('@lockstep/servers')
})

test.for([
  ['guides/docs/playground.zh.html', ['zh']],
  ['guides/docs/playground.html', ['en']],
  ['raft/index.html', ['en', 'zh']],
] as const)('%s has the header and the sidebar of %j', ([path, languages]) => {
  const parts = pages.get(path)?.matchAll(/class="(header|sidebar)"[^>]* data-for="(\w+)"/g) ?? []
  expect(Array.from(parts, ([, , language]) => language)).toEqual([...languages, ...languages])
  expect(pages.get(path)).toContain(`${path}" aria-current="page"`)
})

test('required members come before optional ones', () => {
  const options = packages
    .flatMap(({ modules }) => modules.get('@lockstep/raft/node')?.declarations ?? [])
    .find(({ name }) => name === 'StartRaftOptions')
  const marks = options?.members.map(({ isOptional }) => (isOptional ? '?' : '!')).join('')
  expect(marks).toMatch(/^!+\?+$/)
})

const passages = passagesOf(packages, [])
const entryText = (name: string) => passages.find(({ title }) => title === name)?.text ?? ''

test.each([
  ['TxErrorCode', 'log-unreadable'],
  ['NodeOptions', 'too-many-links'],
  ['LeafSegments', 'no-such-sequence'],
  ['etcdDefaults', 'quotaBytes: 256'],
])('the search finds %s by "%s"', (name, words) => {
  expect(entryText(name)).toContain(words)
})

test('an inherited member is shown once, and is optional after `Partial`', () => {
  expect(entryText('StartRaftOptions').match(/readonly peers\S+/g)).toEqual(['readonly peers:'])
  expect(entryText('StartEtcdOptions').match(/readonly peers\S+/g)).toEqual(['readonly peers?:'])
  expect(entryText('SqlDriver').match(/^query\(/gm)).toHaveLength(1)
})

test('an overloaded method is shown without its implementation', () => {
  expect(entryText('ApplicationContext').match(/^getBean[<(]/gm)).toHaveLength(2)
})

test('the words of comments and error codes are not linked as exports', () => {
  const code = "/** It is not there. */ 'no-such-key' // or not"
  expect(linkedCode(code, (name) => (['not', 'such'].includes(name) ? '#' : undefined))).toBe(code)
})

test('every example parses', () => {
  const examples = packages
    .flatMap(({ modules }) => [...modules.values()])
    .flatMap(({ declarations }) => declarations.flatMap(({ comment }) => comment?.examples ?? []))
  const isBroken = (code: string) =>
    parseSync('example.mts', code.replaceAll('…', 'rest')).errors.length > 0
  expect(examples.filter(isBroken)).toEqual([])
})

test('the patterns show everything at work that can run', () => {
  const [patterns] = packages.filter(({ name }) => name === '@lockstep/patterns')
  const declarations = Array.from(patterns?.modules.values() ?? [], (module) => module.declarations)
  expect(declarations.length).toBeGreaterThan(40)
  expect(withoutExample(declarations.flat())).toEqual([])
})

test('no page shows a deprecated or internal export, member or entry point', () => {
  const api = [...pages].flatMap(([path, page]) => (path.startsWith('guides') ? [] : [path, page]))
  const old =
    /@deprecated|@internal|\b(?:emptySwarm|createSegments|fannedOut|emitInTurn|soundCounter)\b|text-of/g
  expect(api.join().match(old)).toBeNull()
})

test('every link leads somewhere', () => {
  expect([...pages.keys()].flatMap((path) => broken(path, pages))).toEqual([])
})

describe('the addresses of earlier releases', () => {
  test('all exist, if only as a link to the new place', () => {
    const released = readFileSync(join(import.meta.dirname, 'released-addresses.txt'), 'utf8')
    const addresses = released.match(/.+/g) ?? []
    expect(addresses).toContain('guides/docs/installing.zh.html')
    expect(
      addresses.filter((address) => !exists(address, pages)),
      'add the new place to apps/site/src/moved-addresses.ts',
    ).toEqual([])
  })

  test.for([
    ['live.html', 'behind-a-proxy', 'proxy.html'],
    ['upgrading-0.2.0.html', 'servers', 'upgrading-old-releases.html#servers-from-020'],
  ])('lead from %s#%s to %s', ([page, anchor, to]) => {
    expect(pages.get(`guides/docs/${page}`)).toContain(`id="${anchor}"><a href="${to}">`)
  })

  test('lead from a page that no longer exists to its new place, also without an anchor', () => {
    expect(pages.get('guides/docs/upgrading-0.2.0.html')).toContain(
      '<p><a href="upgrading-old-releases.html#from-020">',
    )
  })
})

test('no page has an anchor twice', () => {
  const repeated = [...pages]
    .filter(([path]) => path.startsWith('guides/docs/'))
    .flatMap(([path, html]) =>
      (html.match(/(?<= id=")[^"]+/g) ?? [])
        .filter((id, at, all) => all.indexOf(id) < at)
        .map((id) => `${path}#${id}`),
    )
  expect(repeated).toEqual([])
})

describe('a planted mistake is found:', () => {
  const sources: Readonly<Record<string, string>> = {
    'a.ts': `
      export { Told, untold as renamed } from './b.ts'
      /** no sentence */
      export const mumbled: number = 1
      /** Says what it is. */
      export function said<T>(of: T): T { return of }
      const hidden = 2
    `,
    'b.ts': `
      /** Says what it is. More follows. */
      // oxlint-disable-next-line some-rule
      export class Told {
        #secret = 1
        /** What it holds. */
        readonly held: number = 2
        private other(): void {}
        give(): number { return this.#secret }
      }
      /** Belongs to nothing. */

      const between = 1
      export const untold = between
    `,
  }
  const reader = new ModuleReader((file) => sources[file] ?? '')
  const { declarations } = reader.docsOf('a.ts')

  test('an export without a comment, or whose comment is not a sentence', () => {
    expect(declarations.map(({ name }) => name).toSorted()).toEqual([
      'Told',
      'mumbled',
      'renamed',
      'said',
    ])
    expect(firstSentence('What is it? More.')).toBe('What is it?')
    expect(firstSentence('Two kinds: one\nand another. More.')).toBe('Two kinds: one and another.')
    expect(speechless(declarations).toSorted()).toEqual(['mumbled at a.ts:4', 'renamed at b.ts:14'])
    expect(withoutExample(declarations)).toHaveLength(4)
  })

  test('what is private is not shown, what is public is, without its body', () => {
    const told = declarations.find(({ name }) => name === 'Told')
    expect(told?.members.map(({ signature }) => signature)).toEqual([
      'readonly held: number',
      'give(): number',
    ])
    expect(declarations.find(({ name }) => name === 'said')?.signature).toBe(
      'function said<T>(of: T): T',
    )
  })

  test('a member that has the name of an export is not linked', () => {
    const linked = linkedCode('{ once?: boolean, by: once }', (name) =>
      name === 'once' ? '#once' : undefined,
    )
    expect(linked).toBe('{ once?: boolean, by: <a href="#once">once</a> }')
  })

  test('a link to nowhere', () => {
    const all = new Map([['x.html', '<a href="y.html">y</a> <a href="#z">z</a>']])
    expect(broken('x.html', all)).toEqual(['y.html', '#z'])
  })
})

test('a link to the local playground leads to the playground that serves the manual', () => {
  const link = (start: string) => `href="${start}?experiment=lock-pause&amp;lang=en"`
  const path = 'guides/docs/first-lesson.html'
  const served = guidesOf(root, () => undefined, true)
  expect(served.find(({ page }) => page === path)?.html).toContain(link('../../../'))
  expect(served.filter(({ html }) => html.includes('href="http://127.0.0.1'))).toEqual([])
  expect(pages.get(path)).toMatch('href="http://127.0.0.1:8080/?experiment=lock-pause')
})
