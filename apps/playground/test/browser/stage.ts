/** What a user does on the Lab's stage, in English. */
import type { Locator, Page } from 'playwright-core'

type Verb = 'Kill' | 'Restart' | 'Pause' | 'Resume' | 'Isolate' | 'Rejoin'

const statusBefore: Partial<Record<Verb, string>> = {
  Restart: 'down',
  Pause: 'up',
  Resume: 'paused',
}

/** A participant's button in the first picture that draws it. */
export function participant(page: Page, id: string, status?: string): Locator {
  const state = status === undefined ? '' : `[data-status="${status}"]`
  return page.locator(`[data-participant="${id}"]${state}`).first()
}

/** Clicks a participant, and chooses an action. It waits until the picture shows a state in which that is offered. */
export async function act(page: Page, id: string, verb: Verb): Promise<void> {
  if (verb === 'Rejoin') await page.locator('[data-cut-off]').first().waitFor()
  if (verb === 'Kill')
    await page.locator(`[data-participant="${id}"]:not([data-status=down])`).first().waitFor()
  await participant(page, id, statusBefore[verb]).click()
  await page.getByRole('menuitem', { name: new RegExp(`^${verb} `) }).click()
}

/** Chooses an item behind a participant's 'More…', and further ones in the menus that it opens. */
export async function more(
  page: Page,
  id: string,
  ...items: readonly (string | RegExp)[]
): Promise<void> {
  await participant(page, id).click()
  for (const name of ['More…', ...items]) await page.getByRole('menuitem', { name }).click()
}

export interface Point {
  readonly x: number
  readonly y: number
}

/** Drags `lineBeside` a participant, and returns those on its side. */
export async function drawLine(page: Page, id: string): Promise<readonly string[]> {
  const { from, to, side } = await lineBeside(page, id)
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 4 })
  await page.mouse.up()
  return side
}

/** A line between a participant and the one that is farthest from it, with those on its side. */
export async function lineBeside(
  page: Page,
  id: string,
): Promise<{ readonly from: Point; readonly to: Point; readonly side: readonly string[] }> {
  await participant(page, id).waitFor()
  const centres = await page
    .getByTestId('lab-picture')
    .first()
    .locator('[data-participant]')
    .evaluateAll((buttons) =>
      buttons.map((button) => {
        const { x, y, width, height } = button.getBoundingClientRect()
        return {
          id: button.getAttribute('data-participant') ?? '',
          x: x + width / 2,
          y: y + height / 2,
        }
      }),
    )
  const own = centres.find((centre) => centre.id === id)
  if (own === undefined) throw new Error(`${id} is not on the stage`)
  const distanceOf = ({ x, y }: typeof own): number => Math.hypot(x - own.x, y - own.y)
  const [far = own] = centres.toSorted((a, b) => distanceOf(b) - distanceOf(a))
  const [dx, dy] = [far.x - own.x, far.y - own.y]
  // A little short of the middle, where a participant of a symmetric picture may stand.
  const [x, y] = [own.x + 0.45 * dx, own.y + 0.45 * dy]
  const side = centres.filter((one) => (one.x - x) * dx + (one.y - y) * dy < 0)
  return { from: { x, y }, to: { x: x - dy / 4, y: y + dx / 4 }, side: side.map((one) => one.id) }
}

/** Presses Heal at a partition's line. */
export function heal(page: Page): Promise<void> {
  return page.getByTestId('heal').first().click()
}
