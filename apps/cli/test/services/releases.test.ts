import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { commitAt } from '../../src/version.ts'
import { lockstep } from '../command.ts'

test('--version prints the version of the package, and the commit of a checkout', async () => {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8')
  const { version } = JSON.parse(manifest) as { readonly version: string }
  const commit = commitAt(new URL('../../../..', import.meta.url))
  const stdout = `${[version, commit ?? []].flat().join('+')}\n`
  expect(await lockstep(['--version'])).toMatchObject({ code: 0, stdout })
})

test('only the root of a checkout has a commit, and changed files show', () =>
  inDirectory(async (cwd) => {
    const root = pathToFileURL(`${cwd}/`)
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
        cwd,
        encoding: 'utf8',
      })
    expect(commitAt(root)).toBeUndefined()
    git('init', '--quiet')
    expect(commitAt(root)).toBeUndefined()
    mkdirSync(new URL('inner', root))
    writeFileSync(new URL('inner/file', root), '1')
    git('add', '.')
    git('commit', '--message=first')
    git('tag', '--annotate', '--message=tag', 'v1')
    const commit = git('rev-parse', 'HEAD').slice(0, 8)
    expect([commitAt(root), commitAt(new URL('inner/', root))]).toEqual([commit, undefined])
    mkdirSync(new URL('inner/.git', root))
    expect(commitAt(new URL('inner/', root))).toBeUndefined()
    writeFileSync(new URL('inner/file', root), '22')
    expect(commitAt(root)).toBe(`${commit}-dirty`)
  }))

test('list --json has the earlier fields `story` and `watch` too', async () => {
  const { stdout } = await lockstep(['list', '--json'])
  const { experiments } = JSON.parse(stdout) as {
    readonly experiments: readonly Record<string, unknown>[]
  }
  expect(experiments[0]).toMatchObject({ story: expect.any(String), watch: expect.any(Array) })
  for (const { story, watch, summary, steps } of experiments)
    expect([story, watch]).toEqual([summary, steps])
})
