import { inDirectory } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { lockstep } from '../command.ts'

describe('explore', () => {
  test('a counterexample replays to the same violation from its file and its link', async () => {
    await inDirectory(async (cwd) => {
      const args = ['explore', 'raft', '--flaw', 'heal-as-follower', '--json']
      const { code, stdout } = await lockstep(args, { cwd })
      const { verdict, found, ...report } = JSON.parse(stdout)
      expect(code).toBe(0)
      expect(report).toMatchObject({
        end: 'counterexample',
        asExpected: true,
        bounds: { nodes: 2 },
        swarm: { firstSeed: 1, runs: 0 },
        searches: expect.arrayContaining([
          expect.objectContaining({ name: 'two-voters', end: 'counterexample' }),
        ]),
      })
      for (const target of [found.file, `#${found.link}`]) {
        const replay = await lockstep(['run', target, '--json'], { cwd })
        expect(JSON.parse(replay.stdout).verdict).toEqual(verdict)
      }
    })
  })

  test.for<[string, number, RegExp]>([
    [
      '--changes 0 --lost-disks 0 --set voters=2',
      0,
      /Exhausted[^]*lostDisks=0[^]*voters=2[^]*Left out/,
    ],
    [
      '--depth 1',
      0,
      /unknown by explore, no violation found[^]*Complete up to depth 1[^]*half-log: complete/,
    ],
    [
      '--search votes --search two-voters',
      0,
      /no violation found, as expected[^]*of 2 searches[^]*votes: exhausted/,
    ],
    [
      '--search two-voters --steps 1',
      0,
      /swarm found no violation in 1 run[^]*--seed 1 --steps \d+[^]*injected: /,
    ],
    ['--search vote', 2, /no search 'vote'. It has: bootstrap/],
    [
      '--flaw vote-twice --bound cuts=0',
      1,
      /no violation found, but the expected verdict is 'violated'/,
    ],
    ['--bound bootstraps=0', 1, /unknown by explore[^]*never reached.*'became leader'/],
    ['--bound laps=1', 2, /no bound 'laps'. It has: nodes/],
    ['--nodes 0', 2, /nodes: expected at least 1/],
    ['--set voter=2', 2, /config.voter/],
  ])('with %s ends with the code %i', async ([args, code, said]) => {
    const ended = await lockstep(['explore', 'raft', ...args.split(' ')])
    expect(ended.stdout + ended.stderr).toMatch(said)
    expect(ended.code).toBe(code)
  })
})
