import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { progressText } from '../../../src/page/browser-storage/progress-file.ts'
import { questions } from '../../../src/course/questions.ts'
import { home } from '../../../src/texts/home.ts'
import { review } from '../../../src/texts/review.ts'
import { findChromium, Playground } from '../browser.ts'

const texts = { ...home.course, ...review }
const [firstLevel] = questions.mybatis

/** Presses a button by the keyboard. The focus must not fall to the body. */
async function press(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: name.replaceAll('`', ''), exact: true }).press('Enter')
  expect(await page.evaluate('document.activeElement.tagName')).not.toBe('BODY')
}

const asks = (page: Page, id: string) => page.locator(`[data-question="${id}"]`).waitFor()
const plans = (page: Page, text: string) => page.getByTestId('plan').getByText(text).waitFor()
const store = (page: Page, values: Record<string, string>) =>
  page.evaluate(`Object.assign(localStorage, ${JSON.stringify(values)}) && 0`)

describe.skipIf(!findChromium())('the review', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  /** Opens the page late in the evening of a day in January. */
  async function visit(page: Page, day: number, query: string): Promise<void> {
    await page.clock.setFixedTime(new Date(2027, 0, day, 23, 30))
    await page.goto(`${playground.url}?${query}`)
  }

  test('brings a mistake back on the next day, although it was answered rightly since', async () => {
    const page = await playground.newPage()
    await visit(page, 1, 'tab=quiz&chapter=mybatis')
    await press(page, firstLevel.en.choices[1])
    await visit(page, 1, 'tab=quiz')
    await press(page, firstLevel.en.choices[0])
    await press(page, texts.nextQuestion)
    await plans(page, texts.later(1, 1))
    await visit(page, 1, 'tab=quiz')
    await plans(page, texts.noneDue)

    await visit(page, 2, '')
    await page.getByTestId('to-wrong').getByText(texts.due(1)).click()
    await asks(page, firstLevel.id)
    await press(page, firstLevel.en.choices[0])
    await page.getByText(texts.returns(3)).waitFor()
    await page.close()
  })

  test('opens a pasted question, schedules it by its grade, and carries that to another browser', async () => {
    const page = await playground.newPage()
    await visit(page, 1, '')
    await page.getByTestId('continue').waitFor()
    await page.getByRole('combobox').fill('#{} 和 ${} 的区别是什么？')
    await page.getByRole('option').first().getByText('PreparedStatement').click()
    await asks(page, 'hash-or-dollar')
    await page.getByTestId('quiz').getByText('PreparedStatement').waitFor()
    await press(page, texts.missed)
    await visit(page, 1, 'tab=quiz')
    await press(page, texts.reveal)
    await press(page, texts.knew)
    await visit(page, 1, 'tab=course')
    const downloading = page.waitForEvent('download')
    await press(page, texts.export)
    const buffer = await readFile(await (await downloading).path())
    await page.close()

    const other = await playground.newPage()
    await visit(other, 1, 'tab=course')
    await other
      .locator('input[type=file]')
      .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer })
    await plans(other, texts.later(1, 1))
    await other.close()
  })

  test('takes the grade of a question that was learned in another browser', async () => {
    const page = await playground.newPage()
    await visit(page, 1, 'tab=quiz&chapter=mybatis')
    await press(page, firstLevel.en.choices[1])
    await visit(page, 27, 'tab=course')
    await plans(page, texts.due(1))
    const schedule = { [firstLevel.id]: { day: '2027-01-26', streak: 4 } }
    const buffer = Buffer.from(
      progressText({ finished: [], right: [firstLevel.id], wrong: [], schedule }),
    )
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'b.json', mimeType: 'application/json', buffer })
    await plans(page, texts.learned(1))
    await page.close()
  })

  test('takes over the mistakes of an earlier release, and follows a second tab', async () => {
    const tabs = await playground.newContext()
    const [one, other] = await Promise.all([tabs.newPage(), tabs.newPage()])
    await visit(one, 1, 'tab=course')
    await store(one, {
      'lockstep.answered.wrong': `"gone ${firstLevel.id}"`,
      'lockstep.answered.right': '"holder"',
    })
    await one.reload()
    await plans(one, texts.due(1))
    await visit(other, 1, 'tab=quiz')
    await press(other, firstLevel.en.choices[0])
    await plans(one, texts.later(1, 1))
    expect(await one.evaluate('({ ...localStorage })')).toMatchObject({
      'lockstep.answered.wrong': '"gone"',
      'lockstep.answered.right': `"holder ${firstLevel.id}"`,
    })
    await tabs.close()
  })

  test('keeps what it can read of damaged values, and says so', async () => {
    const page = await playground.newPage()
    await visit(page, 1, 'tab=quiz')
    await plans(page, texts.noneDue)
    await store(page, {
      'lockstep.finished': '"raft-election raft-snapshot',
      'lockstep.review.holder': '{"day":',
      'lockstep.review.zxid': '{"day":"2027-01-01","streak":1}',
    })
    await page.reload()
    await page.getByText(texts.damaged).first().waitFor()
    await page.getByText(texts.unreadable(1)).waitFor()
    await asks(page, 'holder')
    await visit(page, 1, 'tab=course')
    await plans(page, texts.later(3, 1))
    await page.locator('[data-chapter="raft"]').getByText('2 / 9').waitFor()
    await page.close()
  })
})
