import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { globSync } from 'node:fs'
import { basename, delimiter, dirname, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, onTestFinished, test } from 'vitest'
import { buildAt, versionText } from '../../../apps/cli/src/version.ts'
import { published } from '../../published.ts'
import { type OutsideProject } from '../outside-project.ts'

/** What a project has once npm has installed all of Lockstep into it. */
export function ownNameCases(project: OutsideProject): void {
  const installed = (pattern: string): readonly string[] =>
    globSync(`node_modules/${pattern}`, { cwd: project.path }).map((path) => basename(path))

  test('brings the published packages, and nothing that only we need', () => {
    const names = published.map(({ name }) => basename(name))
    expect(installed('@lockstep/*').toSorted()).toEqual(names.toSorted())
    const unwanted = '{express,redlock,turbo,vitest}'
    expect(installed(`{,lockstep/node_modules/}${unwanted}`)).toEqual([])
  })

  test('lets a program import a library by its own name', async () => {
    const code = "import('@lockstep/raft/node').then((raft) => console.log(typeof raft.startRaft))"
    expect(await project.run(process.execPath, '-e', code)).toBe('function')
  })
}

/** What the command can do after any way of installing. */
export function commandCases(
  project: OutsideProject,
  command = 'node_modules/.bin/lockstep',
): void {
  /** Starts the installed command. */
  function start(...args: readonly string[]) {
    const child = spawn(resolve(project.path, command), args, {
      cwd: project.path,
      env: { PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter) },
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    const closed = once(child, 'close')
    onTestFinished(async () => {
      child.kill('SIGKILL')
      await closed
    })
    return { child, closed, lines: createInterface({ input: child.stdout }) }
  }

  test('prints its version, and the commit from which it was packed', async () => {
    const expected = versionText(
      published[0]?.version ?? '',
      buildAt(new URL('../../..', import.meta.url)),
    )
    const printed = await project.run(command, '--version')
    expect(printed.replace('-dirty', '')).toBe(expected.replace('-dirty', ''))
  })

  test('has the library of the Java challenges', async () => {
    const args = ['challenge', 'paxos', '--language', 'java', '--solution']
    expect(await project.run(command, ...args)).toContain('final class Node')
  })

  test('serves the page', async () => {
    const [line] = await once(start('play', '--port', '0').lines, 'line')
    const url = String(line).replace('Lockstep is at ', '')
    const [, script = 'none'] = /<script.* src="(.+?)"/.exec(await (await fetch(url)).text()) ?? []
    for (const path of [script, 'api/']) expect((await fetch(new URL(path, url))).status).toBe(200)
  })

  test.each(['run raft-election', 'swarm raft --runs 2'])('runs npx lockstep %s', async (line) => {
    expect(await project.run('npx', '--no-install', 'lockstep', ...line.split(' '))).toMatch(
      /^Verdict +holds/m,
    )
  })

  test('runs a live cluster', async () => {
    const { child, closed, lines } = start('cluster', 'raft')
    child.stdin.end('put x installed\nget x\nquit\n')
    expect((await Array.fromAsync(lines)).join('\n')).toContain('installed')
    expect(await closed).toEqual([0, null])
  })
}
