import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { fixturePath, putFiles, readFixture } from './fixture.ts'
import { asJson, type Version } from './format.ts'
import { formats } from './formats.ts'

const today: Version = {
  root: join(import.meta.dirname, '../..'),
  load: (specifier) => import(specifier),
}

const fixtures = join(import.meta.dirname, 'fixtures')
const namesOf = (release: string): string[] =>
  readdirSync(join(fixtures, release)).map((file) => file.replace('.json.br', ''))

describe.each(readdirSync(fixtures))('what the release %s stored', (release) => {
  test.each(namesOf(release))('opens whole: %s', async (name) => {
    const format = formats.find((one) => one.name === name)
    const { files, found } = await readFixture(fixturePath(release, name))
    const foundToday = await inDirectory(async (directory) => {
      await putFiles(files, directory)
      return format?.read(today, directory)
    })
    // Objects may have gained fields.
    expect({ found: asJson(foundToday ?? null) }).toMatchObject({ found })
  })
})

test('every format has a fixture', () => {
  const recorded = readdirSync(fixtures).flatMap(namesOf)
  expect(formats.map(({ name }) => name).filter((name) => !recorded.includes(name))).toEqual([])
})

test.each([
  { release: '9648343', removed: 0, written: 2 },
  { release: 'b4165398', removed: 10_100, written: 1 },
])('the large operations of $release test the limits', async ({ release, removed, written }) => {
  const { found } = await readFixture(fixturePath(release, 'raft-large'))
  expect(found).toMatchObject({ removed: { count: removed }, written: { count: written } })
})
