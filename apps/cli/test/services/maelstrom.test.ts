import { once } from 'node:events'
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { NodeLogs } from '../../src/maelstrom/node-logs.ts'
import { lockstep, startLockstep } from '../command.ts'

const main = fileURLToPath(import.meta.resolve('@lockstep/testing/maelstrom/main'))
const directory = await temporaryDirectory('lockstep-maelstrom-')
const cwd = directory.path
afterAll(() => directory.remove())

const argsOf = (flags: string, bin = `"${process.execPath}" "${main}"`): string[] => [
  'maelstrom',
  'test',
  '--bin',
  bin,
  ...flags.split(' '),
]

describe.concurrent('maelstrom test', () => {
  test('prints the figures of a right node', async () => {
    const flags = '--node-count 2 --concurrency 2n --time-limit 0.5 --rate 50 --recovery-time 0.5'
    const { code, stdout } = await lockstep(argsOf(`-w broadcast ${flags} broadcast`), { cwd })
    expect(stdout).toMatch(/^Messages +\d+\.\d\d per operation/m)
    const [exit, said] = stdout.includes('the machine was overloaded')
      ? [4, /The result is unknown.\n$/]
      : [0, /^Stable latency +median[^]*Everything looks good!\n$/m]
    expect([code, stdout]).toEqual([exit, expect.stringMatching(said)])
  })

  test('fails a wrong node, and keeps its log and its run', async () => {
    const flags = '-w echo --node-count 1 --time-limit 0.3 --store wrong --key-count 2 --json'
    const { code, stdout } = await lockstep(argsOf(`${flags} echo wrong`), { cwd })
    const { verdict, notes, run } = JSON.parse(stdout)
    expect([code, verdict.by]).toEqual([1, 'echo'])
    expect(notes).toContain('keyCount has no effect on the workload echo')
    expect(await readFile(join(cwd, 'wrong/n0.log'), 'utf8')).toMatch(/^started as \d+\n$/)

    const play = startLockstep(['play', run, '--port', '0'], { cwd })
    try {
      const [url = ''] = /http\S+\?view=run$/.exec(await play.line('Lockstep is at')) ?? []
      expect(await (await fetch(new URL('run', url))).json()).toMatchObject({ verdict })
    } finally {
      play.child.kill()
      await play.finished
    }
  })

  test('repeats a test until one does not pass, on the named nodes', async () => {
    const flags = '-w echo --nodes left -n right --time-limit 0.3 --test-count 2 --seed 7 --json'
    const more = '--store twice --log-net-recv echo'
    const { stdout, stderr } = await lockstep(argsOf(`${flags} ${more}`), { cwd })
    const { verdict, tests, seed, notes } = JSON.parse(stdout)
    expect([tests === 2 || verdict.by === 'overload', seed - tests]).toEqual([true, 6])
    expect(stderr).toMatch(/^recv: .*"node_ids":\["left","right"\]/m)
    expect(notes).toContainEqual(expect.stringMatching(/^In Maelstrom, `--log-net-send`/))
  })

  test('sends nothing at a rate of 0, and says that nothing was checked', async () => {
    const flags = '--node-count 1 --concurrency 2n --time-limit 0.3 --rate 0 --store idle lin-kv'
    const { code, stdout } = await lockstep(argsOf(flags), { cwd })
    expect([code, stdout]).toEqual([
      4,
      expect.stringMatching(/^Note +In Maelstrom, a test without/m),
    ])
  })

  test('says what replaces serve', async () => {
    const { code, stderr } = await lockstep(['maelstrom', 'serve'], { cwd })
    expect([code, stderr]).toEqual([2, expect.stringContaining('lockstep play')])
  })

  test.for([
    ['--store a', './missing', 2, /^lockstep: Cannot start .\/missing: there is no such file.\n$/],
    ['--store b --node-count 1', 'sh -c "echo oops >&2; exit 3"', 1, /n0 exited with code 3: oops/],
    ['--nemesis flood', 'cat', 2, /Choose from partition, kill/],
  ] as const)('refuses %s with %s', async ([flags, bin, exit, said]) => {
    const { code, stderr } = await lockstep(argsOf(flags, bin), { cwd })
    expect([code, stderr]).toEqual([exit, expect.stringMatching(said)])
  })

  test('leaves no grandchild behind after Ctrl-C', async () => {
    const bin = "sh -c 'sleep 100 & echo $! >&2; wait'"
    const flags = '--node-count 1 --log-stderr --store interrupted'
    const { child, finished } = startLockstep(argsOf(flags, bin), { cwd })
    const [, pid] = /n0: (\d+)/.exec(String(await once(child.stderr!, 'data')))!
    const stateOf = (): Promise<string> => readFile(`/proc/${pid}/stat`, 'utf8').catch(() => 'gone')
    expect(await stateOf()).toMatch(/\) [RSD] /)
    child.kill('SIGINT')
    expect((await finished).code).toBe(130)
    // A container may have no process that reaps orphans.
    await vi.waitFor(async () => expect(await stateOf()).toMatch(/^gone$|\) Z /), 10_000)
  })
})

test('a log in Chinese ends at 10 MB too', async () => {
  const logs = new NodeLogs(join(cwd, 'long'), false)
  for (let line = 0; line < 4_000; line++) logs.add('n0', '中'.repeat(1_000))
  logs.close()
  expect((await stat(join(cwd, 'long/n0.log'))).size / 1e6).toBeCloseTo(10, 1)
})
