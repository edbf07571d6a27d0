import { afterAll, beforeAll, describe, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { findChromium, Playground } from './browser.ts'
import { play } from './play.ts'

describe.skipIf(!findChromium())(
  'the sentence and the picture tell the truth about each action',
  () => {
    let playground: Playground

    beforeAll(async () => {
      playground = await Playground.start()
    })

    afterAll(() => playground.end())

    test.for(labs.map(({ name }) => name))('in the simulated lab %s', (lab) =>
      play(playground, lab, 'simulated'),
    )

    // `long/play.test.ts` has the other labs.
    test.for(['raft', 'shop'])('in the live lab %s', (lab) => play(playground, lab, 'live'))
  },
)
