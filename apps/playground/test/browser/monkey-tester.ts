import { Draws } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { drawn } from './browser.ts'

interface Control {
  readonly name: string
  readonly isText: boolean
  readonly x: number
  readonly y: number
}

const pressable = ['button', 'summary', 'input', 'select', '[role=slider]', '[role=separator]']
  .map((control) => `${control}:not(:disabled)`)
  .join()
const typed = 'input:not([type=range], [type=checkbox])'
const keys =
  'Space ArrowLeft ArrowRight Shift+ArrowLeft Shift+ArrowRight - + [ ] , . j k g Home End x p c f / ? Control+z Control+y Control+k Escape Enter Tab ArrowDown ArrowUp Shift+F10'.split(
    ' ',
  )
const lines = ['put x 1', 'get x', 'next 1 snowflake n9', 'abc', '7', '-1', 'nodes.n1.term > 1', '']

/** A seeded monkey tester that presses controls, keys and points on the stage. It skips links to other pages. */
export class MonkeyTester {
  /** What was pressed, in order. */
  readonly done: string[] = []
  readonly #page: Page
  readonly #draws: Draws

  constructor(page: Page, seed: number) {
    this.#page = page
    this.#draws = new Draws(seed)
  }

  /** Presses once, and lets the page draw what follows. */
  async press(): Promise<void> {
    const kind = this.#draws.next('kind')
    if (kind < 0.15) await this.#pressKey()
    else if (kind < 0.3) await this.#askStage()
    else await this.#pressControl()
    await drawn(this.#page)
  }

  async #pressKey(): Promise<void> {
    const key = this.#one(keys)
    this.done.push(`key ${key}`)
    await this.#page.keyboard.press(key)
  }

  async #askStage(): Promise<void> {
    const box = await this.#page.locator('main').boundingBox()
    if (box === null) return
    const x = Math.round(box.x + box.width * this.#draws.next('x'))
    const y = Math.round(box.y + box.height * this.#draws.next('y'))
    this.done.push(`right click at ${x}, ${y}`)
    await this.#page.mouse.click(x, y, { button: 'right' })
  }

  async #pressControl(): Promise<void> {
    const controls = await this.#controls()
    if (controls.length === 0) return
    const { name, isText, x, y } = this.#one(controls)
    this.done.push(name)
    await this.#page.mouse.click(x, y)
    if (!isText) return
    const line = this.#one(lines)
    this.done.push(`type '${line}'`)
    await this.#page.keyboard.type(line)
    await this.#page.keyboard.press('Enter')
  }

  /** The visible controls that nothing covers. */
  #controls(): Promise<readonly Control[]> {
    return this.#page.locator(pressable).evaluateAll(
      (elements, typing) =>
        elements.flatMap((element) => {
          const { left, top, width, height } = element.getBoundingClientRect()
          const [x, y] = [left + width / 2, top + height / 2]
          const isInSight = element.contains(element.ownerDocument.elementFromPoint(x, y))
          if (width === 0 || !isInSight) return []
          const label = element.getAttribute('aria-label') ?? element.textContent ?? ''
          const name = `${element.localName} '${label.trim().slice(0, 60)}'`
          return [{ name, isText: element.matches(typing), x, y }]
        }),
      typed,
    )
  }

  #one<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#draws.next('one') * items.length)] as Item
  }
}
