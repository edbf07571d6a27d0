import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { SavedRun } from '@lockstep/grader'
import { messageOf } from '@lockstep/process/async'
import { removeFile } from '@lockstep/process/internal/node'
import { printDiagnostic } from './output.ts'

/**
 * Saves a failing run as `run.json` in a directory, and removes the previous one. Resolves with the file if
 * there is one. The verdict matters more than its replay, so a write failure is only a warning.
 */
export async function saveRunFile(
  directory: string,
  run: SavedRun | undefined,
): Promise<string | undefined> {
  const file = join(directory, 'run.json')
  try {
    await removeFile(file)
    if (run === undefined) return undefined
    const text = (await import('@lockstep/grader')).savedRunText(run)
    if (text === undefined) throw new RangeError('it is larger than the page accepts')
    await mkdir(directory, { recursive: true })
    await writeFile(file, text)
    return file
  } catch (error) {
    printDiagnostic(`lockstep: The run is not saved as ${file}: ${messageOf(error)}`)
    return undefined
  }
}
