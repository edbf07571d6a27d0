/** The runs of `lockstep explore` that take every search of Raft. */
import { inDirectory } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { lockstep } from '../../command.ts'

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

  test('with --depth 1 ends with the code 0', async () => {
    const { code, stdout } = await lockstep(['explore', 'raft', '--depth', '1'])
    expect(stdout).toMatch(
      /unknown by explore, no violation found[^]*Complete up to depth 1[^]*half-log: complete/,
    )
    expect(code).toBe(0)
  })
})
