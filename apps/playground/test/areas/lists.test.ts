import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { lazyLabs } from '../../src/node/lazy-labs.ts'
import { command, foldersWith, gatewayNames, lists, sourceUrl } from './lists.ts'

test.for(Object.entries(lists))('%s lists the registered areas', ([path, contents]) => {
  expect(readFileSync(new URL(path, sourceUrl), 'utf8'), `Run: ${command}`).toBe(contents)
})

test.for(labs)('$name has a loader of its own', async (lab) => {
  expect(await lazyLabs.get(lab.name)?.(), `Run: ${command}`).toBe(lab)
})

test('every area with exams has cards, and every gateway belongs to a lab', () => {
  expect(foldersWith('exams.ts')).toEqual(foldersWith('cards.ts'))
  expect(labs.map(({ name }) => name)).toEqual(expect.arrayContaining(gatewayNames))
})
