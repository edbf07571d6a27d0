/** The type that a rule or a reply must have. */
export interface ResultType<Result> {
  /** The type as TypeScript writes it. */
  readonly name: string
  is(value: unknown): value is Result
}

/** Common result types. */
export const resultTypes = {
  boolean: { name: 'boolean', is: (value) => typeof value === 'boolean' } as ResultType<boolean>,
  number: { name: 'number', is: (value) => Number.isFinite(value) } as ResultType<number>,
  string: { name: 'string', is: (value) => typeof value === 'string' } as ResultType<string>,
  strings: {
    name: 'string[]',
    is: (value) =>
      Array.isArray(value) && Array.from(value).every((one) => typeof one === 'string'),
  } as ResultType<readonly string[]>,
  /** An integer from 0 to `most`. */
  upTo: (most: number): ResultType<number> => ({
    name: `0 | 1 | … | ${most}`,
    is: (value): value is number =>
      typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= most,
  }),
  oneOf: <const Word extends string>(...words: readonly Word[]): ResultType<Word> => ({
    name: words.map((word) => `'${word}'`).join(' | '),
    is: (value): value is Word => words.includes(value as Word),
  }),
} as const
