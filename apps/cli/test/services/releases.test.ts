import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { buildAt, versionText } from '../../src/version.ts'
import { lockstep } from '../command.ts'

test('--version prints the version of the package, and the commit of a checkout', async () => {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8')
  const { version } = JSON.parse(manifest) as { readonly version: string }
  const stdout = `${versionText(version, buildAt(new URL('../../../..', import.meta.url)))}\n`
  expect(await lockstep(['--version'])).toMatchObject({ code: 0, stdout })
})

test('a checkout says its commit, and whether it is ahead of its release', () =>
  inDirectory(async (cwd) => {
    const root = pathToFileURL(`${cwd}/`)
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
        cwd,
        encoding: 'utf8',
      })
    const write = (path: string, text: string) => writeFileSync(new URL(path, root), text)
    const commit = (manifest: object) => {
      write('package.json', JSON.stringify(manifest, undefined, 2))
      git('add', '.')
      git('commit', '--message=change')
      return git('rev-parse', 'HEAD').slice(0, 8)
    }
    const shown = (folder = '.') => versionText('V', buildAt(new URL(folder, root)))
    expect(shown()).toBe('V')
    git('init', '--quiet')
    expect(shown()).toBe('V')
    mkdirSync(new URL('inner', root))
    write('inner/file', '1')
    const first = commit({ version: '1.0.0' })
    git('tag', '--annotate', '--message=tag', 'v1')
    expect([shown(), shown('inner/')]).toEqual([`V+${first}`, 'V'])
    write('inner/file', '22')
    expect(shown()).toBe(`V+ahead.${first}-dirty`)
    const later = commit({ name: 'renamed', version: '1.0.0' })
    expect(shown()).toBe(`V+ahead.${later}`)
    const second = commit({ name: 'renamed', version: '1.1.0' })
    expect(shown()).toBe(`V+${second}`)

    // An archive has no history, and the repository around it is not its own.
    mkdirSync(new URL('inner/.git', root))
    mkdirSync(new URL('inner/.changeset', root))
    write('inner/.changeset/config.json', '{}')
    expect(shown('inner/')).toBe('V')
    write('inner/.changeset/fix.md', '')
    expect(shown('inner/')).toBe('V+ahead')
  }))

test('an archive and a shallow clone say so too, although no changeset waits', () =>
  inDirectory(async (cwd) => {
    const sh = (line: string) =>
      execFileSync('sh', ['-ec', line], {
        cwd,
        encoding: 'utf8',
        env: { ...process.env, ROOT: fileURLToPath(new URL('../../../..', import.meta.url)) },
      })
    sh(`git init --quiet origin; mkdir origin/pack; cp "$ROOT/.gitattributes" origin
      cp "$ROOT/pack/archived-commit.txt" origin/pack; echo '  "version": "1.0.0"' > origin/package.json`)
    for (const [subject, ahead] of [
      ['release: 1.0.0', ''],
      ['raft: a "fix"', 'ahead.'],
    ]) {
      const head =
        sh(`rm -rf archive shallow; mkdir archive; cd origin; echo more >> code; git add .
        git -c user.name=test -c user.email=test@example.com commit --quiet --message='${subject}'
        git archive HEAD | tar -x -C ../archive; git clone --quiet --depth 1 "file://$PWD" ../shallow
        git rev-parse HEAD`).slice(0, 8)
      for (const copy of ['origin', 'archive', 'shallow']) {
        const build = buildAt(pathToFileURL(`${cwd}/${copy}/`))
        expect([copy, versionText('V', build)]).toEqual([copy, `V+${ahead}${head}`])
      }
    }
  }))

/** The build of a checkout whose git answers `describe` with this script. */
function buildWithGit(script: string) {
  onTestFinished(() => void vi.unstubAllEnvs())
  return inDirectory(async (cwd) => {
    mkdirSync(`${cwd}/.git`)
    const text = `#!/bin/sh\n[ "$3" = describe ] || exit 1\n${script}\n`
    writeFileSync(`${cwd}/git`, text, { mode: 0o755 })
    vi.stubEnv('PATH', `${cwd}:${process.env['PATH']}`)
    return buildAt(pathToFileURL(`${cwd}/`))
  })
}

test('a build has its commit although git takes seconds', async () => {
  expect((await buildWithGit('sleep 6; echo 1a2b3c4d')).gitHead).toBe('1a2b3c4d')
})

test('a build warns if git is ended before it answers, but not if git has no commit', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await buildWithGit('exit 128')
  expect(warn).not.toHaveBeenCalled()
  expect((await buildWithGit('kill $$')).gitHead).toBeUndefined()
  expect(warn).toHaveBeenCalledExactlyOnceWith(
    expect.stringContaining("'git describe' did not finish"),
    'LockstepWarning',
  )
})

test('list --json has the earlier fields `story` and `watch` too', async () => {
  const { stdout } = await lockstep(['list', '--json'])
  const { experiments } = JSON.parse(stdout) as {
    readonly experiments: readonly Record<string, unknown>[]
  }
  expect(experiments[0]).toMatchObject({ story: expect.any(String), watch: expect.any(Array) })
  for (const { story, watch, summary, steps } of experiments)
    expect([story, watch]).toEqual([summary, steps])
})
