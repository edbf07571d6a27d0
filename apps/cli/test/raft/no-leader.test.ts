import { expect, test } from 'vitest'
import { whyNoLeader } from '../../src/raft/no-leader.ts'

/** One letter for each voter: it leads, has a used disk, has an empty one, or is down. */
function why(nodes: string): string | undefined {
  const voters = Array.from(nodes, (_, at) => `n${at + 1}`)
  const seen = voters.flatMap((id, at) => {
    const role = nodes[at] === 'L' ? ('leader' as const) : ('follower' as const)
    const view = { role, term: 1, voters, last: nodes[at] === 'e' ? 0 : 9 }
    return nodes[at] === '-' ? [] : [[id, view] as const]
  })
  return whyNoLeader(new Map(seen))
}

test.each(['Lee', 'uue', 'ue-', 'uu-ee', '---'])('%s needs no recovery', (nodes) => {
  expect(why(nodes)).toBeUndefined()
})

test.each([
  ['ue', '(n2)'],
  ['uee', '(n2, n3)'],
  ['u-ee', '(n3, n4)'],
  ['ee-', 'bootstrap'],
])('%s is told of kv recover', (nodes, text) => {
  expect(why(nodes)).toContain(text)
  expect(why(nodes)).toContain('lockstep kv recover')
})
