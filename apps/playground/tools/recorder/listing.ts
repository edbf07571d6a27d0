/** Reads the files of a lesson with Java. `docs/project/listings.md` describes their format. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Bilingual } from '../../src/traced/recording.ts'
import { lessonFile } from '../../src/traced/stored-recordings.ts'

const pom = join(import.meta.dirname, '../../../../java/lessons/pom.xml')
/** The Maven module with the Java listings and the debugger. */
export const lessonsModule: string = dirname(pom)

const settingKeys = [
  'opens',
  'switch',
  'before',
  'after',
  'watch',
  'skip',
  'collapse',
  'merge',
  'bare',
  'caption',
  'numbered',
  'fields',
  'objects',
  'keep',
  'hide',
  'classes',
  'states',
  'thread',
  'mentions',
] as const
const optionKeys = ['shows', 'twin', 'note', 'wrong', 'line', 'says', 'answers', 'other'] as const

/** The lines `key: value` of a block, in order. */
type Entries<Key> = readonly (readonly [key: Key, value: string])[]
export type Settings = Entries<(typeof settingKeys)[number]>

/** A step of the guide, with a part of the text of its frame. */
export interface StepAnchor {
  readonly id: string
  readonly anchor: string
  readonly options: Entries<(typeof optionKeys)[number]>
}

/** One program in both languages. Its comments are still bilingual. */
export interface Program {
  readonly java: readonly string[]
  readonly steps: readonly StepAnchor[]
  readonly settings: Settings
  readonly ts: readonly string[]
  /** What the TypeScript prints, if the Java prints something else. */
  readonly tsOutput: readonly string[] | undefined
}

export interface Lesson {
  readonly id: string
  readonly program: Program
  /** The program without the pattern or the defence. */
  readonly before: Program | undefined
}

export function lessonOf(id: string): Lesson {
  return parseLesson(id, readFileSync(lessonFile(id, 'md'), 'utf8'))
}

/** The text of the listing in a package below `lessons`, such as `pattern_state`. */
export function readListing(name: string): string {
  return readFileSync(join(lessonsModule, 'src/main/java/lessons', name, 'Main.java'), 'utf8')
}

export function parseLesson(
  id: string,
  text: string,
  readJava: typeof readListing = readListing,
): Lesson {
  const found = text.replaceAll('\r\n', '\n').matchAll(/^```([\w -]+)\n(.*?)\n```$/gms)
  const blocks = new Map(Array.from(found, ([, kind = '', body = '']) => [kind, body.split('\n')]))
  const unknown = [...blocks.keys()].find(
    (kind) => !/^(lesson after|(lesson|steps|ts|ts-output)( before)?)$/.test(kind),
  )
  if (unknown !== undefined) throw new SyntaxError(`${id}.md has an unknown block '${unknown}'`)
  const required = (kind: string): readonly string[] => {
    const block = blocks.get(kind)
    if (block === undefined) throw new SyntaxError(`${id}.md has no block called '${kind}'`)
    return block
  }
  const programOf = (suffix: string): Program => ({
    java: readJava(`${id}${suffix}`.replaceAll(/[- ]/g, '_')).trimEnd().split(/\r?\n/),
    steps: anchorsOf(required(`steps${suffix}`)),
    settings: entriesOf(
      [...required('lesson'), ...(blocks.get(`lesson${suffix || ' after'}`) ?? [])],
      settingKeys,
    ),
    ts: required(`ts${suffix}`),
    tsOutput: blocks.get(`ts-output${suffix}`),
  })
  const hasBefore = [...blocks.keys()].some((kind) => kind.endsWith(' before'))
  return { id, program: programOf(''), before: hasBefore ? programOf(' before') : undefined }
}

function anchorsOf(lines: readonly string[]): readonly StepAnchor[] {
  return lines
    .join('\n')
    .split(/\n(?=\S)/)
    .map((step) => {
      const [head = '', ...options] = step.split('\n')
      const [id, anchor] = entryOf(head)
      return { id, anchor, options: entriesOf(options, optionKeys) }
    })
}

function entriesOf<Key extends string>(
  lines: readonly string[],
  keys: readonly Key[],
): Entries<Key> {
  return lines
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const [name, value] = entryOf(line)
      const key = keys.find((known) => known === name)
      if (key === undefined) throw new SyntaxError(`'${name}' is not one of ${keys.join(', ')}`)
      return [key, value]
    })
}

function entryOf(line: string): readonly [key: string, value: string] {
  const [, key, value = ''] = /^\s*([\w-]+):(.*)$/.exec(line) ?? []
  if (key === undefined) throw new SyntaxError(`'${line}' is not of the form 'key: value'`)
  return [key, value.trim()]
}

/** The value of each line with a key. */
export function valuesOf<Key>(entries: Entries<Key>, key: NoInfer<Key>): readonly string[] {
  return entries.flatMap(([name, value]) => (name === key ? [value] : []))
}

/** The comma-separated names in all lines with a key. */
export function namesOf(settings: Settings, key: Settings[number][0]): readonly string[] {
  return valuesOf(settings, key).flatMap((value) => value.split(/,\s*/))
}

/** Splits `English | Chinese`. */
export function bilingual(text: string): Bilingual {
  const [en, zh] = text.split(' | ')
  if (en === undefined || zh === undefined)
    throw new SyntaxError(`'${text}' is not of the form 'English | Chinese'`)
  return { en, zh }
}

/** A line as the page shows it, with the steps that its note `//: step; step` names. */
export function shownLine(
  line: string,
  language: keyof Bilingual,
): { readonly text: string; readonly marks: readonly string[] } {
  const [shown = '', marks] = line.split(' //: ')
  const [, code, comment] = /^(.*\/\/ )(.+ \| .+)$/.exec(shown) ?? []
  return {
    text: comment === undefined ? shown : `${code}${bilingual(comment)[language]}`,
    marks: marks?.split('; ') ?? [],
  }
}

/** A line of code without its comment and its indentation. */
export function codeOf(line: string): string {
  return line.replace(/(^|\s)\/\/ .*/, '').trim()
}

/** Changes with everything that a recording depends on, and not with a comment or the TypeScript. */
export function sourceHash({ before, program }: Lesson): string {
  const isRecorded = ([key]: readonly [string, string]): boolean =>
    !/^(mentions|line|says|answers|other)$/.test(key)
  const recorded = [before, program].map(
    (one) =>
      one && [
        one.java.map(codeOf),
        one.steps.map((step) => ({ ...step, options: step.options.filter(isRecorded) })),
        one.settings.filter(isRecorded),
      ],
  )
  return createHash('sha256').update(JSON.stringify(recorded)).digest('hex').slice(0, 16)
}

/** The number of the only line whose code contains a substring. */
export function lineWith(java: readonly string[], text: string): number {
  const [line, ...more] = java.flatMap((one, i) =>
    codeOf(one).includes(text) && !/^(import|package) /.test(one) ? [i + 1] : [],
  )
  if (line === undefined || more.length > 0)
    throw new RangeError(`'${text}' must be in exactly one line`)
  return line
}
