import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { isRunning } from '../../src/index.ts'

const script = fileURLToPath(new URL('supervisor.ts', import.meta.url))

// A connection to a process that stands still would keep a node alive for thirty seconds.
test('if a supervisor is killed, its nodes end, also the one that stands still', {
  timeout: 25_000,
}, async () => {
  await inDirectory(async (directory) => {
    const execArgv = ['--conditions=@lockstep/source']
    // The orphans wake their whole process group, so they must not share it with the nodes of other tests.
    const supervisor = fork(script, [directory], { execArgv, detached: true })
    const [pids]: unknown[] = await once(supervisor, 'message')
    expect(pids).toHaveLength(3)
    supervisor.kill('SIGKILL')
    const left = (): readonly number[] => (pids as readonly number[]).filter(isRunning)
    await expect.poll(left, { timeout: 20_000 }).toEqual([])
  })
})
