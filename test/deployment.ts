import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'

/** The text of a file, by its path from the root. */
export function textOf(path: string): string {
  return readFileSync(join(import.meta.dirname, '..', path), 'utf8')
}

/** The documents of a text in YAML. Throws the first error of syntax. */
export function documentsIn(text: string): readonly unknown[] {
  return parseAllDocuments(text, { merge: true }).map((document): unknown => {
    if (document.errors[0] !== undefined) throw document.errors[0]
    return document.toJS()
  })
}

/** The line of a workflow that starts its campaign. */
export function campaignLineOf(workflow: string): string {
  return /- run: (.* campaign start .*)/.exec(textOf(workflow))?.[1] ?? ''
}
