import { parseJson } from '@lockstep/race/internal/json'
import { printDiagnostic } from './output.ts'

/**
 * Parses JSON that a person wrote, with the grammar of a race file. Plain JSON means what it means to `JSON.parse`,
 * so a name that appears twice causes only a warning, which begins with `place`.
 *
 * @throws {SyntaxError} that names the line and the column.
 */
export function parseJsonText(text: string, place: string): unknown {
  return parseJson(text, {
    roundsIntegers: true,
    onDuplicate: ({ message }) =>
      printDiagnostic(`lockstep: ${place}, ${message} Its last value counts.`),
  })
}
