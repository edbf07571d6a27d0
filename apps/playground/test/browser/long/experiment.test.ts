import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Tool } from '../../../src/page/app/address.ts'
import { findChromium, Playground } from '../browser.ts'
import { openTool, unfold } from '../lab.ts'

const actionsMax = 14

/** A user who begins on the first page, and whose actions are counted. */
class User {
  actions = 0
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  press(name: string | RegExp, role: 'button' | 'link' | 'radio' = 'button') {
    return this.#act(() => this.page.getByRole(role, { name, exact: true }).first().click())
  }

  open(tool: Tool) {
    return this.#act(() => openTool(this.page, tool))
  }

  unfold(section: string) {
    return this.#act(() => unfold(this.page, section))
  }

  type(label: string, text: string) {
    return this.#act(async () => {
      const field = this.page.getByRole('textbox', { name: label, exact: true })
      await field.fill(text)
      await field.press('Enter')
    })
  }

  choose(label: string, option: string) {
    return this.#act(() =>
      this.page.getByRole('combobox', { name: label, exact: true }).selectOption({ label: option }),
    )
  }

  /** The numbers in a row of the figures, by column. */
  async figure(name: string): Promise<number[][]> {
    const cells = await this.page
      .locator(`[data-testid=figures][aria-busy=false] [data-figure="${name}"] td`)
      .allInnerTexts()
    return cells.map(numbersIn)
  }

  /** Waits until Compare says that A and B differ in this. */
  async changed(...both: readonly string[]): Promise<void> {
    const cells = this.page.locator('[data-testid=differences] [data-row=changes] td')
    await expect.poll(() => cells.allInnerTexts(), patiently).toEqual(both)
  }

  /** One column of the variation's table, once all runs are there. */
  async varied(column: string): Promise<number[]> {
    const table = this.page.locator('[data-testid=variation][data-state=complete] table')
    await table.waitFor()
    const index = (await table.locator('thead :is(td, th)').allInnerTexts()).indexOf(column)
    const cells = await table.locator(`tbody tr > :nth-child(${index + 1})`).allInnerTexts()
    return cells.map((text) => numbersIn(text)[0] ?? Number.NaN)
  }

  /** The verdict with its caveats, once the figures are those of the last edit. */
  async verdict(): Promise<string> {
    await this.page.locator('[data-testid=figures][aria-busy=false]').waitFor()
    await this.page.getByTestId('verdict').click()
    const parts = await this.page.locator('.verdict-line, .verdict-panel').allInnerTexts()
    return parts.join('\n')
  }

  async #act(action: () => Promise<unknown>): Promise<void> {
    this.actions++
    await action()
  }
}

function numbersIn(text: string): number[] {
  return Array.from(text.replaceAll(',', '').matchAll(/\d+(\.\d+)?/g), ([digits]) => Number(digits))
}

const patiently = { timeout: 30_000 }

