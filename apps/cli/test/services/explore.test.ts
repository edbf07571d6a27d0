import { describe, expect, test } from 'vitest'
import { lockstep } from '../command.ts'

describe('explore', () => {
  test.for<[string, number, RegExp]>([
    [
      '--changes 0 --lost-disks 0 --set voters=2',
      0,
      /Exhausted[^]*lostDisks=0[^]*voters=2[^]*Left out/,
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
