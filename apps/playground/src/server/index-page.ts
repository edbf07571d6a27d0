import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Reads the built `index.html`, and adds data attributes that advertise this server's sessions and
 * `documents`. Without them the page simulates locally. Returns `undefined` if the page is not built.
 */
export function readIndex(
  page: string,
  documents: readonly string[],
  hasOwnLab: boolean,
): string | undefined {
  const path = join(page, 'index.html')
  if (!existsSync(path)) return undefined
  const attributes = ['session="server"', ...documents.map((route) => route.slice(1))]
    .map((attribute) => `data-${attribute}`)
    .join(' ')
  const html = readFileSync(path, 'utf8').replace('data-session="worker"', attributes)
  // The lessons of a user's lab are not stored, and may have the ids of stored ones.
  return hasOwnLab ? html.replace(/ data-lessons="[^"]*"/, '') : html
}