describe.skipIf(!findChromium())('an experiment of your own', () => {
  let playground: Playground
  beforeAll(async () => {
    playground = await Playground.start(false)
  })
  afterAll(() => playground.end())

  /** Asks a question from the first page. */
  async function ask(question: (user: User, page: Page) => Promise<void>): Promise<void> {
    const { page, errors } = await playground.open('?lang=en')
    const user = new User(page)
    await user.press('Lab', 'link')
    await user.press('Set up')
    await question(user, page)
    expect(user.actions).toBeLessThanOrEqual(actionsMax)
    expect(errors).toEqual([])
    await page.close()
  }

  test('what does a write cost with two of five nodes 80 ms away, and when that site goes dark?', () =>
    ask(async (user, page) => {
      await user.press('5', 'radio')
      await user.unfold('sites')
      await user.press('Add a site')
      await expect.poll(() => page.getByLabel('Nodes in west').inputValue(), patiently).toBe('2')
      await user.choose('Site of the first leader', 'west')
      // One round trip from the client's site to the leader, and one to a majority.
      await expect
        .poll(async () => (await user.figure('put'))[0]?.[0], patiently)
        .toBeGreaterThan(320)
      await user.press('Add a fault')
      await user.choose('Target', 'Site west')
      await page.getByTestId('fault').getByText('The servers at site west are killed').waitFor()
      await expect.poll(async () => (await user.figure('put'))[0]?.[0], patiently).toBeLessThan(10)
      expect(await user.figure('leaders')).toEqual([[1]])
      expect(await user.verdict()).toMatch(/Linearizable[^]*Progress was not judged/)
    }))

  test('how do latency and messages change from three to seven nodes?', () =>
    ask(async (user, page) => {
      await user.open('vary')
      await user.type('Seeds', '1')
      const [three = 0, five = 0, seven = 0] = await user.varied('Messages per answer')
      expect([three < five, five < seven]).toEqual([true, true])
      const latencies = await user.varied('all operations: p50, ms')
      expect(Math.max(...latencies) - Math.min(...latencies)).toBeLessThan(2)

      const download = page.waitForEvent('download')
      await user.press('Save as CSV')
      const lines = (await readFile(await (await download).path(), 'utf8')).trim().split('\r\n')
      expect(lines.map((line) => line.split(',').slice(0, 4).join())).toEqual([
        'run,nodes,seed,verdict',
        ...[3, 5, 7].map((nodes) => `Raft,${nodes},1,holds`),
      ])

      await user.press(/^Open the run with 7/)
      await expect.poll(() => user.figure('messages'), patiently).toEqual([[seven]])
    }))

  test('which is down longer after its leader crashes, Raft or ZAB?', () =>
    ask(async (user, page) => {
      await user.choose('Behaves like', "like Lockstep's library")
      await user.press('Add a fault')
      await user.choose('Kind of fault', 'Lose the machine')
      await page
        .getByTestId('answer')
        .getByText(/after the leader lost power/)
        .waitFor()
      await user.open('compare')
      await user.press('The same with ZAB')
      await user.changed('Raft', 'ZAB')
      expect(await page.getByTestId('own-settings').allInnerTexts()).toEqual([
        expect.stringMatching(/^Only in Raft\s+Election timeout 300 ms/),
        expect.stringMatching(/^Only in ZAB.*Sync limit 300 ms.*a get goes through the broadcast/s),
      ])
      await user.open('figures')
      await expect.poll(() => user.figure('leaders'), patiently).toEqual([[1], [1]])
      const outages = await user.figure('outage')
      expect(outages.flat().every((ms) => ms > 300)).toBe(true)

      // The link holds both runs.
      await expect.poll(() => page.url(), patiently).toMatch(/tool=figures.*versus=/)
      await page.reload()
      await expect.poll(() => user.figure('outage'), patiently).toEqual(outages)
    }))

  test('etcd and ZooKeeper are compared over the same time, and on one scale', () =>
    ask(async (user, page) => {
      await user.press('Add a fault')
      await page.locator('.failover').waitFor()
      await user.open('compare')
      await user.press('The same with ZooKeeper')
      await user.changed('Raft (etcd)', 'ZooKeeper')
      await user.open('figures')
      await expect.poll(() => user.figure('leaders'), patiently).toEqual([[1], [1]])
      const ends = await page
        .locator('[data-part=retryMs] span')
        .evaluateAll((bars) => bars.map((bar) => Math.round(bar.getBoundingClientRect().right)))
      expect(new Set(ends).size).toBe(2)
    }))

  test('does Redlock with five masters survive two restarts?', () =>
    ask(async (user, page) => {
      await user.choose('System', 'Locks')
      await page.getByRole('option', { name: 'like Redisson' }).waitFor({ state: 'attached' })
      await page.locator('[data-choice=like] select').selectOption('lockstep')
      await page.getByRole('radiogroup', { name: /^Redis masters/ }).waitFor()
      await user.press('5', 'radio')
      await page.locator('[data-participant=r5]').waitFor()
      for (const count of [1, 2]) {
        await user.press('Add a fault')
        await page
          .getByTestId('fault')
          .nth(count - 1)
          .getByLabel('Lasts')
          .waitFor()
        if (count === 1) await user.choose('Target', 'Redis 1')
        await user.type('Lasts', '10')
        await page
          .getByTestId('fault')
          .nth(count - 1)
          .getByText(/\d s – [\d.]+ s/)
          .waitFor()
      }
      expect(await page.getByTestId('fault').allInnerTexts()).toEqual([
        expect.stringMatching(/1 is killed/),
        expect.stringMatching(/2 is killed/),
      ])
      const verdict = await user.verdict()
      expect(verdict).toMatch(/^Holds/)
      expect(verdict).not.toContain('not judged')
    }))

  test('a field keeps what is being typed when an earlier edit takes effect', () =>
    ask(async (user, page) => {
      await user.press('Add a fault')
      const lasts = page.getByRole('textbox', { name: 'Lasts', exact: true })
      await lasts.fill('10')
      // The focus stays in the field, so its text is not committed.
      await user.choose('Kind of fault', 'Lose the machine')
      await page.getByTestId('fault').getByText('power').waitFor()
      expect(await lasts.inputValue()).toBe('10')
    }))

  test('from which election timeout is a cluster stable, with 5 % loss?', () =>
    ask(async (user, page) => {
      await user.choose('Behaves like', "like Lockstep's library")
      await user.unfold('network')
      await user.type('Lost messages', '5')
      await user.open('vary')
      await user.choose('Setting', 'Election timeout')
      await user.choose('Figure', 'Changes of leader')
      await user.type('Values', '60, 300')
      const cells = page.locator('[data-state=complete] tbody tr > :nth-child(2)')
      await cells.first().waitFor()
      // The median, and the range over the seeds.
      expect(await cells.allTextContents()).toEqual(['0 0 – 1', '0 '])
    }))

  test('how does TCC compare with XA on one hot row?', () =>
    ask(async (user, page) => {
      await user.choose('System', 'Transactions')
      await page.getByRole('option', { name: /^like Seata/ }).waitFor({ state: 'attached' })
      await user.choose('Mode', 'XA (xa)')
      await user.unfold('load')
      await user.type('Accounts (1 is a hot row)', '1')
      await user.open('compare')
      await user.press('Compare with a copy')
      await user.choose('Mode', 'TCC (tcc)')
      await user.changed('Mode: XA', 'Mode: TCC')
      await user.open('figures')
      // Both wait for the row, and TCC does not keep it locked until the commit.
      await expect.poll(async () => (await user.figure('throughput')).length, patiently).toBe(2)
      const [[locking = 0] = [], [tcc = 0] = []] = await user.figure('throughput')
      expect(tcc).toBeGreaterThan(locking)
      expect(await user.figure('failed')).toEqual([])
    }))

  test("does the Raft paper's Figure 16 come out in its shape?", () =>
    ask(async (user, page) => {
      await user.choose('Behaves like', 'like the paper')
      await page.getByTestId('basis').getByText('A model of the paper').waitFor()
      await user.press('5', 'radio')
      await user.press('Add a fault')
      await page.getByTestId('fault').getByText('still lasts').waitFor()
      await user.unfold('load')
      await user.choose('Kind of load', 'None')
      await user.open('vary')
      await user.choose('Setting', 'Upper limit of the election timeout')
      await user.choose('Figure', 'Time without a leader, ms')
      await user.choose('Chart', 'Distribution')
      await user.type('Values', '150, 151, 200')
      // Without randomness the votes split on and on, and a little of it is enough.
      const [none = 0, little = 0, enough = 0] = await user.varied('Time without a leader, ms')
      expect([none >= little, little > 1000, enough < 300]).toEqual([true, true, true])
      expect(await page.locator('[data-state=complete] tbody tr').first().innerText()).toMatch(
        /≥ .*no end/s,
      )
      expect(await page.locator('[data-testid=distribution] .figure-chart .curve').count()).toBe(3)
    }))

  test('a refused change keeps the form, and says why', () =>
    ask(async (user, page) => {
      await user.type('Nodes', '26')
      expect(await page.getByRole('alert').innerText()).toBe(
        'Nodes: give a whole number from 1 to 25.',
      )
      await user.press('Add a fault')
      await user.choose('Target', 'n3')
      await page.getByTestId('fault').getByText('n3 is killed').waitFor()
      await user.type('Nodes', '2')
      await page
        .getByRole('alert')
        .getByText('This change takes away the target of fault 1.')
        .waitFor()
      expect(await page.getByRole('textbox', { name: 'Nodes' }).inputValue()).toBe('3')
      await user.press('Remove: The process of n3 is killed')
      await user.press('Undo')
      await page.getByTestId('fault').getByText('n3 is killed').waitFor()
    }))

  test('a chart is read by keyboard, and a long variation can be cancelled', () =>
    ask(async (user, page) => {
      await user.open('time')
      await page.getByRole('slider', { name: /^Over time/ }).press('ArrowRight')
      expect(await page.getByTestId('readout').innerText()).toMatch(
        /^2 s: \d+ answers per second, p50 /,
      )
      await page.keyboard.press('Enter')
      await expect.poll(() => page.getByTestId('clock').innerText(), patiently).toBe('2,000 ms')
      await user.open('vary')
      await user.type('Seeds', '50')
      await user.press('Cancel')
      await page
        .locator('[data-testid=variation][data-state=cancelled]')
        .getByText(/some runs are missing/)
        .waitFor()
    }))

  test('a point of the kept run opens with its twin, and the letters follow', () =>
    ask(async (user, page) => {
      await user.unfold('load')
      await user.type('Duration', '3000')
      await user.open('compare')
      await user.press('Compare with a copy')
      const differences = page.getByTestId('differences')
      await differences.waitFor()
      await user.unfold('network')
      await user.type('Delay, one way', '20')
      await user.changed('Delay, one way: 1 ms', 'Delay, one way: 20 ms')
      await user.open('vary')
      await user.type('Seeds', '1')
      await user.varied('Answers per second')
      await user.press('A, 5')
      await expect
        .poll(() => page.getByRole('textbox', { name: 'Nodes' }).inputValue(), patiently)
        .toBe('5')
      await openTool(page, 'compare')
      await user.changed('Delay, one way: 20 ms', 'Delay, one way: 1 ms')
      await openTool(page, 'vary')
      const [a = 0, b = 0] = await user.varied('all operations: p50, ms')
      expect([a > 80, b < 10]).toEqual([true, true])
    }))

  test('a lesson continues as an experiment', async () => {
    const { page } = await playground.open('?lang=en&experiment=raft-leader-crash')
    const user = new User(page)
    await page.getByTestId('to-lab').click()
    await user.unfold('load')
    await user.choose('Kind of load', 'Arrival rate')
    await expect
      .poll(async () => (await user.figure('answered'))[0]?.[1], patiently)
      .toBeGreaterThan(100)
    expect(await page.getByTestId('fault').count()).toBeGreaterThan(0)
    await page.close()
  })
})
