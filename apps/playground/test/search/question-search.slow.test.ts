import { expect, test } from 'vitest'
import { labs, tracedAreas } from '../../src/areas.ts'
import { type Found, isWeak, withQuestions } from '../../src/course/question-search.ts'
import { isOpen } from '../../src/course/question.ts'
import { allQuestions } from '../../src/course/questions.ts'
import { LessonSearch } from '../../src/search/lesson-search.ts'
import { interviews } from './interviews.ts'
import {
  comparedOnly,
  coreFirst,
  ofSystem,
  otherNames,
  sentences,
  springClasses,
} from './sentences.ts'

const areas = [...labs, ...tracedAreas]
const search = new LessonSearch(areas)

function found(query: string): readonly Found[] {
  return withQuestions(query, search.find(query), ({ lesson }) => ({ experiment: lesson, step: 0 }))
}

/** What Enter opens: a lesson's id, or `?` and the id of an open question. */
function opened(query: string): string {
  const [first] = found(query)
  if (first === undefined) return 'nothing'
  return 'question' in first ? `?${first.question.id}` : first.experiment
}

function missed(rows: readonly (readonly string[])[]): readonly string[] {
  return rows.flatMap(([wanted = '', ...queries]) =>
    queries
      .filter((query) => !wanted.split(' ').includes(opened(query)))
      .map((query) => `${query}: ${opened(query)}, not ${wanted}`),
  )
}

test.for([
  ['sentence', sentences],
  ['question that names a system', ofSystem],
  ['topic of a core and an optional lesson', coreFirst],
  ['question on one side of a comparison', comparedOnly],
  ['other name of a pattern', otherNames],
  ['class of Spring’s diagrams', springClasses],
] as const)('each %s opens what answers it', ([, rows]) => {
  expect(missed(rows)).toEqual([])
})

test.for(['en', 'zh'] as const)(
  'each question of the review in %s opens itself or its lesson',
  (language) => {
    const rows = allQuestions.map((one) => [
      isOpen(one) ? `?${one.id} ${one.lesson}` : one.lesson,
      one[language].ask,
    ])
    expect(missed(rows)).toEqual([])
  },
)

test('most interview questions open their answer, and each other one is said to be weak', () => {
  const wrong = interviews.filter((row) => missed([row]).length > 0)
  expect(wrong.length).toBeLessThanOrEqual(5)
  expect(wrong.filter(([, query]) => !isWeak(found(query)))).toEqual([])
})

test.for([
  ['HashMap 的扩容机制', true],
  ['Redis 缓存穿透怎么解决', true],
  ['Kafka 如何保证顺序消费', true],
  ['zxid', false],
  ['Spring 如何解决循环依赖？', false],
] as const)('whether the hits for %s are weak: %s', ([query, expected]) => {
  expect(isWeak(found(query))).toBe(expected)
})

test('a topic opens a lesson, and not a question about it', () => {
  const topics = areas.flatMap(({ words }) =>
    Object.values(words.zh.experiments).flatMap((lesson) => lesson.topics ?? []),
  )
  expect(topics.filter(({ name }) => opened(name).startsWith('?'))).toEqual([])
})

test('a common mistake opens its lesson at the step that refutes it', () => {
  const lesson = { title: 'Locks', summary: '', steps: {} }
  const mistakes = [{ belief: 'A quorum is a cluster', truth: 'No.', step: 'b' }]
  const experiments = [{ id: 'one', steps: [{ id: 'a' }, { id: 'b' }, { id: 'c' }] }]
  const own = new LessonSearch([
    { experiments, words: { en: { experiments: { one: { ...lesson, mistakes } } } } },
  ])
  expect(own.find('Is a quorum a cluster?')).toMatchObject([{ experiment: 'one', step: 1 }])
})
