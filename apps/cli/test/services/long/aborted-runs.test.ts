import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { labText, writeProject } from '../../campaign/own-lab.ts'
import { lockstep, startLockstep } from '../../command.ts'

const sleepForEver = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'

async function printed(cwd: string, line: string) {
  const { code, stdout, stderr } = await lockstep(`${line} --json`.split(' '), { cwd })
  return { ...JSON.parse(stdout || '{}'), exit: code, stderr }
}

test('runs that loop, sleep or end their thread fail with their seeds, and the other seeds go on', () =>
  inDirectory(async (cwd) => {
    const body = `if (seed === 14) for (;;);
      if (seed === 25) ${sleepForEver}
      if (seed === 39) process.exit(3)
      if (seed % 10 === 6) throw new Error('lost write')`
    await writeProject(cwd, { 'lab.ts': labText(body) })
    const line = 'campaign start ./lab.ts --runs 40 --range 20 --workers 2 --run-timeout 1'
    expect(await printed(cwd, line)).toMatchObject({
      exit: 2,
      state: 'done',
      runs: 40,
      stderr: expect.stringContaining('Seed 14 fails'),
      failures: [
        { firstSeed: 6, count: 4 },
        // A guided run needs its written-out scenario.
        {
          by: 'run timeout',
          firstSeed: 14,
          count: 2,
          scenario: { seed: 14, work: { script: [{}, {}] } },
        },
        { by: 'thread exit', firstSeed: 39, text: expect.stringMatching(/seed 39.*exit code 3/) },
      ],
    })
  }))

test('a swarm names a seed that hangs, and keeps a violation whose shrinking hangs', () =>
  inDirectory(async (cwd) => {
    const body = `if (seed === 12 || work.script.length < 2) for (;;);
      if (seed === 25) throw new Error('lost write')`
    await writeProject(cwd, { 'lab.ts': labText(body) })
    const line = 'swarm ./lab.ts --workers 1 --run-timeout 1'
    expect(
      await Promise.all([printed(cwd, line), printed(cwd, `${line} --seed 20`)]),
    ).toMatchObject([
      { exit: 1, runs: 13, verdict: { by: 'run timeout' }, found: { seed: 12 } },
      { exit: 1, verdict: { text: expect.stringContaining('lost write') }, found: { seed: 25 } },
    ])
  }))

test('a failure before a hang survives a crash, and only the same code resumes the campaign', () =>
  inDirectory(async (cwd) => {
    const body = `if (seed === 5) throw new Error('lost write')
      if (seed === 8 && !existsSync('go-on')) ${sleepForEver}`
    const text = labText(body, "import { existsSync } from 'node:fs'")
    await writeProject(cwd, { 'lab.ts': text })
    const line = 'campaign start ./lab.ts --runs 10 --range 10 --run-timeout 1000'
    const file = join(cwd, '.lockstep/campaigns/default.json')
    const { child, finished } = startLockstep(line.split(' '), { cwd })
    onTestFinished(() => void child.kill('SIGKILL'))
    await expect.poll(() => readFile(file, 'utf8'), { timeout: 100_000 }).toContain('lost write')
    child.kill('SIGKILL')
    await finished
    await writeFile(join(cwd, 'go-on'), '')
    await writeFile(join(cwd, 'lab.ts'), text.replace('seed === 5', 'seed === 50'))
    // Another time limit is no obstacle.
    expect(await printed(cwd, `${line}0`)).toMatchObject({
      exit: 2,
      stderr: expect.stringContaining('has other code'),
    })

    // An earlier release stored neither a hash nor a time limit.
    const { mergedFailures, ...saved } = JSON.parse(await readFile(file, 'utf8'))
    const plan = { ...saved.plan, code: undefined, runTimeoutMs: undefined }
    await writeFile(file, JSON.stringify({ ...saved, plan, failures: mergedFailures }))
    expect(await printed(cwd, line)).toMatchObject({
      exit: 0,
      runs: 10,
      isOneCode: false,
      stderr: expect.stringContaining('cannot be compared'),
    })
  }))
