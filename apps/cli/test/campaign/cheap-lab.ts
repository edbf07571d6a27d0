import { defineLab, type Lab, paced } from '@lockstep/sim'

/** What goes wrong under a seed. Two causes have the same judge, and their seeds are neighbours. */
function fateOf(seed: number): 'full' | 'empty' | 'odd' | undefined {
  if (seed % 50 === 7) return 'full'
  if (seed % 100 === 8) return 'empty'
  return seed % 1000 === 999 ? 'odd' : undefined
}

/** A lab of a few steps, whose results a test can know without running it. */
export function cheapLab(onRun: (seed: number) => void = () => {}): Lab {
  return defineLab<object, unknown, number>({
    name: 'cheap',
    marks: ['third', 'never'],
    scenario: {
      nodes: 1,
      work: { clients: 1, operations: 2, thinkMs: 0, timeoutMs: 10 },
      faults: [],
      healMs: 1,
      quietMs: 0,
    },
    build: (context, _nodes, { seed, work }) => ({
      start() {
        if (context.incarnation > 1) return
        onRun(seed)
        if (seed % 3 === 0) context.mark('third')
        const fate = fateOf(seed)
        // 'empty' needs no operation, so a shrinker that looks only at the judge turns 'full' into 'empty'.
        const throws = fate === 'empty' || (fate === 'full' && work.script.length > 0)
        if (throws) throw new Error(`queue ${seed} is ${fate}`)
      },
      receive() {},
      timeout() {},
      view: () => ({}),
    }),
    client: paced(async (_, { scenario }) => ({ type: 'ok', value: scenario.seed })),
    judges: [
      {
        name: 'oddness',
        judge: (history) =>
          history.some((event) => event.type === 'ok' && fateOf(event.value) === 'odd')
            ? { is: 'violated', by: 'oddness', text: 'The answer is odd' }
            : undefined,
      },
    ],
  })
}

/** The failures that a campaign over the seeds from 0 must report. */
export function failuresAmong(runs: number): readonly object[] {
  const fates = Array.from({ length: runs }, (_, seed) => fateOf(seed))
  return [...new Set(fates.filter((fate) => fate !== undefined))].map((fate) => ({
    cause: fate === 'odd' ? 'The answer is odd' : `… threw: queue … is ${fate}`,
    firstSeed: fates.indexOf(fate),
    count: fates.filter((one) => one === fate).length,
    isShrunk: true,
  }))
}
