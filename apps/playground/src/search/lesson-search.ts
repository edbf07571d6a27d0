import type { ExperimentWords, Words } from '@lockstep/sim'
import { contains, isMistyped, type Spelling, spellingOf } from './spelling.ts'
import { termOf } from './term.ts'

/** The searchable part of a lab or a traced area. */
export interface SearchedArea {
  readonly experiments: readonly {
    readonly id: string
    readonly steps: readonly { readonly id: string }[]
  }[]
  readonly words: Words
}

/** A search result. */
export interface Hit {
  readonly experiment: string
  /** The step that explains it, from 0. */
  readonly step: number
  /** The topic that matched, if one did. */
  readonly topic?: string
}

/** An index entry. */
interface Entry {
  readonly hit: Hit
  readonly spelling: Spelling
  /** The score of an exact match. */
  readonly weight: number
  /** Whether it names a subject. Otherwise it is running text. */
  readonly isName: boolean
}

const weights = { topic: 100, synonym: 96, term: 92, title: 70, summary: 36, step: 24 } as const
/** Queries are truncated to this length. */
export const queryMax = 200

/**
 * Finds lessons by their topics, synonyms, titles and steps, in all languages at once. People look for names of
 * things, so a name that equals the query beats any number of mentions.
 */
export class LessonSearch {
  readonly #entries: readonly Entry[]

  constructor(areas: readonly SearchedArea[]) {
    this.#entries = areas.flatMap(({ experiments, words }) =>
      experiments.flatMap(({ id, steps }) =>
        [words.en, words.zh].flatMap((area) => {
          const own = area?.experiments[id]
          return own === undefined
            ? []
            : entriesOf(
                id,
                steps.map((step) => step.id),
                own,
              )
        }),
      ),
    )
  }

  /** Returns each matching lesson once, best first. Ties keep teaching order. */
  find(query: string): readonly Hit[] {
    const wanted = spellingOf(query.slice(0, queryMax))
    if (wanted.words.length === 0) return []
    const best = new Map<string, { readonly hit: Hit; readonly score: number }>()
    for (const entry of this.#entries) {
      const { hit, weight } = entry
      const score = weight * similarity(entry, wanted)
      if (score > (best.get(hit.experiment)?.score ?? 0)) best.set(hit.experiment, { hit, score })
    }
    return [...best.values()].sort((a, b) => b.score - a.score).map(({ hit }) => hit)
  }
}

function entriesOf(
  experiment: string,
  stepIds: readonly string[],
  words: ExperimentWords,
): readonly Entry[] {
  const entry = (
    kind: keyof typeof weights,
    text: string,
    stepId?: string,
    topic?: string,
  ): Entry => ({
    hit: {
      experiment,
      step: Math.max(0, stepIds.indexOf(stepId ?? '')),
      ...(topic !== undefined && { topic }),
    },
    spelling: spellingOf(text.replaceAll(/\{[^{}]*\}|\|[^\]]*\]/g, ' ')),
    weight: weights[kind],
    isName: weights[kind] >= weights.title,
  })
  const { title, summary, steps, topics = [], remember = [], elsewhere = [] } = words
  return [
    ...topics.flatMap(({ name, also = [], step }) => [
      entry('topic', name, step, name),
      ...also.map((synonym) => entry('synonym', synonym, step, synonym)),
    ]),
    entry('term', termOf(title)),
    entry('title', title),
    entry('title', experiment),
    entry('summary', summary),
    ...Object.entries(steps).map(([id, { text }]) => entry('step', text, id)),
    ...[...remember, ...elsewhere].map((line) => entry('step', line, stepIds.at(-1))),
  ]
}

/** From 0 to 1. */
function similarity({ spelling, isName }: Entry, wanted: Spelling): number {
  if (spelling.joined === '') return 0
  if (spelling.joined === wanted.joined) return 1
  const ratio = spelling.joined.length / wanted.joined.length
  const share = Math.min(ratio, 1 / ratio)
  if (contains(spelling, wanted)) return 0.6 + 0.25 * share
  if (contains(spelling, wanted, true)) return 0.45 + 0.25 * share
  if (isName && isMistyped(spelling, wanted)) return 0.6
  // 'snowflake algorithm explained' asks for Snowflake.
  if (isName && spelling.joined.length > 1 && contains(wanted, spelling)) return 0.3 + 0.4 * share
  return isName && wanted.words.every((one) => spelling.words.includes(one)) ? 0.3 + 0.3 * share : 0
}
