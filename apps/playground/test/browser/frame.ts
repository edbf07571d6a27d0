/** The limits of the Lab's frame on a laptop. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'

export const laptop = { width: 1366, height: 768 }

/** Beside the steps on the cards, which are part of the picture. */
const controlsMax = 32

const measure = `(() => {
  const all = (selector) => Array.from(document.querySelectorAll(selector))
  const isInSight = (element) => {
    const { width, height, top, bottom } = element.getBoundingClientRect()
    return element.checkVisibility() && width > 2 && height > 2 && bottom > 0 && top < innerHeight
  }
  const stage = document.querySelector('[data-testid=lab-picture]').getBoundingClientRect()
  const isWhole = (button) => {
    const { x, y, right, bottom } = button.getBoundingClientRect()
    const isInside = x >= stage.x && y >= stage.y && right <= stage.right && bottom <= stage.bottom
    return isInside && button.contains(document.elementFromPoint((x + right) / 2, (y + bottom) / 2))
  }
  const participants = all('[data-testid=lab-picture] [data-participant]')
  return {
    controls: all('a[href], button, input, select, textarea, summary')
      .filter((one) => isInSight(one) && !one.closest('.server-steps')).length,
    share: (stage.width * stage.height) / (innerWidth * innerHeight),
    hidden: participants.filter((one) => !isWhole(one)).map((one) => one.dataset.participant),
    places: participants.map((one) => JSON.stringify(one.getBoundingClientRect())),
  }
})()`

interface Frame {
  readonly controls: number
  /** The stage's share of the window. */
  readonly share: number
  readonly hidden: readonly string[]
  readonly places: readonly string[]
}

/** Expects few controls, a large stage and whole participants. Returns the places of those. */
export async function expectFrame(page: Page): Promise<readonly string[]> {
  // The picture's code is a download of its own, which may arrive after the sentence is there.
  await page.locator('[data-testid=lab-picture] [data-participant]').first().waitFor()
  const { controls, share, hidden, places } = await page.evaluate<Frame>(measure)
  expect(controls).toBeLessThanOrEqual(controlsMax)
  expect(share).toBeGreaterThanOrEqual(0.5)
  expect(hidden).toEqual([])
  return places
}
