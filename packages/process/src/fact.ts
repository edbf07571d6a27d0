/**
 * A translatable message, as a code with fields: `{ say: 'sold-twice', seat: 1 }`. Each language has a whole
 * sentence for the code, so nothing needs to parse English.
 */
export interface Fact {
  /** The code of the sentence. */
  readonly say: string
  readonly [field: string]: FactValue | readonly FactValue[]
}

/** The value of a fact's field. Strings and numbers are shown verbatim. */
export type FactValue = string | number | Fact

/** A fact that carries its English, for code that has no table of sentences. */
export interface WordedFact extends Fact {
  readonly text: string
}

/** Creates a fact whose `text` is `english` with each `{field}` filled in. Lists are joined by commas. */
export function worded(
  say: string,
  english: string,
  fields: Readonly<Record<string, Fact[string]>> = {},
): WordedFact {
  const text = english.replaceAll(/\{(\w+)\}/g, (hole, field: string) =>
    textOf(fields[field] ?? hole),
  )
  return { ...fields, say, text }
}

function textOf(value: Fact[string]): string {
  if (typeof value !== 'object') return String(value)
  return 'say' in value ? textOf(value['text'] ?? `{${value.say}}`) : value.map(textOf).join(', ')
}

/** Attaches a fact to an error, so that the playground can show the message in any language. */
export function withFact<Thrown extends Error>(error: Thrown, fact: Fact | undefined): Thrown {
  return Object.defineProperty(error, 'fact', { value: fact, configurable: true })
}

/** Returns the fact that `withFact` attached to an error. */
export function factOf(error: unknown): Fact | undefined {
  const fact = error instanceof Error && 'fact' in error ? error.fact : undefined
  return typeof fact === 'object' && fact !== null && 'say' in fact ? (fact as Fact) : undefined
}
