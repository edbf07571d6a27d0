import { Session } from 'node:inspector'
import { explore } from '@lockstep/sim'
import { expect, test, vi } from 'vitest'
import { raftLab } from '../../../lab/lab.ts'

// The inspector reads a node's closures, and takes most of a search's time if each state has some.
test('a deeper search asks the inspector no more often', async () => {
  using post = vi.spyOn(Session.prototype, 'post')
  const search = async (depthMax: number) => {
    post.mockClear()
    const { states } = await explore(raftLab, { searches: ['pre-votes'], depthMax })
    return { states, reads: post.mock.calls.length }
  }
  const shallow = await search(1)
  const deep = await search(3)
  expect(deep.states).toBeGreaterThan(3 * shallow.states)
  expect(shallow.reads).toBeGreaterThan(0)
  expect(deep.reads).toBeLessThanOrEqual(shallow.reads)
})
