import type { CodeLine } from '@lockstep/patterns/lab'
import { coloursOf } from '../recorder/colours.ts'
import { type Kind, tokensOf } from './tokens.ts'

/** Text blocks and block comments, which a listing does not have, and what could hide their delimiters. */
const literal = /"""[^]*?"""|\/\*[^]*?\*\/|\/\/.*|"(?:\\.|[^"\n])*"/g

/** The lines of a Java file, with the colours of a listing. */
export function javaLines(source: string): readonly CodeLine[] {
  const kinds = Array.from<Kind>({ length: source.length })
  const code = source.replace(literal, (text: string, at: number) => {
    kinds.fill(text.startsWith('/') ? 'comment' : 'string', at, at + text.length)
    return ' '.repeat(text.length)
  })
  for (const [from, to, kind] of coloursOf(code)) kinds.fill(kind, from, to)
  let at = 0
  return source
    .trimEnd()
    .split('\n')
    .map((text, index) => {
      const own = kinds.slice(at, at + text.length)
      at += text.length + 1
      const isComment = own[text.search(/\S/)] === 'comment'
      return { number: index + 1, text, isComment, tokens: tokensOf(own) }
    })
}
