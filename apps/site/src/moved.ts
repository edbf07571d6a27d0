/** Keeps the addresses of released pages and sections that are now elsewhere. */
import { posix } from 'node:path'
import { linkFrom } from './addresses.ts'
import type { Content } from './layout.ts'
import { movedPages, movedSections } from './moved-addresses.ts'

/** A page's notices about its moved sections. The style sheet shows only the one that the address names. */
export function movedNotices(page: string): string {
  const text = page.endsWith('.zh.html') ? '这一节已移到新的页面。' : 'This section has moved.'
  const notices = Object.entries(movedSections[posix.relative('guides', page)] ?? {}).map(
    ([anchor, to]) =>
      `<p class="notice moved" id="${anchor}"><a href="${linkFrom(page, `guides/${to}`)}">${text}</a></p>\n`,
  )
  return notices.join('')
}

/** What stands at the address of each page that no longer exists: links to its new place. */
export function forwardingPages(): readonly (readonly [page: string, Content])[] {
  const title = 'This page has moved'
  return Object.entries(movedPages).map(([from, to]) => {
    const page = `guides/${from}`
    const link = `<a href="${linkFrom(page, `guides/${to}`)}">Go to its new place.</a>`
    return [page, { title, body: `${movedNotices(page)}<h1>${title}</h1>\n<p>${link}</p>` }]
  })
}
