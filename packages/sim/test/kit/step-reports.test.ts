import type { TraceEvent, TraceKind } from '@lockstep/process'
import { expect, test } from 'vitest'
import { commonTelling } from '../../src/kit/step-reports.ts'

function event(kind: TraceKind, node?: string, peer?: string, more?: Partial<TraceEvent>) {
  return { row: 0, at: 0, step: 0, cause: -1, name: '', value: 0, kind, node, peer, ...more }
}

/** Links as 'n1>n2 n2>n1'. */
function links(kind: 'cut' | 'mend', text: string): readonly TraceEvent[] {
  return text.split(' ').map((link) => event(kind, ...link.split('>')))
}

test.each<[string, readonly TraceEvent[]]>([
  ['n1, n2 and n3 start.', ['n1', 'n2', 'n3'].map((id) => event('start', id, '', { value: 1 }))],
  ['n1 restarts.', [event('start', 'n1', undefined, { value: 2 })]],
  [
    'n2 receives Ping from n1. n2 sends Pong to n1 and n3.',
    [
      event('deliver', 'n2', 'n1', { name: 'Ping' }),
      event('send', 'n2', 'n1', { name: 'Pong' }),
      event('send', 'n2', 'n3', { name: 'Pong' }),
    ],
  ],
  [
    'A message from n1 to n2 is lost, because the receiver is down.',
    [event('drop', 'n1', 'n2', { value: 2 })],
  ],
  ['The disk of n1 becomes slow.', [event('stall', 'n1', undefined, { value: 5 })]],
  ['The disk of n1 is fast again.', [event('stall', 'n1')]],
  ['n1 loses its disk.', [event('disk', 'n1', undefined, { name: 'empty' }), event('crash', 'n1')]],
])('a step is told as: %s', (text, events) => {
  expect(commonTelling(events)).toBe(text)
})

test.each([
  ['n1>n2 n1>n3 n2>n1 n3>n1', 'A partition separates n1 from n2 and n3.'],
  ['n1>n2', 'Links are cut: n1 → n2.'],
  ['n1>n2 n2>n1 n1>n3', 'Links are cut: n1 → n2, n2 → n1 and n1 → n3.'],
  ['n1>n2 n1>n3 n1>n4 n1>n5 n1>n6 n2>n1 n3>n1 n4>n1 n5>n1 n6>n1', 'The network isolates n1.'],
])('the cuts %s are told as: %s', (cut, text) => {
  expect(commonTelling(links('cut', cut))).toBe(text)
})

test('a healed partition names both sides', () => {
  const mended = links('mend', 'n1>n3 n3>n1 n2>n3 n3>n2')
  expect(commonTelling(mended)).toBe('The network reconnects n3 with n1 and n2.')
})
