import { join, posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { addressOf } from '../src/addresses.ts'
import { contentsPage, partsOf } from '../src/contents.ts'
import { documentsOf, guidesOf } from '../src/guides.ts'
import type { Language } from '../src/layout.ts'
import { pagesOf } from '../src/pages.ts'
import { passagesOf } from '../src/passages.ts'
import { pathsIn } from '../src/paths.ts'

const root = join(import.meta.dirname, '..', '..', '..')
const guides = guidesOf(root, () => undefined)
const pages = pagesOf([], guides)

const linksIn = (language: Language) =>
  partsOf(guides, language).flatMap(({ groups }) => groups.flatMap(({ links }) => links))

test('the manual has four parts, and each page of the first is in both languages', () => {
  const titles = partsOf(guides, 'en').map(({ title }) => title)
  expect(titles).toEqual(['Start', 'Guides', 'Reference', 'Project'])
  const start = partsOf(guides, 'zh')[0]?.groups.flatMap(({ links }) => links)
  expect(start?.filter(({ page }) => page.endsWith('.zh.html'))).toHaveLength(5)
})

test('the contents list each page once', () => {
  const inManual = (page: string) => /^guides\/docs\/[^.]+\.html$/.test(page)
  const listed = [contentsPage, ...linksIn('en').map(({ page }) => page)]
  const existing = guides.map(({ page }) => page)
  expect(listed.filter(inManual).toSorted()).toEqual(existing.filter(inManual).toSorted())
})

test.for(partsOf(guides, 'en'))('the folder of $title has the pages of that part', (part) => {
  const inFolder = documentsOf(root).filter((path) =>
    path.startsWith(`docs/${part.title.toLowerCase()}/`),
  )
  const listed = part.groups.flatMap(({ links }) => links.map(({ page }) => page))
  expect(listed.filter((page) => page.startsWith('guides/docs/')).toSorted()).toEqual(
    inFolder.map(addressOf).toSorted(),
  )
})

test('each picture of a page is published where the page looks for it', () => {
  const shown = guides.flatMap(({ page, html }) =>
    Array.from(html.matchAll(/<img src="([^":]+)"/g), ([, src = '']) =>
      posix.join(page, '..', src),
    ),
  )
  expect(shown).not.toEqual([])
  expect(pathsIn(root, 'docs/pictures/*').map(addressOf)).toEqual(expect.arrayContaining(shown))
})

test('no two documents have the same address', () => {
  expect(new Set(guides.map(({ page }) => page)).size).toBe(guides.length)
})

test('the sidebar unfolds only the part of the open page', () => {
  const open = pages.get('guides/docs/race.html')?.match(/(?<=<details open><summary>)\w+/g)
  expect(open).toEqual(['Reference'])
})

describe('a Chinese reader', () => {
  test('sees which links open English', () => {
    const links = [...pages]
      .filter(([path]) => path.endsWith('.zh.html'))
      .flatMap(([, html]) => html.split('<main>')[1]?.match(/<a href="[^#":]+[#"].*?<\/a>/g) ?? [])
      .filter((link) => !link.endsWith('>English</a>'))
    const isWrong = (link: string) => link.includes('.zh.html') === link.includes('>英文<')
    expect(links.length).toBeGreaterThan(100)
    expect(links.filter(isWrong)).toEqual([])
  })

  test('is never sent to the English twin of a Chinese page by the contents', () => {
    const twins = linksIn('zh').map(({ page }) => page.replace(/(?<!\.zh)\.html$/, '.zh.html'))
    const listed = new Set(linksIn('zh').map(({ page }) => page))
    expect(twins.filter((page) => pages.has(page) && !listed.has(page))).toEqual([])
  })

  test('finds each page by its title in the contents', () => {
    const passages = passagesOf([], guides)
    const unfound = linksIn('zh').filter(
      ({ page, html }) =>
        !passages.some((one) => one.title === html && one.address.startsWith(page)),
    )
    expect(unfound).toEqual([])
  })

  test.for([
    ['locks', 'lock'],
    ['ids', 'idgen'],
    ['transactions', 'tx'],
    ['framework', 'framework'],
  ])('is led from the English page %s to the Chinese README of %s', ([page, folder]) => {
    const notice = pages.get(`guides/docs/${page}.html`)?.match(/<p class="notice" lang.*/)?.[0]
    expect(notice).toContain(`guides/packages/${folder}/README.zh.html`)
  })
})
