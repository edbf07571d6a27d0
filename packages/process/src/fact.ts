/**
 * Something that happened or holds, as a code with fields: `{ say: 'sold-twice', seat: 1 }`. Each language has a
 * whole sentence for the code, so no program needs to read English.
 */
export interface Fact {
  /** The code of the sentence. */
  readonly say: string
  readonly [field: string]: FactValue | readonly FactValue[]
}

/** What a field of a fact holds. Text and numbers are shown as they are. */
export type FactValue = string | number | Fact
