import { TickFormatter, base62Notation, decimalNotation } from './tick-formatter.ts'
import type { SnowflakeForms } from './forms.ts'
import type { Ticks } from './ticks.ts'
import type { IdWords } from './id-words.ts'

/** For each form, a function that creates a writer. The writer returns the last claimed id. */
export type Writers = {
  readonly [Name in keyof SnowflakeForms]: () => () => SnowflakeForms[Name]
}

export function writersOf(ticks: Ticks, words: IdWords): Writers {
  return {
    bigint: () => () => words.id(),
    decimal: () => textWriter(ticks, new TickFormatter(decimalNotation())),
    base62: () => textWriter(ticks, new TickFormatter(base62Notation())),
    bytes: () => () => words.bytes(),
  }
}

function textWriter(ticks: Ticks, text: TickFormatter): () => string {
  let tickCount = 0
  return () => {
    if (tickCount !== ticks.tickCount) {
      tickCount = ticks.tickCount
      text.begin(ticks.firstId)
    }
    return text.text(ticks.sequence)
  }
}
