import { connectClient } from '@lockstep/host'
import { expect, test, vi } from 'vitest'
import { BreakablePort } from '../src/index.ts'

test('passes on where a node is, so that its client reaches a leader that joined later', async () => {
  await using inner = connectClient({ cluster: 'test', nodes: {} })
  const locate = vi.spyOn(inner, 'locate').mockImplementation(() => {})
  new BreakablePort(inner).locate('n4', 'n4:7001')
  expect(locate).toHaveBeenCalledWith('n4', 'n4:7001')
})
