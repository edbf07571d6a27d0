import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findProgram, isAvailable, temporaryDirectory } from '@lockstep/servers'
import { afterAll, describe, expect, test } from 'vitest'
import { lockstep } from '../../command.ts'

const manual = await readFile(
  join(import.meta.dirname, '../../../../../docs/guides/any-language.md'),
  'utf8',
)
const directory = await temporaryDirectory('lockstep-any-language-')
const hasJava = isAvailable(
  'java',
  findProgram('javac') !== undefined,
  'Install a JDK, 25 or later.',
)
const hasPython = isAvailable('python', findProgram('python3') !== undefined, 'Install python3.')
afterAll(() => directory.remove())

/** The block of code that follows a text of the manual. */
function codeAfter(text: string): string {
  return /```\w+\n([^]*?)```/.exec(manual.slice(manual.indexOf(text)))?.[1] ?? ''
}

async function folder(name: string): Promise<string> {
  const cwd = join(directory.path, name)
  await mkdir(cwd)
  return cwd
}

describe.concurrent('the manual', () => {
  test.runIf(hasJava)('leads from an empty folder to a bug in Java', async () => {
    const cwd = await folder('java')
    const challenge = (...args: string[]) => lockstep(['challenge', 'unique-ids', ...args], { cwd })
    expect((await challenge('--language', 'java', '--lang', 'zh')).stdout).toContain('Main.java')
    const file = join(cwd, 'Main.java')
    const starter = await readFile(file, 'utf8')
    const own = /  int issued = 0;[^]*?\n  \}\n/
    await writeFile(file, `\ufeff${starter.replace(own, codeAfter('the constructor of `Main`'))}`)
    const { code, stdout } = await challenge('Main.java')
    expect([code, stdout]).toEqual([
      1,
      expect.stringMatching(/^Code +Main.java:13: n1 answered Next/m),
    ])

    await writeFile(file, starter.replace('issued++', 'isued++'))
    expect((await challenge('Main.java')).stdout).toMatch(
      /^Code +Main.java:14: The code does not compile: cannot find symbol\nOutput +Main.java:14: /m,
    )
  })

  test.runIf(hasJava)('takes Java in GBK, with a package and a class before Main', async () => {
    const cwd = await folder('gbk')
    const challenge = (...args: string[]) => lockstep(['challenge', 'unique-ids', ...args], { cwd })
    await challenge('--language', 'java')
    const file = join(cwd, 'Main.java')
    const nested = 'self.sleep(5).thenApply(slept -> self.sync())'
    const code = (await readFile(file, 'utf8'))
      .replace('public class Main', 'record Vote(int term) {} public class Main')
      .replace('Node.serve', 'System.out.println("early"); Node.serve')
      .replace('issued++', `{ System.out.println("\xd6\xd0"); return ${nested}; }`)
    await writeFile(file, `package com.example; ${code}`, 'latin1')
    const { stdout } = await challenge('Main.java', '--lang', 'zh')
    expect(stdout).toMatch(/^代码 +Main.java:14: .*改成 thenCompose（节点 n\d，Next 的处理函数）$/m)
    expect(stdout).toMatch(/ \d+ ms {2}n\d: 中\n[^]* \d+ ms {2}n\d: 第 14 行/)
  })

  test.runIf(hasPython)('has a stepped program that is graded', async () => {
    const cwd = await folder('python')
    await writeFile(join(cwd, 'steps.py'), codeAfter('`steps.py`'))
    const { code, stdout, stderr } = await lockstep(
      ['challenge', 'unique-ids', '--bin', 'python3 steps.py'],
      { cwd },
    )
    expect([code, stdout]).toEqual([1, expect.stringContaining('Two operations returned 0')])
    expect(stderr).toMatch(/^Found a violation/)
    expect(stdout).toMatch(/^Nodes [^]*Sent to \w+: NextReply 0$/m)
    const saved = await readFile(join(cwd, /lockstep play (\S+)/.exec(stdout)?.[1] ?? ''), 'utf8')
    expect(JSON.parse(saved).verdict.text).toBe('Two operations returned 0')
  })

  test.runIf(hasPython)('has a program for Maelstrom that runs', async () => {
    const cwd = await folder('maelstrom')
    await writeFile(join(cwd, 'ids.py'), codeAfter('`ids.py`'))
    const flags = '-w unique-ids --node-count 2 --time-limit 0.3 --rate 100'.split(' ')
    const { stdout } = await lockstep(['maelstrom', 'test', '--bin', 'python3 ids.py', ...flags], {
      cwd,
    })
    expect(stdout).toMatch(/Unique: \d+ ids/)
  })
})

test('a rule takes no program', async () => {
  const { code, stderr } = await lockstep(['challenge', 'raft-vote', '--bin', 'cat'])
  expect([code, stderr]).toEqual([2, expect.stringContaining('takes only TypeScript')])
})
