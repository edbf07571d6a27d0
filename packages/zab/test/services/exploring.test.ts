import { explore } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { zabLab } from '../../src/lab/lab.ts'

const timeoutMs = 300_000
const isLong = process.env['LOCKSTEP_LONG'] === '1'

const finds = async (flaw: string, by: string): Promise<void> => {
  const { verdict } = await explore(zabLab, { flaws: [flaw], timeoutMs })
  expect(verdict).toMatchObject({ is: 'violated', by })
}

test.each([
  ['lost-disk-counts', 'primary integrity'],
  ['diff-for-empty', 'equal states'],
  ['enter-during-snapshot', 'equal states'],
])('a search finds the flaw %s, which violates %s', finds, 2 * timeoutMs)

test.runIf(isLong).each([
  ['leader-without-history', 'primary integrity'],
  ['snapshot-goes-back', 'integrity'],
  ['snapshot-in-memory', 'no process throws'],
])('a long search finds the flaw %s, which violates %s', finds, 2 * timeoutMs)

const spaces = new Set([{}, ...Object.values(zabLab.exploring?.flaws ?? {})])

test.runIf(isLong).each([...spaces])(
  'without a flaw, every run holds within %j',
  async (space) => {
    const search = await explore(zabLab, { ...space, timeoutMs })
    // The verdict can be `unknown`: with a lost disk, only the flaw reaches a second epoch.
    expect(search).toMatchObject({ end: 'exhausted', counterexample: undefined })
  },
  2 * timeoutMs,
)
