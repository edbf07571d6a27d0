import { existsSync } from 'node:fs'
import { isAvailable } from '@lockstep/servers'
import { expect } from 'vitest'
import { readRecording } from '../../src/traced/stored-recordings.ts'
import { jars } from '../../tools/recorder/debian-spring.ts'
import type { Lesson } from '../../tools/recorder/listing.ts'
import { record } from '../../tools/recorder/recording.ts'

export const hasJava = isAvailable(
  'spring',
  ['/usr/bin/javac', ...jars].every((path) => existsSync(path)),
  'CONTRIBUTING.md names the Debian packages of the listings.',
)

export async function expectStoredRecordings(lessons: readonly Lesson[]): Promise<void> {
  expect(lessons).not.toEqual([])
  const recordings = await record(lessons)
  for (const [i, { id }] of lessons.entries())
    expect.soft(recordings[i], id).toEqual(await readRecording(id))
}
