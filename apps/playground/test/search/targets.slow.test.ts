import { expect, test } from 'vitest'
import { labs, tracedAreas } from '../../src/areas.ts'
import { experimentCards } from '../../src/session/cards.ts'
import { builtTargetsOf } from '../../tools/search/targets.ts'

const cards = experimentCards(labs, tracedAreas)

test('the built index has each lesson of the course', () => {
  expect(cards.flatMap(builtTargetsOf).map(({ key }) => key)).toEqual(cards.map(({ id }) => id))
})

test('the built index leaves the lesson of a new area to the page', () => {
  expect(builtTargetsOf({ ...cards[0], id: 'tickets', area: 'tickets' })).toEqual([])
})
