import { type AreaWords, commonTranslationsZh, type Lab } from '@lockstep/sim'
import type { TracedArea } from '../areas.ts'
import { tracedZh } from '../traced/zh.ts'
import type { ExperimentCard, Language, SimulatedCard, TracedCard } from './protocol.ts'

/** The experiments of all areas, as a page lists them. */
export function experimentCards(
  labs: readonly Lab[],
  tracedAreas: readonly TracedArea[],
): readonly ExperimentCard[] {
  const simulated = labs.flatMap(({ experiments }) =>
    experiments.map(
      ({
        id,
        minutes,
        after = [],
        steps,
        compare = [],
        scenario,
        expect,
        marks: _marks,
        ...staging
      }): SimulatedCard => ({
        kind: 'simulated',
        id,
        minutes,
        after,
        steps,
        compare,
        area: scenario.lab,
        scenario,
        staging,
        expect,
      }),
    ),
  )
  const traced = tracedAreas.flatMap(({ name, experiments }) =>
    experiments.map(
      ({ id, group, minutes, after = [], steps }): TracedCard => ({
        kind: 'traced',
        id,
        minutes,
        after,
        steps,
        compare: [],
        area: name,
        group,
        expect: { is: 'holds' },
      }),
    ),
  )
  return [...simulated, ...traced]
}

/** Merges the text of all areas in a language, falling back to English. */
export function wordsIn(
  language: Language,
  labs: readonly Lab[],
  tracedAreas: readonly TracedArea[],
): AreaWords {
  const areas = [...labs, ...tracedAreas].map(({ words }) => words)
  const localized = areas.flatMap((words) => [words.en, words[language] ?? words.en])
  return {
    experiments: Object.assign({}, ...localized.map(({ experiments }) => experiments)),
    glossary: Object.assign({}, ...localized.map(({ glossary }) => glossary)),
    chapters: Object.fromEntries(
      labs.flatMap(({ name, words }) =>
        Object.entries({ ...words.en.chapters, ...words[language]?.chapters }).map(
          ([id, title]) => [`${name}.${id}`, title],
        ),
      ),
    ),
    translations: Object.assign(
      {},
      language === 'zh' && { ...commonTranslationsZh, ...tracedZh },
      ...areas.map((words) => words[language]?.translations),
    ),
    phrases: areas.flatMap((words) => words[language]?.phrases ?? []),
  }
}
