import { expect, test } from 'vitest'
import { provenEnd, soundXidRules } from '../../src/local/xid-rules.ts'

const origin = { incarnation: 'first', timeline: '1' }

test.each([
  { after: 'no failure', now: origin, proves: [true, true] },
  { after: 'a crash', now: { incarnation: 'second', timeline: '1' }, proves: [true, false] },
  { after: 'a failover', now: { incarnation: 'other', timeline: '2' }, proves: [false, false] },
])('after $after, [prepared, unprepared] branches own their xids: $proves', ({ now, proves }) => {
  const phases = ['prepared', 'unprepared'] as const
  expect(phases.map((phase) => soundXidRules.isOwn(origin, now, phase))).toEqual(proves)
})

test('a server that tells nothing of itself proves nothing', () => {
  const silent = { incarnation: '', timeline: '' }
  expect(soundXidRules.isOwn(silent, silent, 'prepared')).toBe(false)
})

test('only a commit needs the proof', () => {
  const ends = (['committed', 'rolled-back', 'open'] as const).map((end) => provenEnd(end, false))
  expect(ends).toEqual(['unknown', 'rolled-back', 'open'])
})
