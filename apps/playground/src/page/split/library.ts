import catalogue from 'virtual:catalogue'
import loaders from 'virtual:loaders'
import { LessonSearch } from '../../search/lesson-search.ts'
import type { Library } from '../../session/library.ts'

let search: LessonSearch | undefined

/** The library of the page's worker. It downloads an area, a language and the search index when they are needed. */
export const splitLibrary: Library = {
  catalogue,
  overview: async (language) =>
    (await (language === 'zh' ? import('virtual:overview-zh') : import('virtual:overview-en')))
      .default,
  load: async (name) => {
    const own = loaders.get(name)
    const areas = await Promise.all(
      (own === undefined ? [...loaders.values()] : [own]).map((load) => load()),
    )
    return {
      labs: areas.flatMap(({ labs }) => labs),
      tracedAreas: areas.flatMap(({ tracedAreas }) => tracedAreas),
    }
  },
  search: async () => (search ??= new LessonSearch((await import('virtual:searched')).default)),
}
