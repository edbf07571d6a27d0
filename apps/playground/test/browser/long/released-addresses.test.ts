import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'

/** Written by 0.3.0: Raft with seed 7, in which n2 is down from 800 to 1,200 ms. */
const fiveNodes =
  '0b81eb8b.HY1LDoMwDETvMmsvAipqlTv0BIhFCkYgUkLzoUURd6_DbsbyvJexQ1cEa17Q8GaMIATmAfpOWN3AAbohfJ1foDNC7-ctQretokYpyojHxjLdUlkufEj-SdqNTeVe4ew6Qpzf7FJ8Cq1WSp2E0SQbpbYZg5PH3pswybA4pa61ZCOmh1gwOg99k52gJjb24hQ_PmnmCyvt_AM'
const threeNodes =
  'adb1b166.HY1LDoMwDETvMmsvAm3VKnfoCRCLFIxApITmQ4si7l6H3YzleS9jg64I1ryg4c0QQQjMPfSdsLieA_SF8HV-hs4InZ_WCN00im5KUUbcV5bpmspy5l3yT9JmbCr3CkfbEuL0ZpfiU2i1UuogDCbZKLXJ6J08dt6EUYbFKXWpJRsxPcSCwXnoq-wENbKxJ6f48UkTn1hpxx8'
const variation = JSON.stringify({
  setting: 'nodes',
  values: [3, 5],
  firstSeed: 1,
  seeds: 1,
  metric: 'total.p50Ms',
})
const watches = encodeURIComponent(JSON.stringify([['nodes.n1.term', false]]))

const election = '.run-name:has-text("Leader election: the first term")'
const n2IsDown = ['[data-node=n2][data-status=down]', '[data-node=n5]']
const tool = (name: string) => `[data-testid=tool-${name}][aria-pressed=true]`
const system = (lab: string) => `.system-choice option[value=${lab}]:checked`

/** An address of each view, its moment, and what shows that the run is the same. */
const addresses: readonly (readonly [string, string, string | RegExp, readonly string[]])[] = [
  ['the workbench alone', 'view=workbench', /\d/, [election]],
  [
    'a lesson in the workbench',
    `experiment=raft-election&view=workbench&at=154.2&watches=${watches}`,
    '154.2 ms',
    [election, '[data-role=candidate]', '.watched:has-text("nodes.n1.term")'],
  ],
  ['a scenario in the workbench', `view=workbench&at=1000#${fiveNodes}`, '1,000 ms', n2IsDown],
  ['a scenario without a view', `at=1000#${fiveNodes}`, '1,000 ms', n2IsDown],
  [
    'a pattern in the workbench',
    'experiment=pattern-strategy&view=workbench',
    /\d/,
    ['[data-testid=code]:has-text("Cart")'],
  ],
  ['the first new experiment', 'view=experiment', /\d/, [system('raft')]],
  ["a lab's new experiment", 'view=experiment&lab=lock', /\d/, [system('lock')]],
  [
    'a lesson as an experiment',
    'lab=raft&experiment=raft-election&view=experiment&at=500',
    '500 ms',
    [election],
  ],
  [
    'a compared experiment',
    `lab=raft&view=experiment&at=1000#${fiveNodes}&versus=${threeNodes}`,
    '1,000 ms',
    [...n2IsDown, '[data-testid=differences]:has-text("Nodes: 3"):has-text("Nodes: 5")'],
  ],
  [
    'a varied experiment',
    `lab=raft&view=experiment#${fiveNodes}&vary=${encodeURIComponent(variation)}`,
    /\d/,
    [tool('vary'), '[data-testid=variation][data-state=complete]'],
  ],
  [
    "a lesson's comparison",
    'experiment=raft-figure-8&view=compare&at=900',
    '900 ms',
    ['.column:first-child [data-verdict=violated]', '.column + .column [data-verdict=holds]'],
  ],
]

async function expectRun(page: Page, moment: string | RegExp, signs: readonly string[]) {
  await page
    .locator('[data-testid=verdict-line]:not([data-verdict=none])')
    .waitFor({ state: 'attached' })
  for (const sign of signs) await page.locator(sign).first().waitFor({ state: 'attached' })
  expect(await page.getByTestId('clock').innerText()).toMatch(moment)
}

describe.skipIf(!findChromium())('the address that 0.3.0 had for', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start(false)
  })

  afterAll(() => playground.end())

  test.for(addresses)('%s opens the same run in the Lab', async ([, query, moment, signs]) => {
    const { page, errors } = await playground.open(`?${query}`)
    await expectRun(page, moment, signs)
    // The address that takes its place opens the same again.
    await page.waitForURL(/view=lab/)
    await page.reload()
    await expectRun(page, moment, signs)
    expect(errors).toEqual([])
    await page.close()
  })
})
