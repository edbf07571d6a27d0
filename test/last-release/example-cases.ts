// `examples.ts` copies this file into the release, so it imports nothing of the repository.
import { spawn, spawnSync, type SpawnSyncReturns } from 'node:child_process'
import { once } from 'node:events'
import { globSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const root = join(import.meta.dirname, '../..')

interface Block {
  readonly code: string
  /** The name of its file, from the line before it or from a comment in its first line. */
  readonly name: string | undefined
}

function blocksOf(page: string): readonly Block[] {
  const text = readFileSync(join(root, page), 'utf8')
  const blocks = text.matchAll(/(?:^`([\w-]+\.ts)`\n\n)?^```ts\n([^]*?)^```/gm)
  return Array.from(blocks, ([, name, code = '']) => ({
    code,
    name: name ?? /^\/\/ ([\w-]+\.ts)\n/.exec(code)?.[1],
  }))
}

/** A new folder with the files that a page names. */
function projectOf(page: string): string {
  const folder = mkdtempSync(join(root, 'examples/project-'))
  for (const { name, code } of blocksOf(page)) if (name) writeFileSync(join(folder, name), code)
  return folder
}

function node(cwd: string, ...args: readonly string[]): SpawnSyncReturns<string> {
  const env = { ...process.env, FORCE_COLOR: '0' }
  const options = { cwd, env, encoding: 'utf8', timeout: 300_000 } as const
  return spawnSync(process.execPath, args, options)
}

const pages = globSync(
  ['{packages,apps}/*/README.md', 'docs/guides/raft.md', 'docs/reference/zab.md'],
  { cwd: root },
)
const examples = pages.toSorted().flatMap((page) =>
  blocksOf(page).flatMap(({ code }, at) => {
    const promised = Array.from(code.matchAll(/console\.log\(.*\/\/ (.+)/g), ([, line]) => line)
    return promised.length > 0 ? [{ page, code, promised, place: at + 1 }] : []
  }),
)

test.each(examples)('example $place of $page prints what it says', ({ page, code, promised }) => {
  const folder = projectOf(page)
  writeFileSync(join(folder, 'example.ts'), code)
  const { status, stdout, stderr } = node(folder, 'example.ts')
  expect(status === 0 ? stdout.trim().split('\n') : stderr).toEqual(promised)
})

test("a swarm breaks the lab in the simulator's README, and its failure replays", () => {
  const folder = projectOf('packages/sim/README.md')
  const lockstep = join(root, 'apps/cli/bin/lockstep.js')
  for (const line of ['swarm ./my-lab.ts --out failure.json', 'run failure.json --lab ./my-lab.ts'])
    expect(node(folder, lockstep, ...line.split(' ')).stdout).toContain(
      'violated by linearizability',
    )
})

test('the shop that `lockstep init` copied sells', async () => {
  const cwd = join(root, 'examples/shop')
  const shop = spawn(process.execPath, ['node/main.ts'], { cwd })
  const closed = once(shop, 'close')
  onTestFinished(async () => {
    shop.kill('SIGKILL')
    await closed
  })
  let output = ''
  for (const stream of [shop.stdout, shop.stderr]) stream.on('data', (text) => (output += text))
  await expect.poll(() => output, { timeout: 200_000 }).toMatch(/page: \S+\n/)
  const response = await fetch(`${/page: (\S+)/.exec(output)?.[1]}/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '{ "buyer": 1 }',
  })
  expect(await response.json()).toMatchObject({ is: 'placed' })
})
