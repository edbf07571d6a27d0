import { defineLab, type Lab, paced } from '@lockstep/sim'
import * as v from 'valibot'

const configSchema = v.strictObject({
  guard: v.picklist(['none', 'lock']),
  waitMs: v.pipe(v.number(), v.minValue(1)),
  isRepeated: v.boolean(),
})

type Config = v.InferOutput<typeof configSchema>
type Answer = 'taken' | 'refused' | 'doubled'

const load = { clients: 1, fromMs: 0, thinkMs: 50 }

/** Two of three requests are refused at once. Without a lock, a repeated request does harm from seed 2 on. */
const lab: Lab = defineLab<Config, unknown, Answer>({
  name: 'named',
  config: { guard: 'lock', waitMs: 10, isRepeated: false },
  configSchema: v.partial(configSchema),
  scenario: { nodes: 1, faults: [] },
  build: (context) => ({
    start: () => context.mark('taken'),
    receive() {},
    timeout() {},
    view: () => ({}),
  }),
  client: paced(async (_, { port, scenario: { config, seed } }) => {
    const isRefused = port.random('refusal') < 2 / 3
    await port.sleep(isRefused ? 1 : config.guard === 'lock' ? config.waitMs : 5)
    const isDoubled = config.isRepeated && config.guard === 'none' && seed > 1
    return { type: 'ok', value: isDoubled ? 'doubled' : isRefused ? 'refused' : 'taken' }
  }),
  judges: [
    {
      name: 'once',
      judge: (history) =>
        history.some((event) => event.type === 'ok' && event.value === 'doubled')
          ? { is: 'violated', by: 'once', text: 'It was taken twice' }
          : undefined,
    },
  ],
  form: {
    blank: { load, healMs: 1_000 },
    settings: [
      { name: 'guard', label: 'Guard', isPart: true },
      { name: 'waitMs', label: 'Wait', applies: ({ guard }) => guard === 'lock' },
    ],
    designs: [
      { name: 'naive', label: 'Naive', note: 'It has no guard.', config: { guard: 'none' } },
      { name: 'locked', label: 'Locked', note: 'It waits for a lock.', config: {} },
    ],
    failures: [
      { name: 'nothing', label: 'Nothing', faults: () => [] },
      { name: 'repeat', label: 'Repeat', faults: () => [], config: () => ({ isRepeated: true }) },
    ],
    throughput: {
      label: 'Taken per second',
      mark: 'taken',
      scenario: { load: { clients: 1, fromMs: 0, perSecond: 40 }, healMs: 500 },
    },
    answerOf: (answer) => answer,
    timedAnswer: 'taken',
  },
})

export default lab
