import { type Accessor, createEffect, createSignal } from 'solid-js'
import type { Hit } from '../../search/lesson-search.ts'
import { useApp } from '../app/context.ts'
import { localizedError } from '../session/session.ts'

/** The lessons that match a query. The session runs the search, because it has the text of all languages. */
export function createHits(query: Accessor<string>): {
  /** `undefined` without a query, and until the first response. */
  readonly hits: Accessor<readonly Hit[] | undefined>
  /** Resolves with the hits for the current query. */
  readonly settled: () => Promise<readonly Hit[]>
} {
  const { model } = useApp()
  const [hits, setHits] = createSignal<readonly Hit[]>()
  let newest: Promise<readonly Hit[] | undefined> = Promise.resolve(undefined)
  const find = async (text: string): Promise<readonly Hit[] | undefined> => {
    if (text.trim() === '' || model.status() !== 'ready') return undefined
    const response = await model.request({ type: 'find', query: text }).catch((error: unknown) => {
      // A lost connection is reported elsewhere, and the search is retried on reconnect.
      if (model.status() === 'ready' && error instanceof Error)
        model.notices.show(localizedError(error), 'error')
      return undefined
    })
    return response?.type === 'hits' ? response.hits : undefined
  }
  createEffect(() => {
    const pending = find(query())
    newest = pending
    void pending.then((found) => newest === pending && setHits(found))
  })
  return { hits, settled: async () => (await newest) ?? [] }
}
