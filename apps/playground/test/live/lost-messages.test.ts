import type { TraceEvent } from '@lockstep/process'
import { expect, test } from 'vitest'
import { LostMessages } from '../../src/live/lost-messages.ts'

test('a message is lost if its receiver crashes or is down, and nobody reports its end in time', () => {
  const lost = new LostMessages()
  const send = (name: string, peer = 'n2') => ({ kind: 'send', node: 'n1', peer, name }) as const
  const rows: Partial<TraceEvent>[] = [
    send('arrived'),
    send('on the wire'),
    send('to another node', 'n3'),
    { kind: 'deliver', node: 'n2', cause: 0 },
    { kind: 'crash', node: 'n2' },
    send('into a dead socket'),
    send('dropped by its sender'),
    { kind: 'drop', node: 'n1', cause: 6 },
    { kind: 'start', node: 'n2' },
    send('after the restart'),
  ]
  for (const [row, event] of rows.entries()) lost.observe({ row, at: row, ...event } as TraceEvent)
  expect(lost.take(1_000)).toEqual([])
  expect(lost.take(3_000_000).map(({ name }) => name)).toEqual([
    'on the wire',
    'into a dead socket',
  ])
  expect(lost.take(9_000_000)).toEqual([])
})
