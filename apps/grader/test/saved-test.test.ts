import { worded } from '@lockstep/process'
import {
  asyncProcess,
  calling,
  defineLab,
  drawnOperations,
  type NodeOperation,
  run,
} from '@lockstep/sim'
import { expect, test } from 'vitest'
import { readSavedRun, savedRunText } from '../src/saved/saved-run.ts'
import { savedTest } from '../src/saved/saved-test.ts'

const lab = defineLab<object, NodeOperation>({
  name: 'ping',
  ...drawnOperations(({ node }) => ({ type: 'Ping', node })),
  build: (context, nodes) => asyncProcess(context, nodes, (self) => self.on('Ping', () => 1)),
  client: calling(),
  judges: [],
})
const finished = await run(lab, lab.scenario, { keeping: { rows: 'all' } })

test.for([
  { ids: 2, keepsFact: true },
  { ids: 201, keepsFact: false },
])('a saved verdict on $ids ids opens, and keeps its fact: $keepsFact', ({ ids, keepsFact }) => {
  const fact = worded('ids.lost', 'Lost: {ids}', { ids: Array.from({ length: ids }, () => 1) })
  const verdict = { is: 'violated', by: 'set', text: fact.text, operations: [], fact } as const
  const file = savedRunText(savedTest({ lab, run: { ...finished, verdict } }))
  expect(readSavedRun(file ?? '')?.verdict).toEqual({
    ...verdict,
    fact: keepsFact ? fact : undefined,
  })
})
