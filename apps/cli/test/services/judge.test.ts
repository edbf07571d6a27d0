import { readFileSync } from 'node:fs'
import { readFile, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileLimits } from '@lockstep/check/files'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { lockstep } from '../command.ts'

const page = readFileSync(new URL('../../../../docs/guides/histories.md', import.meta.url), 'utf8')
const [history = '', session = '', model = ''] = Array.from(
  page.matchAll(/^```\w*\n(.*?)^```$/gms),
  ([, text]) => text,
)

test('the session of the manual prints what it says, and its page draws the cycle', async () => {
  await inDirectory(async (cwd) => {
    await writeFile(
      join(cwd, 'history.edn'),
      `\uFEFF${history.replaceAll('\n', '\r\n')}`,
      'utf16le',
    )
    const [command = '', ...printed] = session.split('\n')
    const words = [...command.split(' ').slice(3), '--html', 'page.html']
    expect(await lockstep(words, { cwd })).toMatchObject({ code: 1, stdout: printed.join('\n') })
    expect(await readFile(join(cwd, 'page.html'), 'utf8')).toContain('2. rw on y')
  })
})

test("the manual's own model judges the input", async () => {
  await inDirectory(async (cwd) => {
    const source = new URL(import.meta.resolve('@lockstep/check'))
    await writeFile(join(cwd, 'queue.mjs'), model.replace('@lockstep/check', source.href))
    const input = ['enqueue', 'dequeue']
      .map((f) => `{:type :invoke :f :${f} :value 1} {:type :ok :value 1}`)
      .join('\n')
    const { code, stdout } = await lockstep(['judge', '-', '--model', 'queue.mjs', '--json'], {
      cwd,
      input,
    })
    expect([code, JSON.parse(stdout).verdict]).toEqual([0, 'holds'])
  })
})

test.for([
  [4, '{:type :invoke :f :add :value 1}', /^unknown /],
  [2, '{:type :invoke}\n{:type :ok', /The input, line 2: /],
  [1, '{:type :invoke :f :read} {:type :ok :value ["\\u009b2J"]}', /returned "\uFFFD2J"/],
] as const)('the exit code is %i for %j', async ([code, input, said]) => {
  const ended = await lockstep(['judge', '-', '--model', 'set'], { input })
  expect([ended.code, ended.stdout + ended.stderr]).toEqual([code, expect.stringMatching(said)])
})

test('a file past the limit is refused unread, and a full heap is no crash', async () => {
  await inDirectory(async (cwd) => {
    await writeFile(join(cwd, 'large.edn'), '')
    await truncate(join(cwd, 'large.edn'), fileLimits.fileLengthMax + 1)
    expect(await lockstep(['judge', 'large.edn', '--model', 'set'], { cwd })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('more than 512 MiB'),
    })
    const input = '{:type :invoke :f :write :value 1} {:type :ok}\n'.repeat(300_000)
    await writeFile(join(cwd, 'long.edn'), input)
    const env = { NODE_OPTIONS: '--max-old-space-size=64' }
    expect(
      await lockstep(['judge', 'long.edn', '--model', 'cas-register'], { cwd, env }),
    ).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('larger heap'),
    })
  })
})

test("a live run's history needs no model, and every other one does", async () => {
  await inDirectory(async (cwd) => {
    const lines = [
      { lockstep: 'history', v: 1, lab: 'raft', checks: [{ events: 4, finalFrom: 2 }] },
      { type: 'invoke', at: 1, client: 'you', id: 1, op: { type: 'put', key: '票', value: '一' } },
      { type: 'ok', at: 2, client: 'you', id: 1, value: { type: 'done' } },
      { type: 'invoke', at: 3, client: 'final', id: 2, op: { type: 'get', key: '票' } },
      { type: 'ok', at: 4.5, client: 'final', id: 2, value: { type: 'value', value: null } },
    ]
    await writeFile(join(cwd, 'live.jsonl'), lines.map((line) => JSON.stringify(line)).join('\n'))
    expect(await lockstep(['judge', 'live.jsonl', '--html', 'page.html'], { cwd })).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^violated {2}Not linearizable: key 票.*line 4 +final/s),
    })
    expect(await readFile(join(cwd, 'page.html'), 'utf8')).toContain('票')
    expect(await lockstep(['judge', '-'], { input: history })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('needs --model'),
    })
  })
})
