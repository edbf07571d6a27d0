import { type Accessor, createEffect, createSignal } from 'solid-js'
import type { Hit } from '../../search/lesson-search.ts'
import { useApp } from '../app/context.ts'
import { wordingIn } from '../session/session.ts'

/** The lessons that fit a query. The session searches, because it has the words of all languages. */
export function createHits(query: Accessor<string>): {
  /** `undefined` without a query, and until the first answer. */
  readonly hits: Accessor<readonly Hit[] | undefined>
  /** The hits of the query as it is now, once they are there. */
  readonly settled: () => Promise<readonly Hit[]>
} {
  const { model } = useApp()
  const [hits, setHits] = createSignal<readonly Hit[]>()
  let newest: Promise<readonly Hit[] | undefined> = Promise.resolve(undefined)
  const find = async (text: string): Promise<readonly Hit[] | undefined> => {
    if (text.trim() === '' || model.status() !== 'ready') return undefined
    const answer = await model.ask({ type: 'find', query: text }).catch((error: unknown) => {
      // The page says elsewhere that the connection is lost. With the next one, this asks again.
      if (model.status() === 'ready' && error instanceof Error)
        model.notices.tell(wordingIn(error), 'error')
      return undefined
    })
    return answer?.type === 'hits' ? answer.hits : undefined
  }
  createEffect(() => {
    const mine = find(query())
    newest = mine
    void mine.then((found) => newest === mine && setHits(found))
  })
  return { hits, settled: async () => (await newest) ?? [] }
}
