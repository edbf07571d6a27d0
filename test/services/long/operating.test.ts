import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { raftLab } from '@lockstep/raft/lab'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, describe, expect, test } from 'vitest'
import { stepsOf } from '../../tutorial.ts'
import { follow, titleOf } from '../follow.ts'

const page = readFileSync(join(import.meta.dirname, '../../../docs/guides/operating.md'), 'utf8')
const monitoring = readFileSync(
  join(import.meta.dirname, '../../../docs/reference/monitoring.md'),
  'utf8',
)

describe('the page for operators', async () => {
  const directory = await temporaryDirectory('lockstep-operating-')
  const PATH = `${join(import.meta.dirname, '../../../node_modules/.bin')}:${process.env['PATH']}`
  const shell = { cwd: directory.path, env: { ...process.env, PATH, NO_COLOR: '1' } }

  afterAll(async () => {
    endCluster(join(directory.path, 'data/cluster.json'))
    await directory.remove()
  })

  const steps = stepsOf(page).map((step, index) => [index + 1, titleOf(step), step] as const)
  test.for(steps)('step %i: %s', { timeout: 120_000 }, async ([, , step], { signal }) => {
    expect(await follow(step, shell, signal)).toBeUndefined()
  })

  test('explains every metric of a node', async () => {
    const args = ['cluster', 'raft', '--nodes', '1', '--dir', 'metrics']
    const cluster = spawn('lockstep', args, {
      ...shell,
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    const lines = createInterface({ input: cluster.stdout })
    let url = ''
    for await (const line of lines) {
      url = /metrics at (http:.+)/.exec(line)?.[1] ?? url
      if (line.startsWith('1 node in')) break
    }
    const text = await (await fetch(url)).text()
    cluster.stdin.end('quit\n')
    cluster.stdout.resume()
    await once(cluster, 'close')
    const names = Array.from(text.matchAll(/^# HELP (lockstep_\w+)/gm), ([, name = '']) => name)
    expect(names.length).toBeGreaterThan(20)
    expect(names.filter((name) => !monitoring.includes(`\`${name}\``))).toEqual([])
  })
})

test('the page for operators explains every warning of a node of Raft', () => {
  const levels = Object.entries(raftLab.views.journal?.levels ?? {})
  const warnings = levels.flatMap(([line, level]) => (level === 'warn' ? [line] : []))
  expect(warnings.length).toBeGreaterThan(5)
  expect(warnings.filter((line) => !monitoring.includes(`\`${line}\``))).toEqual([])
})

/** Ends the service of the page if a step failed before the page ended it. Its nodes end too. */
function endCluster(file: string): void {
  if (!existsSync(file)) return
  const { pid } = JSON.parse(readFileSync(file, 'utf8')) as { readonly pid: number }
  process.kill(pid, 'SIGKILL')
}
