import type { WebRequest } from '../mvc/index.ts'

/** A request for a path, as a server would read it. */
export function getRequest(path: string, accept = '*/*'): WebRequest {
  return { method: 'GET', path, query: new Map(), headers: { accept }, text: async () => '' }
}
