import { afterAll, beforeAll, describe, test } from 'vitest'
import { labs } from '../../../src/areas.ts'
import { findChromium, Playground } from '../browser.ts'
import { play } from '../play.ts'

const others = labs.map(({ name }) => name).filter((name) => name !== 'raft')

describe.skipIf(!findChromium())(
  'the sentence and the picture tell the truth about each action',
  () => {
    let playground: Playground

    beforeAll(async () => {
      playground = await Playground.start()
    })

    afterAll(() => playground.end())

    test.for(others)('in the simulated lab %s', (lab) => play(playground, lab, 'simulated'))

    test.for(others)('in the live lab %s', (lab) => play(playground, lab, 'live'))
  },
)
