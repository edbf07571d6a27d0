import { run, Speaker } from '@lockstep/sim'
import { openingScenario, personOf } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { Page } from './page.ts'

/** A lab's first experiment in the session, without its load. */
async function opened(lab) {
  const page = new Page()
  onTestFinished(() => page.end())
  const scenario = openingScenario(lab)
  const load = { ...scenario.load, switchesMs: [0] }
  await page.run({ type: 'open', scenario: { ...scenario, load } })
  const { byHand, nodes } = page.opened
  const buttons = Object.values(byHand.buttons ?? {}).flatMap((all) =>
    all.map(({ lines }) => lines),
  )
  const examples = (byHand.examples ?? lab.views.console.examples).map((line) => [line])
  return { page, nodes, steps: [...buttons, ...examples] }
}

function ownCards({ messages }) {
  const { operations } = messages.findLast(({ type }) => type === 'history')
  return operations.filter(({ client }) => personOf(client) !== undefined)
}

const actions = fc.array(
  fc.record({
    afterMs: fc.constantFrom(0, 3, 400, 2000),
    fault: fc.constantFrom(...Array(8).fill(undefined), 'crash', 'restart', 'pause', 'isolate'),
    step: fc.nat(),
    node: fc.nat(),
  }),
  { minLength: 1, maxLength: 6 },
)

describe.for(labs)('by hand in $name', (lab) => {
  test('any steps and faults get answers, and the verdict of the scenario', () =>
    fc.assert(
      fc.property(actions, async (all) => {
        const { page, nodes, steps } = await opened(lab)
        let at = 6e6
        for (const { afterMs, fault, step, node: index } of all) {
          at += 1000 * afterMs
          const [node, [line, ...more]] = [nodes[index % nodes.length], steps[step % steps.length]]
          const endpoint = page.opened.byHand.hasEndpoints && { endpoint: node }
          const action = fault
            ? { type: 'fault', fault: { do: fault, node } }
            : { type: 'operate', line, more, ...endpoint }
          expect(await page.run({ ...action, at })).toMatchObject({ type: 'judged' })
        }
        const { scenario } = page.opened
        const cards = ownCards(page)
        expect(cards.length).toBeGreaterThanOrEqual(scenario.hand?.length ?? 0)
        for (const card of cards.filter(({ outcome }) => outcome !== 'ok'))
          expect(card).toHaveProperty('why')
        const plain = await run(lab, scenario)
        expect(page.judged).toMatchObject({ verdict: plain.verdict, traceHash: plain.traceHash })
        expect(plain.verdicts.map(({ by }) => by)).not.toContain('no client throws')
      }),
      { numRuns: process.env.LOCKSTEP_LONG === '1' ? 60 : 3 },
    ))

  test('the console accepts what it prints, in both languages', async () => {
    const { page, steps } = await opened(lab)
    const { speech, scenario } = page.opened
    const { views } = lab
    const { nodes } = page.opened
    const resolved = { ...scenario, config: { ...lab.config, ...scenario.config } }
    for (const [language, sentences] of Object.entries(speech.sentences)) {
      const speaker = new Speaker({ language, sentences, names: new Map(speech.names) })
      for (const op of steps.flat().map((line) => views.console.parse(line, nodes, resolved)))
        expect(
          views.console.parse(speaker.say(views.reportOperation(op)), nodes, resolved),
        ).toEqual(op)
    }
  })
})
