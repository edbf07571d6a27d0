import { encodeLink, writeOut } from '@lockstep/sim'
import { openingScenario } from '@lockstep/sim/internal'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { labs } from '../../../src/areas.ts'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { goLive, open } from '../lab.ts'
import {
  clickEachExample,
  finalVerdict,
  greetWithEtcdctl,
  runOfferedCommand,
  succeeds,
} from '../offered-commands.ts'

/** Each lab as it opens, and like each other product. */
const openings = labs.flatMap((lab) =>
  (lab.form?.presets?.filter(({ checked }) => checked) ?? [undefined]).map(
    (preset) => [lab.name, preset?.name, lab] as const,
  ),
)

describe.skipIf(!findChromium())('a live run', { timeout: 300_000 }, () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.each(openings)(
    'of %s like %s holds after each command that it offers',
    async (name, like, lab) => {
      const { load: _load, ...scenario } = openingScenario(lab, like)
      const link = encodeLink({ ...scenario, healMs: 100, quietMs: 100 })
      const { page, errors } = await playground.open(`?view=lab#${link}`)
      onTestFinished(() => page.close())
      // On busy cores, processes take long to start.
      page.setDefaultTimeout(90_000)
      await drawSeldom(page)
      await goLive(page)
      await open(page, 'setup')
      if (lab.form?.presets !== undefined || lab.form?.designs !== undefined)
        await page.getByTestId('what-runs').waitFor()
      // Where the cards have buttons, the console has none. Some of these lines leave a lock or a transfer open.
      const { console } = lab.views
      const { buttons, examples = [] } = console.byHand?.(writeOut(lab, scenario)) ?? {}
      const typed = [...console.examples.slice(0, 3), ...examples]
      if (buttons === undefined) await clickEachExample(page)
      else for (const line of typed) await succeeds(page, line)
      if (name === 'raft') await greetWithEtcdctl(page)
      else if (name === 'zk') {
        const input = 'create /greeting hello\ncreate -s /turn- first\nset / root\nquit\n'
        const turn = /Created (\/turn-\d+)/.exec(await runOfferedCommand(page, input))?.[1]
        await succeeds(page, 'latest /greeting', /^ok.*hello/s)
        await succeeds(page, `latest ${turn}`, /^ok.*first/s)
        await succeeds(page, 'latest /', /^ok.*root/s)
      }
      expect(await finalVerdict(page)).toBe('holds')
      expect(errors).toEqual([])
    },
  )
})
