import type { Fault } from '@lockstep/process'
import { expect, test } from 'vitest'
import { faultSpansOf } from '../../src/live/fault-spans.ts'

const link = { from: 'n1', to: 'n2' }

test.for<[string, Fault[], string]>([
  [
    'a restart ends a crash',
    [
      { do: 'crash', node: 'n1' },
      { do: 'restart', node: 'n1' },
    ],
    '0-1',
  ],
  [
    'but not that of another',
    [
      { do: 'crash', node: 'n1' },
      { do: 'restart', node: 'n2' },
    ],
    '0-null 1-1',
  ],
  [
    'a wipe is a fault too',
    [
      { do: 'stop', node: 'n1' },
      { do: 'restart', node: 'n1', wipe: true },
    ],
    '0-1 1-1',
  ],
  [
    'a heal ends all',
    [{ do: 'isolate', node: 'n1' }, { do: 'cut', ...link }, { do: 'heal' }],
    '0-2 1-2',
  ],
  [
    'a link is mended',
    [
      { do: 'cut', ...link },
      { do: 'slow', ...link, by: 5 },
      { do: 'mend', ...link },
    ],
    '0-2 1-null',
  ],
  [
    'a delay of 0 ends one',
    [
      { do: 'slow', ...link, by: 5 },
      { do: 'slow', ...link, by: 0 },
    ],
    '0-1',
  ],
])('%s', ([, faults, expected]) => {
  const spans = faultSpansOf(faults.map((fault, index) => ({ at: 1000 * index, fault })))
  expect(spans.map(({ fromMs, toMs }) => `${fromMs}-${toMs}`).join(' ')).toBe(expected)
})
