import { isAvailable } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { readRecording } from '../../../src/traced/stored-recordings.ts'
import { experiments } from '../../../tools/explanations/experiments.ts'
import { artifactsOf } from '../../../tools/recorder/commands.ts'
import { type Lesson, lessonOf } from '../../../tools/recorder/listing.ts'
import { record } from '../../../tools/recorder/recording.ts'
import { hasJava } from '../java.ts'

const lessons = experiments.map(({ id }) => lessonOf(id))
const usesMybatis = ({ program }: Lesson) => artifactsOf(program.java).includes('mybatis')
const hasMybatis = isAvailable(
  'mybatis',
  'LOCKSTEP_MYBATIS' in process.env,
  'Set LOCKSTEP_MYBATIS to the class path of MyBatis 3.5.19.',
)

async function expectStoredRecordings(chosen: readonly Lesson[]): Promise<void> {
  expect(chosen).not.toEqual([])
  const recordings = await record(chosen)
  for (const [i, { id }] of chosen.entries())
    expect.soft(recordings[i], id).toEqual(await readRecording(id))
}

describe.runIf(hasJava)('a JVM gives the stored recording of every listing', () => {
  test('on the JDK and Spring', () =>
    expectStoredRecordings(lessons.filter((one) => !usesMybatis(one))))

  test.runIf(hasMybatis)('on MyBatis', () => expectStoredRecordings(lessons.filter(usesMybatis)))
})
