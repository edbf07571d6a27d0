import { FieldTruth } from '@lockstep/check'
import { type Verdict, worded } from '@lockstep/process'
import { encodeLink, type Lab, Speaker, type Words } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { Coordinator } from '../../src/campaign/coordinator.ts'
import { campaignSchema, readJson } from '../../src/campaign/records.ts'
import { newCampaign } from '../../src/campaign/start.ts'
import { type Failure, inlineExecutor } from '../../src/swarm-task.ts'
import { causeOfViolation, isSameCause, messageOfViolation } from '../../src/violation.ts'
import { cheapLab } from './cheap-lab.ts'

const sentences = { oversold: 'The {show} is oversold' }
const words: Words = {
  en: { experiments: {}, sentences },
  zh: { experiments: {}, sentences: { oversold: '{show} 超卖' } },
}

/** Every run fails with one code. Its message depends on the seed, which operations return. */
const lab: Lab = {
  ...cheapLab(),
  words,
  judges: [
    {
      name: 'seats',
      judge(history) {
        const isOdd = history.some((event) => event.type === 'ok' && Number(event.value) % 2 === 1)
        const fact = { say: 'oversold', show: isOdd ? 'ballet' : 'opera' }
        return { is: 'violated', by: 'seats', ...new Speaker({ sentences }).stated(fact) }
      },
    },
  ],
}
const link = encodeLink(lab.scenario)
const executor = inlineExecutor(lab, lab.scenario)

/** The failures of six seeds, of which each stored failure has taken one. */
async function failuresAfter(
  stored: readonly Failure[],
  workers = executor,
): Promise<readonly Failure[]> {
  const subject = { lab: lab.name, flaws: [], link, fingerprint: '' }
  const fresh = newCampaign('test', lab, {
    ...subject,
    firstSeed: 0,
    runs: 6,
    rangeRuns: 2,
    guided: false,
  })
  const reread = (campaign: object) => readJson(campaignSchema, JSON.stringify(campaign), 'It')
  const report = { ...fresh.report, runs: stored.length }
  const coordinator = new Coordinator(reread({ ...fresh, report, failures: stored }), workers)
  await coordinator.run()
  return reread(coordinator.campaign).failures
}

test('violations with one code are one failure, whose example has a Chinese sentence', async () => {
  expect(await failuresAfter([])).toMatchObject([
    { code: 'oversold', count: 6, zh: 'opera 超卖', isShrunk: true },
  ])
})

test('the failures that an earlier release stored keep their groups', async () => {
  const stored = ['The opera is oversold', 'The ballet is oversold'].map((text, firstSeed) => {
    return { by: 'seats', cause: text, text, link, firstSeed, count: 1, isShrunk: true }
  })
  expect(await failuresAfter(stored)).toEqual(stored.map((one) => ({ ...one, count: 3 })))
})

test("an example from an earlier release's worker does not keep the Chinese of the one it replaces", async () => {
  const [failure] = await failuresAfter([], {
    ...executor,
    shrink: async () => ({ text: 'small', link }),
  })
  expect([failure?.text, failure?.zh]).toEqual(['small', undefined])
})

const fact = worded('check.violated', 'Not linearizable: {clause}', { clause: 'x' })
const verdict: Verdict = { is: 'violated', by: 'linearizability', text: fact.text, fact }

test("a checker's message is translated from its fact, unless the lab has a phrasebook", () => {
  expect(messageOfViolation(verdict, words).zh).toBe('不满足线性一致：x')
  const empty = { experiments: {}, phrases: [] }
  expect(messageOfViolation(verdict, { ...words, zh: empty }).zh).toBe('不满足线性一致：x')
  const zh = { experiments: {}, phrases: [['mine', '我的']] as const }
  expect(messageOfViolation(verdict, { ...words, zh })).toEqual({ text: fact.text })
})

test('a fact is ignored if the lab has replaced its message', () => {
  const own = { ...verdict, text: 'Seat 3 is lost' }
  expect(causeOfViolation(own, words)).toEqual({ cause: 'Seat … is lost' })
  expect(messageOfViolation(own, words)).toEqual({ text: own.text })
})

const areOneCause = (a: Verdict, b: Verdict) =>
  isSameCause(causeOfViolation(a, words), causeOfViolation(b, words))

test('different reasons nested in one code are different causes', () => {
  const untrue = (workerId: number, timeMs: number) => {
    const truth = new FieldTruth(() => ({ workerId, timeMs }), { behindMs: 0, aheadMs: 0 })
    truth.add(7, { workerId: 1, fromMs: 100, toMs: 100 })
    return truth.verdict()
  }
  expect(areOneCause(untrue(2, 100), untrue(3, 100))).toBe(true)
  expect(areOneCause(untrue(2, 100), untrue(1, 900))).toBe(false)
  expect(areOneCause(untrue(1, 0), untrue(1, 900))).toBe(false)
})

function broken(why: string, say = 'broken'): Verdict & { is: 'violated' } {
  const stated = new Speaker().stated(worded(say, 'Broken: {why}', { why }))
  return { is: 'violated', by: 'seats', ...stated }
}

test('reasons in free text are different causes, unless they only describe the operations', () => {
  const [lost, sold] = [broken('seat 1 is lost'), broken('seat 1 is sold twice')]
  expect(areOneCause(lost, sold)).toBe(false)
  expect(areOneCause(lost, broken('seat 2 is lost'))).toBe(true)
  expect(areOneCause({ ...lost, operations: [1] }, { ...sold, operations: [2] })).toBe(true)
})

test('a cause with many messages does not crowd out a rare one', async () => {
  const judge: Lab['judges'][number]['judge'] = (history) => {
    const seed = Number(history.find((event) => event.type === 'ok')?.value)
    return broken('x'.repeat(seed), seed === 55 ? 'rare' : 'common')
  }
  const { failures } = await inlineExecutor(
    { ...lab, judges: [{ name: 'seats', judge }] },
    lab.scenario,
  ).range({ type: 'range', firstSeed: 10, runs: 46, guided: false, goesOn: true })
  expect(failures.at(-1)).toMatchObject({ code: 'rare', count: 1 })
})
