import type { Build, Message } from '@lockstep/process'
import { defineLab, fixedOperations, paced } from '@lockstep/sim'
import { labCases } from '@lockstep/sim/testing'
import { counterLab } from '@lockstep/testing/counter-lab'
import { describe, expect, test } from 'vitest'

describe('the counter', () => {
  test.each(labCases(counterLab))('$name', ({ run }) => run(), 600_000)
})

/** What a case says of a lab that is not as it should be. */
function refusal(lab: typeof counterLab, name: string): Promise<void> {
  const found = labCases(lab, { runs: 20, flawRuns: 20 }).find((one) => one.name === name)
  if (found === undefined) throw new Error(`there is no case '${name}'`)
  return found.run()
}

describe('a lab is refused', () => {
  const { scenario, views } = counterLab
  const experiment = { id: 'wrong', minutes: 1, steps: [], scenario }

  test('that runs differently each time', async () => {
    let leak = 0
    const leaky = { ...counterLab, settings: () => ({ net: { delaySpreadMs: ++leak } }) }
    await expect(refusal(leaky, 'equal seeds give equal runs')).rejects.toThrow('and then')
  })

  test('that needs more of its messages than a host carries', async () => {
    const withSet: typeof counterLab.client = ({ port, ...seat }) =>
      counterLab.client({
        ...seat,
        port: {
          id: port.id,
          wall: () => port.wall(),
          elapsed: () => port.elapsed(),
          random: (label) => port.random(label),
          sleep: (after) => port.sleep(after),
          call: (to, request, timeout) =>
            port.call(to, { ...request, of: new Set(['me']) } as Message, timeout),
        },
      })
    const careless: typeof counterLab = {
      ...counterLab,
      client: withSet,
      processes: (full) =>
        counterLab.processes(full).map((one) => {
          if (one.is === 'client') return one
          const build: Build = (context) => {
            const process = one.build(context)
            const receive = process.receive.bind(process)
            process.receive = (from, message) => {
              if ('of' in message && message.of instanceof Set) receive(from, message)
            }
            return process
          }
          return { ...one, build }
        }),
    }
    const name = 'all that is sent and written survives a host'
    await expect(refusal(careless, name)).rejects.toThrow('seed 0 runs differently')
    await expect(refusal(careless, 'equal seeds give equal runs')).resolves.toBeUndefined()
  })

  test('whose role wanders while nothing is broken', async () => {
    let asked = 0
    const role = (): string => `n${1 + (Math.floor(asked++ / 20) % 3)}`
    const wandering = { ...counterLab, roles: ['first'], role }
    const name = 'first is not deposed without a cause'
    await expect(refusal(wandering, name)).rejects.toThrow('first changed in 9 of 9 runs: n')
    await expect(refusal({ ...wandering, role: () => 'n1' }, name)).resolves.toBeUndefined()
  })

  test.each<readonly [name: string, change: Partial<typeof counterLab>, text: string]>([
    ['a quiet run holds and needs few messages', { messagesPerOperationMax: 1 }, 'may take 1'],
    [
      'the legend explains what is drawn',
      { views: { ...views, glyph: () => ({ shape: 'diamond', epoch: 1 }) } },
      "the glyph 'diamond'",
    ],
    [
      'every step of every guide has its words',
      { words: { en: { experiments: {} } } },
      'counter has no words in en',
    ],
    [
      'a swarm finds nothing wrong and reaches every mark',
      { marks: ['flew away'] },
      'never reached: flew away',
    ],
    [
      'a swarm finds nothing wrong and reaches every mark',
      { scenario: { ...scenario, flaws: ['answer-early'] } },
      'violates',
    ],
    [
      'the experiment wrong reaches its verdict',
      { experiments: [{ ...experiment, expect: { is: 'violated' } }] },
      "the verdict is 'holds'",
    ],
    [
      'the experiment wrong reaches its verdict',
      {
        experiments: [{ ...experiment, expect: { is: 'violated' } }],
        judges: [{ name: 'silent', judge: () => ({ is: 'violated', by: 'silent', text: 'No.' }) }],
      },
      "'silent' names no step and no operations",
    ],
    [
      'the flaw harmless is found and shrinks',
      { flaws: [{ name: 'harmless', text: 'Nothing.' }] },
      '20 runs did not find it',
    ],
    [
      "a person can type 'jump'",
      { views: { ...views, console: { ...views.console, examples: ['jump'] } } },
      'type one of: add, read',
    ],
  ])('by the case %s', async (name, change, text) => {
    await expect(refusal({ ...counterLab, ...change }, name)).rejects.toThrow(text)
  })
})

test('a lab needs no more than its name, its servers, its operations, a client and a judge', () => {
  const lab = defineLab({
    name: 'small',
    title: 'A small lab',
    ...fixedOperations({ go: { type: 'go' } }),
    servers: () => [],
    client: paced(() => Promise.resolve({ type: 'ok', value: undefined })),
    judges: [],
  })
  expect(lab.scenario.lab).toBe('small')
  expect(lab.experiments).toMatchObject([{ id: 'small', scenario: lab.scenario }])
})
