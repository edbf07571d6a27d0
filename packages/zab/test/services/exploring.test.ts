import { explore } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { zabLab } from '../../src/lab/lab.ts'

const timeoutMs = 300_000
const isLong = process.env['LOCKSTEP_LONG'] === '1'

const quick = [
  ['lost-disk-counts', 'primary integrity'],
  ['diff-for-empty', 'equal states'],
  ['enter-during-snapshot', 'equal states'],
]
const slow = [
  ['leader-without-history', 'primary integrity'],
  ['snapshot-goes-back', 'integrity'],
  ['snapshot-in-memory', 'no process throws'],
]

test.each(isLong ? [...quick, ...slow] : quick)(
  'a search finds the flaw %s, which violates %s',
  async (flaw, by) => {
    const { verdict } = await explore(zabLab, { flaws: [flaw], timeoutMs })
    expect(verdict).toMatchObject({ is: 'violated', by })
  },
  2 * timeoutMs,
)

const spaces = new Set([{}, ...(isLong ? Object.values(zabLab.exploring?.flaws ?? {}) : [])])

test.each([...spaces])(
  'without a flaw, every run holds within %j',
  async (space) => {
    const search = await explore(zabLab, { ...space, timeoutMs })
    // The verdict can be `unknown`: with a lost disk, only the flaw reaches a second epoch.
    expect(search).toMatchObject({ end: 'exhausted', counterexample: undefined })
  },
  2 * timeoutMs,
)
