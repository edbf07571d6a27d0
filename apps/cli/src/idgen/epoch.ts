import { integerBetween } from '../terminal/arguments.ts'

/** Parses an epoch: milliseconds of Unix time, up to the year 2286. */
export const epoch: (text: string) => number = integerBetween(0, 9_999_999_999_999)
