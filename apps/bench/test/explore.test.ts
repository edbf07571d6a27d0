import { labNamed } from '@lockstep/playground/areas'
import { expect, test } from 'vitest'
import { benchExplore } from '../src/explore.ts'

test('the time of a swarm that was ended is a lower bound', async () => {
  const rows = await benchExplore(labNamed('raft'), ['heal-as-follower'], { swarmSecondsMax: 0 })
  expect(rows).toMatchObject([{ rounds: 4, swarmRuns: 1, swarmTook: 'at least' }])
})
