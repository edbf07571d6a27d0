/** Follows what a live run offers: the examples of its client, and the command of its gateway. */
import { readFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { inDirectory, ServerProcess } from '@lockstep/servers'
import type { Page } from 'playwright-core'
import { expect, onTestFinished } from 'vitest'
import { type } from './lab.ts'

/** Sends an operation, and returns its outcome with the console's words. */
export async function outcomeOf(page: Page, send: string | (() => Promise<void>)): Promise<string> {
  const entries = page.getByTestId('console-output').locator('li[data-outcome]')
  const before = await entries.count()
  await (typeof send === 'string' ? type(page, send) : send())
  await entries.nth(before).waitFor()
  const entry = entries.first().and(page.locator(':not([data-outcome="invoke"])'))
  return `${await entry.getAttribute('data-outcome')}: ${await entry.innerText()}`
}

/** Repeats an operation until it succeeds, because a busy machine can make any of them time out. */
export async function succeeds(
  page: Page,
  send: Parameters<typeof outcomeOf>[1],
  answer = /^ok/,
): Promise<void> {
  await expect.poll(() => outcomeOf(page, send), { timeout: 90_000 }).toMatch(answer)
}

export async function clickEachExample(page: Page): Promise<void> {
  await page.locator('.console .example').first().waitFor()
  const examples = await page.locator('.console .example').all()
  expect(examples.length).toBeGreaterThan(1)
  for (const example of examples) await succeeds(page, () => example.click())
}

/** Runs the gateway's command in a shell as it stands, and returns what it prints. */
export async function runOfferedCommand(page: Page, input = ''): Promise<string> {
  const command = await page.getByTestId('gateway-command').textContent()
  // Debian keeps ZooKeeper's scripts off the path.
  const script = `PATH="$PATH${delimiter}/usr/share/zookeeper/bin"; printf %s "$0" | ${command}`
  return inDirectory(async (directory) => {
    const log = join(directory, 'output')
    const started = ServerProcess.launch({ file: 'sh', arguments: ['-c', script, input], log })
    onTestFinished(() => started.kill())
    await started.ended
    return readFile(log, 'utf8')
  })
}

/** Runs the offered `etcdctl put`, and reads its key on the page. */
export async function greetWithEtcdctl(page: Page): Promise<void> {
  await expect.poll(() => runOfferedCommand(page), { timeout: 90_000 }).toContain('OK')
  await succeeds(page, 'get greeting', /^ok.*hello/s)
}

/** Concludes the run, and returns its final verdict. */
export async function finalVerdict(page: Page): Promise<string | null> {
  await page.getByTestId('verdict').click()
  await page.getByTestId('conclude').click()
  const line = page.locator('[data-testid=verdict-line][data-stage=final]')
  // Each final sale waits for a lock that the user has left locked.
  return line.getAttribute('data-verdict', { timeout: 200_000 })
}
