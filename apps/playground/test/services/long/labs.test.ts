import { join } from 'node:path'
import { liveCases } from '@lockstep/cluster/testing'
import { describe, expect, test } from 'vitest'
import { labNamed, labs } from '../../../src/areas.ts'
import { nodeProgram } from '../../../src/node/program.ts'

const living = labs.filter(({ live }) => live !== undefined)
const simple = living.filter((lab) => lab.groups === undefined)
const composed = living.filter((lab) => lab.groups !== undefined)

// Each of its many processes loads several labs, so three such clusters would not start in time.
describe.each(composed)('the lab $name', (lab) => {
  test.each(liveCases(lab, nodeProgram(lab.name)))('$name', ({ run }) => run(), 240_000)
})

// A live cluster mostly waits, so those of all other labs run at the same time.
describe.concurrent.each(simple)('the lab $name', (lab) => {
  test.each(liveCases(lab, nodeProgram(lab.name)))('$name', ({ run }) => run(), 240_000)
})

test.concurrent('nodes that never give up a silent link fail the case', async () => {
  const file = join(import.meta.dirname, '../heedless-node.ts')
  const [, , silence] = liveCases(labNamed('raft'), { ...nodeProgram('raft'), file })
  await expect(silence?.run()).rejects.toThrow('no operation succeeded after')
}, 240_000)

test('a judge that is violated fails the case', async () => {
  const [lab] = labs as [(typeof labs)[number]]
  const strict = {
    ...lab,
    scenario: { ...lab.scenario, nodes: 1 },
    judges: [
      { name: 'strict', judge: () => ({ is: 'violated', by: 'strict', text: 'never' }) as const },
    ],
  }
  const [, kills] = liveCases(strict, nodeProgram(lab.name))
  await expect(kills?.run()).rejects.toThrow('strict: never')
}, 240_000)
