import { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import { messageOf } from '@lockstep/process/async'
import { InvalidArgumentError } from 'commander'

/** A parser for an integer option or argument within bounds. */
export function integerBetween(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text)
    if (!/^\d+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Give an integer from ${min} to ${max}.`)
    }
    return value
  }
}

/** Seeds are unsigned 32-bit integers. */
export const seed: (text: string) => number = integerBetween(0, 2 ** 32 - 1)

export const port: (text: string) => number = integerBetween(0, 65_535)

/** An unset variable gives an empty address, which Node would take for all interfaces. */
export function address(text: string): string {
  if (text.trim() !== '') return text
  throw new InvalidArgumentError('Give an address, such as 127.0.0.1, or 0.0.0.0 for all.')
}

/** Parses a condition over a run. */
export function condition(text: string): Expression {
  try {
    return new Expression(text)
  } catch (error) {
    throw new InvalidArgumentError(messageOf(error))
  }
}

/** Collects the values of an option that may be given more than once. */
export function repeated(text: string, before: readonly string[] | undefined): readonly string[] {
  return [...(before ?? []), text]
}
