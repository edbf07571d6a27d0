/** Records the README's animation on the real page. The page's clock moves frame by frame, so a slow machine drops no frame. */
import { execFile } from 'node:child_process'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Locator, Page } from 'playwright-core'
import { traceHash } from './lab.ts'
import { lineBeside, participant, type Point } from './stage.ts'

const framesPerSecond = 12.5
const frameMs = 1_000 / framesPerSecond
const hurriedFramesMax = 100
const viewport = { width: 1200, height: 680 }

/** A screenshot has no pointer, so the page draws one. */
const pointer = `{
  const dot = document.body.appendChild(document.createElement('div'))
  dot.style = 'position: fixed; z-index: 9999; left: -50px; width: 22px; height: 22px; margin: -11px; border: 2px solid #000; border-radius: 50%; background: #0003; pointer-events: none'
  addEventListener('pointermove', ({ x, y }) => Object.assign(dot.style, { left: x + 'px', top: y + 'px' }), true)
}`

class Recorder {
  readonly #page: Page
  readonly #folder: string
  #frames = 0
  #at: Point = { x: viewport.width / 2, y: viewport.height - 150 }

  constructor(page: Page, folder: string) {
    this.#page = page
    this.#folder = folder
  }

  async watch(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += frameMs) await this.#frame()
  }

  /** Runs faster until something shows. Clients take seconds to give up on a node. */
  async hurryTo(shown: Locator): Promise<void> {
    for (let count = 0; (await shown.count()) === 0; count++) {
      if (count === hurriedFramesMax) throw new Error(`${String(shown)} does not show`)
      await this.#frame(6 * frameMs)
    }
  }

  async moveTo(to: Point, frames = 5): Promise<void> {
    const from = this.#at
    for (let count = 1; count <= frames; count++) {
      const part = count / frames
      await this.#page.mouse.move(from.x + part * (to.x - from.x), from.y + part * (to.y - from.y))
      await this.#frame()
    }
    this.#at = to
  }

  async pointAt(target: Locator): Promise<void> {
    const box = await target.boundingBox()
    if (box === null) throw new Error(`${String(target)} is not shown`)
    await this.moveTo({ x: box.x + box.width / 2, y: box.y + box.height / 2 })
    await this.watch(2 * frameMs)
  }

  /** Does something that changes the run, and waits until that is simulated. */
  async change(action: () => Promise<void>): Promise<void> {
    const before = await traceHash(this.#page)
    await action()
    await traceHash(this.#page, before)
  }

  async #frame(ms = frameMs): Promise<void> {
    await this.#page.clock.runFor(ms)
    await this.#page.screenshot({ path: join(this.#folder, `${this.#frames++}.png`) })
  }
}

/** Kills the leader of an open lab, cuts off its successor, and heals the partition. The GIF needs `ffmpeg`. */
export async function recordAnimation(page: Page, path: string): Promise<void> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'lockstep-animation-'))
  const recorder = new Recorder(page, folder.path)
  const leader = page.locator('[data-node][data-role=leader][data-status=up]')
  const recovered = page
    .getByTestId('sentence')
    .getByText(/Requests succeed|请求可以正常完成|后已恢复/)
  await page.setViewportSize(viewport)
  await leader.waitFor()
  await page.evaluate(pointer)
  await page.clock.pauseAt(await page.evaluate<number>('Date.now() + 1_000'))
  await recorder.watch(800)

  const first = participant(page, (await leader.getAttribute('data-node')) ?? '')
  await recorder.pointAt(first)
  await first.click()
  const kill = page.getByRole('menuitem').first()
  await recorder.pointAt(kill)
  await recorder.change(() => kill.click())
  await recorder.watch(2_500)
  await recorder.hurryTo(recovered)
  await recorder.watch(1_000)

  const { from, to } = await lineBeside(page, (await leader.getAttribute('data-node')) ?? '')
  await recorder.moveTo(from)
  await page.mouse.down()
  await recorder.moveTo(to, 8)
  await recorder.change(() => page.mouse.up())
  await recorder.watch(2_200)

  const heal = page.getByTestId('heal').first()
  await recorder.pointAt(heal)
  await recorder.change(() => heal.click())
  await recorder.watch(800)
  await recorder.hurryTo(recovered)
  await recorder.watch(2_000)
  await encode(folder.path, path)
}

/** One small palette without dithering, so that only what moves differs between two frames. */
async function encode(frames: string, path: string): Promise<void> {
  const filter = 'split[a][b];[a]palettegen=max_colors=64[p];[b][p]paletteuse=dither=none'
  const input = ['-framerate', `${framesPerSecond}`, '-i', join(frames, '%d.png')]
  await promisify(execFile)('ffmpeg', ['-y', ...input, '-filter_complex', filter, path])
}
