import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { inDirectory } from '@lockstep/servers'
import { lockstep } from '../../command.ts'

interface Report {
  readonly verdict: { readonly is: string; readonly by?: string; readonly text: string }
  readonly speed: unknown
  readonly found?: { readonly file: string; readonly command: string; readonly link: string }
}

async function swarm(...args: string[]): Promise<Report & { readonly code: number | null }> {
  const { code, stdout } = await lockstep(['swarm', 'raft', ...args, '--json'])
  return { ...JSON.parse(stdout), code }
}

async function alikeForAnyWorkers(args: readonly string[]) {
  const { speed: _, ...one } = await swarm(...args, '--workers', '1')
  const { speed: __, ...three } = await swarm(...args, '--workers', '3')
  expect(three).toEqual(one)
  return one
}

describe('swarm', () => {
  test('a flaw is found by any number of workers, made small, and replayed from its file and its link', async () => {
    await inDirectory(async (directory) => {
      const out = join(directory, 'found.json')
      const args = ['--runs', '300', '--flaw', 'vote-twice', '--out', out]
      const { code, verdict, found } = await alikeForAnyWorkers(args)
      expect(verdict.is).toBe('violated')
      expect(code).toBe(0)
      expect(found).toMatchObject({ file: out, command: `npx lockstep run ${out}` })
      for (const target of [out, `#${found?.link}`]) {
        const replay = await lockstep(['run', target, '--json'])
        expect(JSON.parse(replay.stdout).verdict).toEqual(verdict)
        expect(replay.code).toBe(0)
      }
      expect(JSON.parse(await readFile(out, 'utf8'))).toMatchObject({ flaws: ['vote-twice'] })
    })
  })

  test('a swarm that holds is the same for any number of workers', async () => {
    const report = await alikeForAnyWorkers(['--runs', '24'])
    expect(report).toMatchObject({ code: 0, verdict: { is: 'holds' } })
  })

  test('the number of nodes and the settings reach the runs', async () => {
    await inDirectory(async (directory) => {
      const out = join(directory, 'found.json')
      const chosen = [
        '--nodes',
        '2',
        '--set',
        'observers=1',
        '--set',
        'work.timeoutMs=2345',
        '--flaw',
        'counter-runs-over',
      ]
      await lockstep(['swarm', 'zab', ...chosen, '--out', out])
      const { nodes, config, work } = JSON.parse(await readFile(out, 'utf8'))
      expect([nodes <= 2, config]).toMatchObject([true, { observers: 1, counterMax: 8 }])
      expect(work.timeoutMs).toBe(2345)
    })
  })

  test('a setting that the lab does not have is refused', async () => {
    const { code, stderr } = await lockstep(['swarm', 'zab', '--set', 'colour=red'])
    expect(stderr).toContain('colour')
    expect(code).toBe(2)
  })

  test('a kind of fault that there is not is refused with those that there are', async () => {
    const { code, stderr } = await lockstep(['swarm', 'raft', '--fault', 'flood'])
    expect(stderr).toMatch(/Choose one of: crash, stop, .*lose-disk/)
    expect(code).toBe(2)
  })

  test('a flaw that no run finds ends with exit code 1', async () => {
    const { code, verdict } = await swarm('--runs', '1', '--flaw', 'snapshot-without-configuration')
    expect(verdict.is).toBe('holds')
    expect(code).toBe(1)
  })
})
