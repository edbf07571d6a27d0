import { raftLab } from '@lockstep/raft/lab'
import { GrpcClient } from '@lockstep/testing/etcd-client'
import { expect, onTestFinished, test } from 'vitest'
import { drawSeldom, findChromium, Playground } from './browser.ts'
import { goLive } from './lab.ts'

test.runIf(findChromium())(
  'a live run of Raft shows how an etcd client connects, and what it does',
  async () => {
    const playground = await Playground.start()
    onTestFinished(() => playground.end())
    const lesson = raftLab.experiments.find(({ scenario }) => scenario.nodes === 3)
    const { page, errors } = await playground.open(`?view=lab&experiment=${lesson?.id}`)
    page.setDefaultTimeout(90_000)
    await drawSeldom(page)
    await goLive(page)
    const command = page.getByTestId('gateway-command')
    const client = new GrpcClient(/http:[^, ]+/.exec(await command.innerText())?.[0] as string)
    onTestFinished(() => client.close())
    await client.watch('<b>watched')
    await expect.poll(() => client.put('果', 'apple'), { timeout: 90_000 }).toHaveProperty('header')
    const shown = page.getByTestId('outside-clients')
    await shown.getByText('<b>watched', { exact: true }).waitFor()
    await shown.getByRole('button', { name: /Put 果.*OK/ }).click()
    expect(errors).toEqual([])
  },
)
