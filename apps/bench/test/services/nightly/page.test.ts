import { labNamed } from '@lockstep/playground/areas'
import { findChromium } from '@lockstep/playground/browser'
import { expect, test } from 'vitest'
import { benchPage } from '../../../src/page/page.ts'

test.skipIf(!findChromium())('the bench of the page measures every figure', async () => {
  const rows = await benchPage(labNamed('raft'), { measureMs: 3_000 })
  expect(rows.filter(({ value }) => !(value > 0))).toEqual([])
  const inFlight = rows.find(({ figure }) => figure === 'messages in flight')
  expect(inFlight?.value).toBeGreaterThan(2_000)
})
