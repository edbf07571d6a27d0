import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * The `index.html` of a built page, with the word that this server has sessions. Without that word
 * the page runs its simulations itself. `undefined` if the page is not built. It also names the `documents` that
 * the server has.
 */
export function readIndex(
  page: string,
  documents: readonly string[],
  hasOwnLab: boolean,
): string | undefined {
  const path = join(page, 'index.html')
  if (!existsSync(path)) return undefined
  const words = ['session="server"', ...documents.map((route) => route.slice(1))]
    .map((word) => `data-${word}`)
    .join(' ')
  const html = readFileSync(path, 'utf8').replace('data-session="worker"', words)
  // The lessons of a user's lab are not stored, and may have the ids of stored ones.
  return hasOwnLab ? html.replace(/ data-lessons="[^"]*"/, '') : html
}
