import { writeOut } from '@lockstep/sim'
import { op, WireClient } from '@lockstep/testing/zookeeper-client'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { drawSeldom, findChromium, Playground } from './browser.ts'
import { goLive, open } from './lab.ts'
import { succeeds } from './offered-commands.ts'

/**
 * A lesson that can go live, and whose cluster outlives the crash of its last node at any moment. A flaw, a
 * bootstrap by a majority or a fault of another node could leave it without a quorum.
 */
function healthyLessonOf(lab: ReturnType<typeof labNamed>) {
  const healthy = [3, 2].flatMap((nodes) =>
    lab.experiments.filter(({ scenario }) => {
      const { flaws, faults, config } = writeOut(lab, scenario)
      const isSound = flaws.length === 0 && Reflect.get(config, 'foundedBy') !== 'majority'
      const sparesOthers = faults.every((fault) => Reflect.get(fault, 'node') === `n${nodes}`)
      return scenario.nodes === nodes && isSound && sparesOthers && !lab.live?.refuses?.(config)
    }),
  )
  return healthy.find(({ scenario }) => writeOut(lab, scenario).faults.length === 0) ?? healthy[0]
}

describe.skipIf(!findChromium())('the live run of a lesson', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  // `services/long/labs.test.ts` kills a node of every lab.
  test('of raft starts a cluster that outlives a node', async () => {
    const lab = labNamed('raft')
    const lesson = healthyLessonOf(lab)
    // The examples of the console name n1, if they name a node.
    const nodes = lab.processes(writeOut(lab, lesson.scenario)).filter(({ is }) => is === 'node')
    const last = nodes.at(-1)?.id
    const { page, errors } = await playground.open(`?view=lab&experiment=${lesson?.id}`)
    onTestFinished(() => page.close())
    // On busy cores, processes take long to start.
    page.setDefaultTimeout(90_000)
    await drawSeldom(page)
    await goLive(page)

    const [line = ''] = lab.views.console.examples
    // A bootstrap needs every node.
    await succeeds(page, line)

    const victim = (state: string) => page.locator(`[data-node="${last}"][data-status="${state}"]`)
    await victim('up').click()
    await page.getByRole('menuitem', { name: /^Kill / }).click()
    await victim('down').waitFor()

    await succeeds(page, line)
    expect(errors).toEqual([])
  })

  test('of zk shows how a ZooKeeper client connects, and what it does', async () => {
    const lesson = labNamed('zk').experiments[0]
    const { page, errors } = await playground.open(`?view=lab&experiment=${lesson?.id}`)
    onTestFinished(() => page.close())
    page.setDefaultTimeout(90_000)
    await drawSeldom(page)
    await goLive(page)
    await open(page, 'setup')
    const port = Number((await page.getByTestId('gateway-command').innerText()).split(':').at(-1))
    const writes = async () => {
      const client = await WireClient.open(port)
      await client.ask(op.exists('/<b>watched', true))
      return (await client.ask(op.create('/', '', 2))).error
    }
    await expect.poll(writes, { timeout: 90_000 }).toBe(0)
    const shown = page.getByTestId('outside-clients')
    await shown.getByText('/<b>watched', { exact: true }).first().waitFor()
    await shown.getByRole('button', { name: /create \/.*ok, zxid/ }).click()
    expect(errors).toEqual([])
  })
})
