import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, describe, expect, test } from 'vitest'
import { commandOf } from '../../src/children/command.ts'
import { type Command, testProgram } from '../../src/index.ts'

const main = fileURLToPath(import.meta.resolve('@lockstep/testing/maelstrom/main'))
const brief = { nodeCount: 2, timeLimitMs: 600, rate: 50, recoveryMs: 500 } as const
const directory = await temporaryDirectory('lockstep-maelstrom-')
afterAll(() => directory.remove())

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

describe.concurrent('real processes', () => {
  test('use a service, and are gone afterwards', async () => {
    const pids: number[] = []
    const { verdict, figures } = await testProgram(
      [process.execPath, main, 'kafka'],
      { workload: 'kafka', ...brief, topology: 'line' },
      { onLog: (_, line) => pids.push(Number(/started as (\d+)/.exec(line)?.[1])) },
    )
    // An overloaded machine puts its own sentence before this one.
    expect(verdict.text).toContain('Consistent logs')
    expect(figures.serverMessages).toBeGreaterThan(10)
    expect(pids.map(isAlive)).toEqual([false, false])
  })

  test('are told that seq-kv may be stale, if they fail with it', async () => {
    const { notes } = await testProgram([process.execPath, main, 'lin-kv', 'wrong'], {
      workload: 'lin-kv',
      ...brief,
      availability: 1,
    })
    expect(notes).toContainEqual(expect.stringMatching(/^seq-kv may serve a read from a stale/))
  })

  test.runIf(process.platform === 'linux')('can open their standard streams by name', async () => {
    const script = `"${process.execPath}" "${main}" echo </dev/stdin >/dev/stdout 2>/dev/stderr`
    const logs: string[] = []
    const { figures } = await testProgram(
      ['sh', '-c', script],
      { workload: 'echo', ...brief },
      { onLog: (_, line) => logs.push(line) },
    )
    expect([figures.operations.ok > 0, logs.length]).toEqual([true, 2])
  })

  test('are killed and started again', async () => {
    const pids = new Set<string>()
    const controller = new AbortController()
    const onLog = (_: string, line: string): void => {
      if (pids.add(line).size === 2) controller.abort(new Error('restarted'))
    }
    const running = testProgram(
      [process.execPath, main, 'echo'],
      { workload: 'echo', nodeCount: 1, nemesis: ['kill'], nemesisIntervalMs: 400 },
      { onLog, signal: controller.signal },
    )
    await expect(running).rejects.toThrow('restarted')
  })
})

describe.concurrent('a mistake gets one sentence', () => {
  const once = { workload: 'echo', nodeCount: 1 } as const
  const sh = (script: string): Command => ['sh', '-c', script]

  test.for([
    ['an early exit', sh('true'), /^n0 exited with code 0: a node must keep reading/],
    [
      'a crash',
      sh('echo "a.go:3:1: undefined: x" >&2; exit 2'),
      /^n0 exited with code 2: a.go:3:1/,
    ],
    ['a log on stdout', sh('echo hello; cat'), /^Line 1 of n0's stdout is not JSON/],
    ['an endless line', sh('yes | tr -d "\n"'), /^n0 printed a line of more than/],
    ['a missing file', ['./missing'], /there is no such file/],
    ['a path through a file', [join(main, 'x')], /there is no such file/],
    ['a missing command', ['no-such-command-here'], /nor on the PATH/],
    ['a directory', [directory.path], /it is a directory/],
  ] as const)('%s', async ([, command, said]) => {
    await expect(testProgram(command, once)).rejects.toThrow(said)
  })

  test.for([
    ['tac', /^n0 did not answer init within 1 s: .* flush stdout after each reply/],
    ['cat >/dev/null', /check that it reads stdin/],
    ['printf {}; cat >/dev/null', /does not end with a newline: \{\}/],
  ] as const)('the silence of %s', async ([script, said]) => {
    await expect(testProgram(sh(script), once, { initTimeoutMs: 1_000 })).rejects.toThrow(said)
  })

  test.for([
    ['node 张三\u3000作业.js', ['node', '张三\u3000作业.js']],
    ["node O'Neil.js --name O'Hara", ['node', "O'Neil.js", '--name', "O'Hara"]],
    [`java -Dname='a b' "it's"\t'c d'`, ['java', '-Dname=a b', "it's", 'c d']],
  ] as const)('the words of %s', ([text, words]) => {
    expect(commandOf(text)).toEqual(words)
  })

  test('a wrong path with spaces', async () => {
    const folder = join(directory.path, '我的 作业')
    await mkdir(folder)
    await expect(testProgram(commandOf(folder), once)).rejects.toThrow('作业: it is a directory')
    const missing = testProgram(commandOf(join(folder, 'a.py')), once)
    await expect(missing).rejects.toThrow('a.py: there is no such file')
  })

  test.for([
    ['Main.java', 0o644, /run it with --bin "java .*Main.java"/],
    ['my node.py', 0o644, /--bin "python3 '.*my node.py'"/],
    ['my node', 0o644, /chmod \+x/],
    ['windows.sh', 0o755, /carriage return/],
  ] as const)('the file %s', async ([name, mode, said]) => {
    const file = join(directory.path, name)
    await writeFile(file, '#!/bin/sh\r\n', { mode })
    await expect(testProgram(commandOf(file), once)).rejects.toThrow(said)
  })
})
