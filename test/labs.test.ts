import { expect, test } from 'vitest'
import { read, roomsIn } from './sources.ts'

const labs = roomsIn('packages').filter(({ folder }) => read(`${folder}/src/lab/lab.ts`).length > 0)
const filesOf = (folder: string) =>
  read(`${folder}/src/lab/**/*.ts`).map(({ path }) => path.slice(`${folder}/src/lab/`.length))

test.for(labs)('the lab of $name has the common layout', ({ folder, dependencies }) => {
  const files = filesOf(folder)
  const simulated = [
    'experiments.ts',
    'flaws.ts',
    'judges.ts',
    'portraits.ts',
    'reports.ts',
    'views.ts',
    'words.ts',
    'work.ts',
  ]
  expect(files).toEqual(
    expect.arrayContaining(dependencies.includes('sim') ? simulated : ['lab.ts']),
  )
  for (const prefix of ['experiments/', 'words/en/', 'words/zh/']) {
    expect(
      files.some((file) => file.startsWith(prefix)),
      prefix,
    ).toBe(true)
  }
})

test('every area has a lab in that place', () => {
  expect(labs.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['framework', 'idgen', 'lock', 'patterns', 'raft', 'tx', 'zab']),
  )
})
