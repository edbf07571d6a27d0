import { expect } from 'vitest'

/** Matches an error by its code and further fields, for `toThrow`. */
export function coded(code: string, fields: object = {}): Error {
  return expect.objectContaining({ code, ...fields }) as Error
}
