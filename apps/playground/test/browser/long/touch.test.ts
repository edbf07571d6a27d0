import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { drawn, findChromium, Playground } from '../browser.ts'
import { participant } from '../stage.ts'
import { serveStatic } from '../static-host.ts'

async function middleOf(one: Locator): Promise<{ readonly x: number; readonly y: number }> {
  await one.scrollIntoViewIfNeeded()
  const { x = 0, y = 0, width = 0, height = 0 } = (await one.boundingBox()) ?? {}
  return { x: x + width / 2, y: y + height / 2 }
}

/** The elements that scroll along an axis. A listing may, and so may a challenge as a whole. */
function scrollersOf(page: Page, axis: 'Width' | 'Height'): Promise<readonly string[]> {
  const pages = axis === 'Width' ? 'html, .challenge, ' : ''
  return page.locator(`${pages}:is(.lesson, .replay) :not(.listing)`).evaluateAll(
    (all, along) =>
      all
        .filter((one) => {
          const style = one.ownerDocument.defaultView?.getComputedStyle(one)
          const mayScroll = one.matches('html, .challenge') || style?.overflowY === 'auto'
          return mayScroll && one[`scroll${along}`] > one[`client${along}`] + 1
        })
        .map((one) => `${one.tagName} ${one.className}`),
    axis,
  )
}

describe.skipIf(!findChromium())('on a touch screen of 390 px', () => {
  let site: Playground

  beforeAll(async () => {
    site = await Playground.on(await serveStatic())
  })

  afterAll(() => site.end())

  async function open(query: string): Promise<Page> {
    const page = await site.newPhone()
    await page.goto(`${site.url}?${query}`)
    return page
  }

  test('a tap offers the actions of a node, and a tap elsewhere closes them', async () => {
    const page = await open('experiment=raft-election&step=1')
    await participant(page, 'n2').tap()
    await page.getByRole('menu').waitFor()
    await page.getByTestId('place').tap()
    await page.getByRole('menu').waitFor({ state: 'detached' })
    await participant(page, 'n2').tap()
    await page.getByRole('menuitem', { name: 'Kill n2', exact: true }).tap()
    await participant(page, 'n2', 'down').waitFor()
    await page.close()
  })

  test('in the Lab a finger kills a node and draws a line, and nothing has to scroll', async () => {
    const page = await open('view=lab&lab=raft')
    await page.getByTestId('sentence').getByText('is the leader').waitFor()
    await participant(page, 'n1').tap()
    await page.getByRole('menuitem', { name: 'Kill n1' }).tap()
    const sentence = page.getByTestId('sentence').getByText('n1 is down')
    await sentence.waitFor()
    for (const part of [sentence, ...['n1', 'n2', 'n3'].map((id) => participant(page, id))]) {
      const { y = -1, height = 0 } = (await part.boundingBox()) ?? {}
      expect(Math.min(y, 720 - y - height)).toBeGreaterThanOrEqual(0)
    }
    const input = await page.context().newCDPSession(page)
    const [top, below] = [
      await middleOf(participant(page, 'n1')),
      await middleOf(participant(page, 'n2')),
    ]
    const y = (top.y + below.y) / 2
    for (const [type, x] of [
      ['touchStart', 80],
      ['touchMove', 180],
      ['touchMove', 280],
    ] as const)
      await input.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y }] })
    await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await page.getByTestId('heal').waitFor()
    expect(await page.locator('[data-cut-off]').getAttribute('data-cut-off')).toBe('n1')
    await page.close()
  })

  test('the second tap of a double tap chooses nothing, and a later tap there does', async () => {
    const page = await open('experiment=raft-election&step=leads')
    await page.locator('[data-node=n3][data-role=leader]').tap()
    const { x, y } = await middleOf(page.getByRole('menuitem', { name: 'More…' }))
    const inspect = page.getByRole('menuitem', { name: 'Inspect n3' })
    await page.clock.setFixedTime(1_000)
    await page.touchscreen.tap(x, y)
    await inspect.waitFor()
    await page.touchscreen.tap(x, y)
    await drawn(page)
    expect(await inspect.count()).toBe(1)
    await page.clock.setFixedTime(2_000)
    await page.touchscreen.tap(x, y)
    await inspect.waitFor({ state: 'detached' })
    await page.close()
  })

  test.for([
    { width: 390, height: 664 },
    { width: 750, height: 340 },
  ])('the picture and the inspector have room in $width × $height', async (viewport) => {
    const page = await open('experiment=raft-election&view=lab')
    await page.setViewportSize(viewport)
    await page.getByTestId('analyse').tap()
    await page.getByTestId('space-time').tap()
    await page.getByTestId('verdict').tap()
    for (const part of ['.lab-stage', '.inspector'])
      expect((await page.locator(part).boundingBox())?.height).toBeGreaterThanOrEqual(300)
    await page.close()
  })

  test("the hits of the first page's search are on the screen", async () => {
    const page = await open('lang=zh')
    await page.getByRole('combobox').fill('锁')
    const hit = await page.getByRole('option').first().boundingBox()
    expect(hit?.y).toBeLessThan(200)
    expect([hit?.x, 390 - (hit?.x ?? 0) - (hit?.width ?? 0)].filter((gap = -1) => gap < 0)).toEqual(
      [],
    )
    await page.close()
  })

  test.each([
    ['tx-two-phase-commit&step=3', '[data-drawing=system] .party'],
    ['raft-log-replication&step=append', '.replica'],
    ['lock-pause-fenced&step=3', '.lanes'],
    ['raft-figure-7&step=2', '.logs'],
    ['framework-get-bean&step=4', '.call-tree'],
  ])(
    'the lesson %s shows its step above its picture, and nothing scrolls sideways',
    async (query, picture) => {
      const page = await open(`experiment=${query}`)
      await page.locator(picture).first().waitFor()
      await expect.poll(() => scrollersOf(page, 'Width'), { timeout: 30_000 }).toEqual([])
      const [text, stage] = await Promise.all(
        ['.story-text', '.lesson-stage'].map((part) => page.locator(part).boundingBox()),
      )
      expect(text?.y).toBeLessThan(stage?.y ?? 0)
      expect(stage?.y).toBeLessThan(500)
      await page.close()
    },
  )

  test("a challenge's timeline shows all its lanes", async () => {
    const page = await open('challenge=tx-at-undo')
    await page.getByTestId('try').tap()
    await page.getByTestId('tab-lanes').tap()
    await page.locator('.lanes').waitFor()
    for (const axis of ['Width', 'Height'] as const)
      await expect.poll(() => scrollersOf(page, axis), { timeout: 30_000 }).toEqual([])
    await page.close()
  })
})
