import { readFile } from 'node:fs/promises'
import { findProgram, isAvailable } from '@lockstep/servers'
import { GrpcClient } from '@lockstep/testing/etcd-client'
import { expect, onTestFinished, test } from 'vitest'
import { judgeSaved } from '../../../src/live/verdict/judge-saved.ts'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { open, openTool } from '../lab.ts'
import { clickEachExample, finalVerdict, greetWithEtcdctl, succeeds } from '../offered-commands.ts'

const hasEtcdctl = isAvailable(
  'etcdctl',
  findProgram('etcdctl') !== undefined,
  "Debian's etcd-client brings it.",
)

test.runIf(findChromium() && hasEtcdctl)(
  'the first live cluster holds after each command that it offers, and shows its etcd clients',
  async () => {
    const playground = await Playground.start()
    onTestFinished(() => playground.end())
    const { page, errors } = await playground.open('')
    page.setDefaultTimeout(90_000)
    await drawSeldom(page)
    await page.getByTestId('way-live').click()
    await open(page, 'setup')
    const command = page.getByTestId('gateway-command')
    const client = new GrpcClient(/http:[^, ]+/.exec(await command.innerText())?.[0] as string)
    onTestFinished(() => client.close())
    await clickEachExample(page)

    await greetWithEtcdctl(page)
    await openTool(page, 'pictures')
    await page.getByTestId('tab-logs').click()
    await succeeds(page, 'put x 777')
    await page.getByRole('cell', { name: 'x=777' }).nth(2).waitFor()

    await client.watch('<b>watched')
    await expect.poll(() => client.put('果', 'apple'), { timeout: 90_000 }).toHaveProperty('header')
    await succeeds(page, 'get 果', /^ok.*apple/s)
    expect(await finalVerdict(page)).toBe('holds')
    await page.getByTestId('not-judged').getByText('wrote greeting, 果').waitFor()
    await open(page, 'share')
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByTestId('save-run').click(),
    ])
    const saved = await judgeSaved([await readFile(await download.path(), 'utf8')])
    expect(saved?.verdict.is).toBe('holds')

    const shown = page.getByTestId('outside-clients')
    await shown.getByText('<b>watched', { exact: true }).waitFor()
    await shown.getByRole('button', { name: /Put 果.*OK/ }).click()
    expect(errors).toEqual([])
  },
)
