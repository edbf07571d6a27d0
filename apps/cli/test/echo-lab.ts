import { defineLab, type Lab, paced } from '@lockstep/sim'
import * as v from 'valibot'

interface Config {
  readonly waitMs: number
  readonly fate: 'holds' | 'violated' | 'unknown'
}

/** What a test can see of the runs in its own process. `onRun` is called as each one starts. */
export const probe: { onRun: () => void } = { onRun: () => {} }

/** An operation takes `waitMs` plus the seed. Under even seeds, the verdict is `fate`. */
const lab: Lab = defineLab<Config, unknown, Config['fate']>({
  name: 'echo',
  config: { waitMs: 10, fate: 'holds' },
  configSchema: v.partial(
    v.strictObject({
      waitMs: v.pipe(v.number(), v.minValue(1), v.maxValue(100)),
      fate: v.picklist(['holds', 'violated', 'unknown']),
    }),
  ),
  flaws: [{ name: 'harmless', text: 'Changes nothing.' }],
  form: { blank: { load: { clients: 1, fromMs: 0, thinkMs: 100 }, healMs: 1_000 } },
  scenario: { nodes: 1, faults: [] },
  build: () => ({
    start: () => probe.onRun(),
    receive() {},
    timeout() {},
    view: () => ({}),
  }),
  client: paced(async (_, { port, scenario: { config, seed } }) => {
    await port.sleep(config.waitMs + seed)
    return { type: 'ok', value: seed % 2 === 0 ? config.fate : 'holds' }
  }),
  judges: [
    {
      name: 'fate',
      judge: (history) => {
        const is = history.find((event) => event.type === 'ok')?.value ?? 'holds'
        return is === 'holds' ? undefined : { is, by: 'fate', text: 'It was fated' }
      },
    },
  ],
})

export default lab
