import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Lab } from '@lockstep/sim'
import * as v from 'valibot'
import { readJsonFile, writeJsonFile } from './json-file.ts'
import { OptionError } from './option-error.ts'

const schema = v.strictObject({ v: v.literal(1), settings: v.record(v.string(), v.unknown()) })

/**
 * Records the settings on which a lab's data depends, when a directory is first used.
 *
 * @throws {OptionError} if the directory was written under other values.
 */
export async function pinStoredSettings(
  directory: string,
  lab: Lab,
  config: object,
): Promise<void> {
  const names = lab.live?.storedSettings ?? []
  if (names.length === 0) return
  const path = join(directory, 'settings.json')
  const wanted = Object.entries(config).filter(([name]) => names.includes(name))
  const stored = await readJsonFile(path, schema, 'Correct it, or choose another directory.')
  if (stored === undefined) {
    await mkdir(directory, { recursive: true })
    return await writeJsonFile(path, { v: 1, settings: Object.fromEntries(wanted) })
  }
  const changed = wanted.filter(([name, value]) => (stored.settings[name] ?? value) !== value)
  if (changed.length === 0) return
  const old = changed.map(([name]) => `${name}=${String(stored.settings[name])}`).join(', ')
  const text = `The data in ${directory} was written with ${old}. Set that again, or choose another directory.`
  throw new OptionError('settings', text)
}
