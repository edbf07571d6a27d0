import type { AreaWords } from '@lockstep/sim'
import type { Language } from '../../session/protocol.ts'
import { fileOf, type StoredLesson, type StoredRun, unpack } from './format.ts'

/** Resolves with `undefined` if the lesson is not stored, or cannot be loaded. Then the session runs it. */
export type LoadLesson = (id: string, language: Language) => Promise<StoredLesson | undefined>

const timeoutMs = 5_000

/** Loads lessons from the folder at a URL. The latest is cached, so it can be prefetched. */
export function lessonsIn(folder: URL): LoadLesson {
  let newest: { readonly key: string; readonly lesson: ReturnType<LoadLesson> } | undefined
  const read = async <T>(file: string): Promise<T> => {
    const url = new URL(encodeURIComponent(file), folder)
    const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) })
    if (!response.ok) throw new Error(`${url.href}: status ${response.status}`)
    const text = new Response(response.body?.pipeThrough(new DecompressionStream('gzip')))
    return (await text.json()) as T
  }
  const load: LoadLesson = async (id, language) => {
    const [run, words] = await Promise.all([
      read<StoredRun>(fileOf(id, 'run')),
      read<AreaWords>(fileOf(id, language)),
    ])
    return { ...unpack(run), language, words }
  }
  return (id, language) => {
    const key = fileOf(id, language)
    if (newest?.key !== key) newest = { key, lesson: load(id, language).catch(() => undefined) }
    return newest.lesson
  }
}
