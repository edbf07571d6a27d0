/** Holds the values and the names in a guide's texts against the recording. `docs/project/listings.md` has the rules. */
import type { LessonWords, TracedStep } from '@lockstep/patterns/lab'
import { namesIn } from '../../src/traced/names.ts'
import type { JavaRecording, RecordedProgram, Slot } from '../../src/traced/recording.ts'
import { codeOf, type Lesson, namesOf, valuesOf } from './listing.ts'

const version = /(Java|JDK|Spring|Boot|MyBatis|Servlet|Framework) \d[\d.x]*/g
const value = /"[^"]*"|\b(?:true|false|null)\b|(?<![\w.#])\d+(?:\.\d+)?(?!\w)/g

/** A lesson's guide in one language. */
export interface Guide {
  readonly steps: readonly TracedStep[]
  readonly words: LessonWords[string]
}

/** A step of the guide in the run. */
interface Place {
  readonly id: string
  readonly program: RecordedProgram
  readonly frame: number
  /** What the run shows at this step, a line for each slot, frame and printed line. The newest comes first. */
  readonly shown: readonly string[]
  /** The frames since the step before. */
  readonly recent: readonly string[]
  /** The calls that have not returned. */
  readonly running: readonly string[]
}

function placesOf(recording: JavaRecording): readonly Place[] {
  const earlier = recording.before
    ? timelineOf(recording.before, recording.before.frames.length - 1)
    : []
  return [recording.before ?? [], recording].flat().flatMap((program) =>
    program.steps.map(({ id, frame }) => {
      const { frames, steps, diagram } = program
      const from = (steps.findLast((step) => step.frame < frame)?.frame ?? -1) + 1
      const call = frames[frame]?.call ?? -1
      const running = diagram.activations.flatMap((one) =>
        one.from <= call && call <= one.to ? (diagram.steps[one.from] ?? []) : [],
      )
      return {
        id,
        program,
        frame,
        shown: [
          ...slotsAt(program, frame),
          ...timelineOf(program, frame),
          ...(program === recording ? earlier : []),
        ],
        recent: frames.slice(from, frame + 1).map(({ text }) => text.replace('⇢', '→')),
        running: running.map((one) => ('text' in one ? one.text : '')),
      }
    }),
  )
}

/** Where the guide and the run disagree, a sentence for each. */
export function unfoundedClaims(
  lesson: Lesson,
  recording: JavaRecording,
  guide: Guide,
): readonly string[] {
  const places = placesOf(recording)
  const java = [...(lesson.before?.java ?? []), ...lesson.program.java].map(codeOf)
  const shown = places.flatMap((place) => place.shown)
  const { settings } = lesson.program
  const known = new Set(
    [...java, ...shown, ...namesOf(settings, 'mentions')].join('\n').match(/[\w$]+/g),
  )
  const watched = namesOf(settings, 'watch').map((name) => name.split('.')[1])
  const anchors = [...(lesson.before?.steps ?? []), ...lesson.program.steps]
  return places.flatMap((here, i) => {
    const { id, program, frame } = here
    const { text = '', answer = '' } = guide.words.steps[id] ?? {}
    const listed = (key: 'says' | 'answers' | 'other'): readonly string[] =>
      valuesOf(anchors[i]?.options ?? [], key).flatMap((one) => one.split(' · '))
    const said = listed('says').map((source) => valueOf(source, here))
    const answered = listed('answers').map((one) => {
      const [source = '', step = places[i + 1]?.id] = one.split(' @')
      return valueOf(source, places.find((place) => place.id === step) ?? here)
    })
    const key = valuesIn(guide.steps.find((step) => step.id === id)?.ask?.right ?? '')
    const lately = [...here.recent, ...here.running].join('\n')
    const nearby = [...said, ...valuesIn([lately, ...slotsAt(program, frame)].join('\n'))]
    const remarked =
      program.steps
        .find((step) => step.id === id)
        ?.remarks.flatMap(({ en, zh }) => valuesIn(`${en} ${zh}`)) ?? []
    const problems = [
      ...difference('says', valuesIn(text), said),
      ...difference(
        'answers',
        [...valuesIn(answer), ...key.filter((one) => one !== valuesIn(answer).at(-1))],
        answered,
      ),
      ...remarked
        .filter((one) => !nearby.includes(one))
        .map((one) => `remarks on ${one}, which it does not show`),
      ...namesIn(`${text} ${answer}`)
        .filter((name) => !known.has(name))
        .map((name) => `names ${name}, which the run lacks`),
      ...namesIn(text)
        .filter((name) => watched.includes(name) && !listed('other').includes(name))
        .filter((name) => !new RegExp(`\\b${name}\\b`).test(lately))
        .map((name) => `names ${name}, which has not run since the step before`),
    ]
    return [...new Set(problems)].map((problem) => `step '${id}' ${problem}`)
  })
}

/** The numbers, booleans, nulls and quoted strings in a line or a sentence, in order. */
function valuesIn(text: string): readonly string[] {
  return text.replaceAll(version, '').match(value) ?? []
}

/** The value that a source of `says` or `answers` gives at a step. */
function valueOf(source: string, { shown, recent }: Place): string {
  const counted = /^count (.*)/.exec(source)?.[1]
  if (counted !== undefined) return String(recent.filter((text) => text.includes(counted)).length)
  const [, part = source, nth = '1'] = /^(.*) #(\d+)$/.exec(source) ?? []
  const line = shown.filter((one) => one.includes(part))[Number(nth) - 1] ?? ''
  return valuesIn(line.slice(line.indexOf(part) + part.length))[0] ?? `nothing after '${source}'`
}

function difference(
  verb: string,
  named: readonly string[],
  recorded: readonly string[],
): readonly string[] {
  const [told, seen] = [named, recorded].map((values) => values.join(', ') || 'no value')
  return told === seen ? [] : [`${verb} ${told}, but its '${verb}:' gives ${seen}`]
}

function timelineOf({ frames, output }: RecordedProgram, to: number): readonly string[] {
  return frames
    .slice(0, to + 1)
    .flatMap(({ text, printed }, i) => [
      text,
      ...output.slice(frames[i - 1]?.printed ?? 0, printed).map((line) => `prints ${line}`),
    ])
    .toReversed()
}

function slotsAt(
  { frames, objects, variables }: RecordedProgram,
  frame: number,
): readonly string[] {
  const fields = (frames[frame]?.objects ?? []).flatMap(
    (i) =>
      objects[i]?.fields.map((slot) => ({ ...slot, name: `${objects[i]?.id}.${slot.name}` })) ?? [],
  )
  return [...(variables[frames[frame]?.variables ?? -1] ?? []), ...fields].flatMap(
    ({ name, text }) => (text === undefined ? [] : [`${name} = ${text}`]),
  )
}

/** The variables and the objects of a frame, one on a line. */
export function pictureText(
  { frames, objects, variables }: RecordedProgram,
  frame: number,
): string[] {
  const written = (slots: readonly Slot[] = []): string =>
    slots
      .map(({ name, text, to }) => (to === undefined ? `${name} = ${text}` : `${name} → ${to}`))
      .join(', ')
  return [
    written(variables[frames[frame]?.variables ?? -1]),
    ...(frames[frame]?.objects ?? []).map(
      (i) => `${objects[i]?.id} { ${written(objects[i]?.fields)} }`,
    ),
  ]
}
