/** The lessons, questions and challenges, as the search takes them. */
import { join } from 'node:path'
import type { ChallengeCard } from '@lockstep/grader/internal'
import { cards as challenges } from '@lockstep/grader/internal/cards'
import { labs, tracedAreas } from '../../src/areas.ts'
import { type Chapter, chapters, coreLessons } from '../../src/course/course.ts'
import { openQuestions } from '../../src/course/open-questions.ts'
import { isOpen, type Question } from '../../src/course/question.ts'
import { questions } from '../../src/course/questions.ts'
import { addressOfLesson, targetOfLesson } from '../../src/page/header/lesson-target.ts'
import type { Lines, Target } from '../../src/search/target.ts'
import { termOf } from '../../src/search/term.ts'
import { experimentCards } from '../../src/session/cards.ts'
import type { ExperimentCard, Language } from '../../src/session/protocol.ts'
import { course } from '../../src/texts/course.ts'
import { courseZh } from '../../src/texts/zh-course.ts'
import { DecidingCode } from '../explanations/deciding-code.ts'
import { lessonCodeOf } from '../explanations/lesson-code.ts'

/** A core lesson comes before an optional one on the same topic. A quiz question is narrow. */
const shares = { core: 1, optional: 0.9, open: 0.95, quiz: 0.7, challenge: 0.9 } as const
const texts = { en: course, zh: courseZh }
const challengeWord = { en: 'Challenge', zh: '挑战' }
const files = new DecidingCode(join(import.meta.dirname, '..', '..', '..', '..'))
const cards = experimentCards(labs, tracedAreas)

export function targetsOfCourse(): readonly Target[] {
  return [
    ...cards.flatMap(builtTargetsOf),
    ...chapters.flatMap((chapter) =>
      [...openQuestions[chapter.id], ...questions[chapter.id]].map((one) =>
        ofQuestion(chapter, one),
      ),
    ),
    ...challenges.map(ofChallenge),
  ]
}

/** None for a lesson outside of the chapters, as in a new area. The page adds those itself. */
export function builtTargetsOf(card: ExperimentCard): readonly Target[] {
  const group = card.kind === 'traced' ? `${card.area}.${card.group}` : card.area
  const chapter =
    chapters.find(({ lessons }) => lessons.includes(card.id)) ??
    chapters.find(({ groups }) => groups.includes(group))
  if (chapter === undefined) return []
  const { words } =
    [...labs, ...tracedAreas].find(({ experiments }) =>
      experiments.some(({ id }) => id === card.id),
    ) ?? {}
  const [en, zh = en] = [words?.en, words?.zh].map((area) => area?.experiments[card.id])
  if (en === undefined || zh === undefined) throw new RangeError(`${card.id} has no words`)
  const places = inBoth((language) => texts[language].chapters[chapter.id])
  const target = targetOfLesson(card, { en, zh }, places)
  const parts = [...target.parts, { text: javaNamesOf(card.id) }]
  const share = coreLessons.includes(card.id) ? shares.core : shares.optional
  return [{ ...target, parts, share }]
}

/** The names of classes and methods in a lesson's Java, such as `getFencedLock`. */
function javaNamesOf(lesson: string): string {
  const { java, variants = {} } = lessonCodeOf(files, lesson, 'en')
  const lines = [...(java ? [java] : []), ...Object.values(variants)].flatMap((one) => one.lines)
  return [...new Set(lines.flatMap(({ text }) => text.match(/\b\w*[a-z][A-Z]\w*/g) ?? []))].join(
    ' ',
  )
}

/** An open question opens its model answer, and a quiz question the step that answers it. */
function ofQuestion({ id: chapter }: Chapter, question: Question): Target {
  const { lesson } = question
  const answers = inBoth((language) => {
    const said = question[language]
    return 'answer' in said ? said.answer.join('\n') : `${said.choices[0]}\n${said.why}`
  })
  const names = [question.en.ask, question.zh.ask, ...((isOpen(question) && question.also) || [])]
  const parts = [
    ...names.map((text) => ({ text, isName: true })),
    { text: `${answers.en}\n${answers.zh}` },
  ]
  const linesAt = (
    placeOf: (chapter: string, language: Language) => string,
  ): Record<Language, Lines> =>
    inBoth((language) => [
      question[language].ask.replaceAll('`', ''),
      answers[language].replaceAll('`', ''),
      placeOf(texts[language].chapters[chapter], language),
    ])
  if (isOpen(question)) {
    const lines = linesAt((title, language) => texts[language].openOf(title))
    const address = `../?tab=quiz&chapter=${chapter}.${question.id}`
    return { key: `?${question.id}`, address, lesson, share: shares.open, parts, lines }
  }
  const card = cards.find(({ id }) => id === lesson)
  if (card === undefined) throw new RangeError(`${question.id} names no lesson`)
  const address = addressOfLesson(
    card,
    card.steps.findIndex(({ id }) => id === question.step),
  )
  return {
    key: lesson,
    address,
    lesson,
    share: shares.quiz,
    parts,
    lines: linesAt((title) => title),
  }
}

function ofChallenge({ id, words: { en, zh = en } }: ChallengeCard): Target {
  return {
    key: `challenge ${id}`,
    address: `../?challenge=${id}`,
    share: shares.challenge,
    parts: [
      ...[
        `${id} ${en.title}`,
        en.title,
        zh.title,
        id,
        `${termOf(en.title)} ${challengeWord.en}`,
        `${termOf(zh.title)} ${challengeWord.zh}`,
      ].map((text) => ({ text, isName: true })),
      ...[en, zh].map(({ summary, task, hints, explanation }) => ({
        text: [summary, ...task, ...hints, explanation].join('\n'),
      })),
    ],
    lines: inBoth((language) => {
      const { title, summary } = { en, zh }[language]
      return [title, summary.replaceAll('`', ''), challengeWord[language]]
    }),
  }
}

function inBoth<Value>(of: (language: Language) => Value): Record<Language, Value> {
  return { en: of('en'), zh: of('zh') }
}
