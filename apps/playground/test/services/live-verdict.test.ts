import type { Fault } from '@lockstep/process'
import { describe, expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { judgeSaved } from '../../src/live/verdict/judge-saved.ts'
import type { HistoryPart } from '../../src/session/live-verdict-protocol.ts'
import type { Page } from '../session/page.ts'
import { livePage } from './live-page.ts'

async function goLive(lab: string, nodes = labNamed(lab).scenario.nodes): Promise<Page> {
  const page = livePage()
  onTestFinished(() => page.end())
  const first = page.next('judged')
  page.ask({ type: 'go-live', lab, nodes })
  expect((await first).live).toMatchObject({ stage: 'running', operations: 0 })
  return page
}

const inject = (page: Page, fault: Fault) => page.answer(page.ask({ type: 'fault', at: 0, fault }))

/** Repeats an operation until its response has a text, because a cluster serves only some time after a start. */
async function operate(page: Page, line: string, text = ''): Promise<void> {
  const respond = () => page.answer(page.ask({ type: 'operate', at: 0, line }))
  await expect
    .poll(respond, { timeout: 60_000 })
    .toMatchObject({ type: 'done', text: expect.stringContaining(text) })
}

async function conclude(page: Page): Promise<NonNullable<Page['judged']>> {
  const final = page.next('judged', ({ live }) => live?.stage === 'final')
  expect(await page.answer(page.ask({ type: 'conclude' }))).toMatchObject({ type: 'done' })
  return final
}

async function savedText(page: Page, part?: HistoryPart): Promise<string> {
  const response = await page.answer(page.ask({ type: 'save-history', ...(part && { part }) }))
  if (response.type !== 'history-text') throw new Error(JSON.stringify(response))
  return response.text + (response.next ? await savedText(page, response.next) : '')
}

test('the figures of a live run have the facts of its failures, for their translation', async () => {
  const page = await goLive('zab', 3)
  await operate(page, 'put x 1')
  for (const node of ['n1', 'n2', 'n3']) await inject(page, { do: 'crash', node })
  await page.answer(page.ask({ type: 'operate', at: 0, line: 'get x' }))
  await expect
    .poll(() => page.answer(page.ask({ type: 'figures' })), { timeout: 60_000 })
    .toMatchObject({
      figures: {
        answers: expect.arrayContaining([
          expect.objectContaining({
            fact: expect.objectContaining({ say: expect.stringMatching(/^error\./) }),
          }),
        ]),
      },
    })
}, 140_000)

describe('the verdict of a live run', { timeout: 140_000 }, () => {
  test('is final after a heal and the final reads, and provisional again after an action', async () => {
    const page = await goLive('zk', 3)
    // The typed operations share a session, so the checker demands this watch's event before the read.
    await operate(page, 'create /票 一')
    for (const line of ['watch /票', 'set /票 二']) await operate(page, line)
    await operate(page, 'get /票', '二')
    for (const node of ['n1', 'n2']) await inject(page, { do: 'crash', node })

    // Without a majority the first of these stays in flight, and the others wait behind it.
    const queued = Array.from({ length: 8 }, () =>
      page.ask({ type: 'operate', at: 0, line: 'set /票 二' }),
    )
    expect(await page.answer(queued.at(-1) ?? 0)).toMatchObject({ code: 'too-many' })

    const concluded = conclude(page)
    expect(await inject(page, { do: 'crash', node: 'n3' })).toMatchObject({ code: 'concluding' })
    const final = await concluded
    expect(await page.answer(queued[4] ?? 0)).toMatchObject({ code: 'dropped' })
    // A request that is refused leaves the verdict final.
    await page.answer(page.ask({ type: 'operate', at: 0, line: 'gte /票' }))
    await inject(page, { do: 'crash', node: 'n9' })
    expect(page.judged).toBe(final)
    expect(final.verdict.is).toBe('holds')
    expect(final.verdicts.at(-2)).toMatchObject({ rule: 'liveness', fact: { say: 'live' } })
    expect(final.verdicts).toContainEqual(
      expect.objectContaining({ rule: 'invariants', is: 'holds' }),
    )
    const text = await savedText(page)
    expect(text).toContain('/票')
    expect((await judgeSaved([text]))?.verdict).toEqual(final.verdict)

    const reopened = page.next('judged', ({ verdicts }) => verdicts.at(-1)?.rule !== 'liveness')
    await operate(page, 'set /票 三')
    expect(await reopened).toMatchObject({ verdict: { is: 'holds' }, live: { stage: 'running' } })
    expect((await conclude(page)).verdict.is).toBe('holds')
    const phases = page.rows.filter(({ kind }) => kind === 'phase').map(({ name }) => name)
    expect(phases.join(' ')).toContain('heal quiet final end faults heal quiet')

    const response = await page.answer(page.ask({ type: 'figures' }))
    if (response.type !== 'figures') throw new Error(JSON.stringify(response))
    const { operations, messages, syncs, faults } = response.figures
    expect(operations['set']?.answered).toBeGreaterThanOrEqual(2)
    expect(Math.min(messages.count, syncs.count)).toBeGreaterThan(0)
    expect(faults.slice(-2).map(({ toMs }) => toMs !== null)).toEqual([true, true])
  })

  test('is violated as soon as an audit misses money, and the end does not wait for a conclusion', async () => {
    const page = await goLive('tx')
    await operate(page, 'transfer 60 1 east west n1', 'committed')
    await inject(page, { do: 'crash', node: 'west' })
    await inject(page, { do: 'restart', node: 'west', wipe: true })
    const violated = page.next(
      'judged',
      ({ verdict }) => verdict.rule === 'atomicity' && verdict.is === 'violated',
    )
    await operate(page, 'audit')
    const { verdict, live } = await violated
    expect(live).toMatchObject({ stage: 'running', waiting: expect.arrayContaining(['decisions']) })
    expect(verdict.evidence?.at(-1)).toMatchObject({ asked: 'audit', client: 'you' })
    const saved = await judgeSaved([await savedText(page)])
    expect(saved?.verdict).toMatchObject({ is: 'violated', text: verdict.text })

    const request = page.ask({ type: 'conclude' })
    await page.next('judged', (judged) => judged.live?.progress?.step === 'settling')
    await page.end()
    expect(await page.answer(request)).toMatchObject({ type: 'refused', code: 'ended' })
  })
})
