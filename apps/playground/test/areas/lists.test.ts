import { readFileSync } from 'node:fs'
import { cards } from '@lockstep/grader/internal/cards'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { lazyLabs } from '../../src/node/lazy-labs.ts'
import { aliasOf, command, gatewayNames, lists, sourceUrl } from './lists.ts'

test.for(Object.entries(lists))('%s lists the registered areas', ([path, contents]) => {
  expect(readFileSync(new URL(path, sourceUrl), 'utf8'), `Run: ${command}`).toBe(contents)
})

test.for(labs)('$name has a loader of its own', async (lab) => {
  expect(await lazyLabs.get(lab.name)?.(), `Run: ${command}`).toBe(lab)
})

test('a folder may have a name that is no identifier', () => {
  expect(['2pc', 'multi-paxos'].map(aliasOf)).toEqual(['_2pcArea', 'multi_paxosArea'])
})

test('no two challenges share an id', () => {
  const ids = cards.map(({ id }) => id)
  expect(ids).toEqual([...new Set(ids)])
})

test('the challenges link to lessons that exist', () => {
  const ids = labs.flatMap(({ experiments }) => experiments.map(({ id }) => id))
  expect(ids).toEqual(expect.arrayContaining(cards.flatMap(({ lessons = [] }) => lessons)))
})

test('every gateway belongs to a lab', () => {
  expect(labs.map(({ name }) => name)).toEqual(expect.arrayContaining(gatewayNames))
})
