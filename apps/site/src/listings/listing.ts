/** Reads the Java and TypeScript listings of a traced lesson. `docs/lessons.md` describes their format. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export const listingsFolder: string = join(import.meta.dirname, 'lessons')

/** A line of code or output, without the note that ties it to the run. */
export interface MarkedLine {
  readonly text: string
  /** For code, the calls that it makes. For output, the step from which it is shown. */
  readonly marks: readonly string[]
}

/** A whole program, and what it prints. */
export interface Listing {
  readonly name: 'Main.java' | 'main.ts'
  readonly code: readonly MarkedLine[]
  readonly output: readonly MarkedLine[]
}

/** The two listings of a lesson, with their comments in one language. */
export function listingsOf(id: string, language: 'en' | 'zh'): readonly [Listing, Listing] {
  const text = readFileSync(join(listingsFolder, `${id}.md`), 'utf8').replaceAll('\r\n', '\n')
  const blocks = new Map(
    Array.from(text.matchAll(/^```([\w-]+)\n(.*?)\n```$/gms), ([, kind, body]) => [kind, body]),
  )
  const linesOf = (kind: string): readonly MarkedLine[] => {
    const block = blocks.get(kind)
    if (block === undefined) throw new SyntaxError(`${id}.md has no block called ${kind}`)
    return block.split('\n').map((line) => {
      const [shown = '', marks] = line.split(' //: ')
      const [, code, en, zh] = /^(.*\/\/ )(.+?) \| (.+)$/.exec(shown) ?? []
      return {
        text: code === undefined ? shown : `${code}${language === 'zh' ? zh : en}`,
        marks: marks?.split('; ') ?? [],
      }
    })
  }
  return [
    { name: 'Main.java', code: linesOf('java'), output: linesOf('output') },
    {
      name: 'main.ts',
      code: linesOf('ts'),
      output: linesOf(blocks.has('ts-output') ? 'ts-output' : 'output'),
    },
  ]
}
