import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { raftLab } from '@lockstep/raft/lab'
import { inDirectory } from '@lockstep/servers'
import { encodeLink } from '@lockstep/sim'
import { Command } from 'commander'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { redisAddressOf } from '../../src/campaign/redis-address.ts'
import { resolveTarget } from '../../src/target.ts'
import { withClusterOptions } from '../../src/terminal/running-cluster.ts'
import { shellWord } from '../../src/terminal/shell-word.ts'
import { readText } from '../../src/terminal/text-file.ts'

describe('--peers', () => {
  afterEach(() => void vi.unstubAllEnvs())

  const peersOf = (...words: string[]): unknown => {
    const command = new Command().exitOverride().configureOutput({ writeErr: () => {} })
    withClusterOptions(command, 'raft').action(() => {})
    return command.parse(words, { from: 'user' }).opts()['peers']
  }

  test('takes addresses and URLs, with the spaces and commas that people type', () => {
    expect(peersOf('--peers', ' n1 = a:1， n2=wss://b/x,\nn3=[::1]:3,n4=https://d:4')).toEqual({
      n1: 'ws://a:1/link',
      n2: 'wss://b/x',
      n3: 'ws://[::1]:3/link',
      n4: 'wss://d:4/link',
    })
  })

  test.for(['', 'a:1', '=a:1', 'n1=a', 'n1=ftp://a:1', 'n1=a:1,n1=a:2'])("refuses '%s'", (list) => {
    expect(() => peersOf('--peers', list)).toThrow(/is invalid/)
  })

  test('comes from the environment, unless a directory is named', () => {
    vi.stubEnv('LOCKSTEP_PEERS', 'n1=a:1')
    expect(peersOf()).toEqual({ n1: 'ws://a:1/link' })
    expect(peersOf('--cluster', 'data')).toBeUndefined()
    expect(() => peersOf('--cluster', 'data', '--peers', 'n1=a:1')).toThrow('not both')
  })
})

test('a file is read as editors and shells save it, or refused', async () => {
  const text = '{"键": 1}'
  const wide = Buffer.from(`\uFEFF${text}`, 'utf16le')
  await inDirectory(async (directory) => {
    const read = async (content: string | Buffer): Promise<string> => {
      await writeFile(join(directory, 'file'), content)
      return readText(join(directory, 'file'))
    }
    for (const content of [text, `\uFEFF${text}`, wide, Buffer.from(wide).swap16()]) {
      expect(await read(content)).toBe(text)
    }
    const inGbk = Buffer.from([0xbc, 0xfc])
    await expect(read(inGbk)).rejects.toThrow('Save it as UTF-8')
    await expect(readText(directory)).rejects.toThrow('cannot be read')
  })
})

test('a target may be a pasted link, an address of the page, or a file with # in its path', async () => {
  const scenario = { ...raftLab.scenario, seed: 77 }
  const link = encodeLink(scenario)
  await inDirectory(async (directory) => {
    const file = join(directory, 'run #1.json')
    await writeFile(file, JSON.stringify(scenario))
    const page = 'http://127.0.0.1:8080/'
    for (const target of [
      file,
      `${page}%23${link}。`,
      `${page}?experiment=raft-election#${link}`,
    ]) {
      expect((await resolveTarget(target, undefined)).scenario).toEqual(scenario)
    }
    const { experiment } = await resolveTarget(
      `${page}?experiment=raft-election&step=2 `,
      undefined,
    )
    expect(experiment?.id).toBe('raft-election')
  })
})

test.skipIf(process.platform === 'win32')('a path in a printed command is one word', () => {
  expect(['./a-b/实验.json', 'my lab.ts', "it's $HOME"].map(shellWord)).toEqual([
    './a-b/实验.json',
    "'my lab.ts'",
    "'it'\\''s $HOME'",
  ])
})

test('--redis names sentinels, and keeps the password out of messages', () => {
  expect(redisAddressOf('redis+sentinel://:hush@a,[::1]:7/main')).toMatchObject({
    hosts: 'a,[::1]:7',
    options: {
      name: 'main',
      sentinels: [
        { host: 'a', port: 26_379 },
        { host: '::1', port: 7 },
      ],
    },
  })
  expect(() => redisAddressOf('redis+sentinel://a,b')).toThrow('MASTER')
})
