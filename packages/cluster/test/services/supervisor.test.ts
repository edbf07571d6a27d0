import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { isRunning } from '../../src/index.ts'

const script = fileURLToPath(new URL('supervisor.ts', import.meta.url))

// A connection to a process that stands still would keep a node alive for thirty seconds.
test.for([['n1'], ['n1', 'n2', 'n3']])(
  'if a supervisor is killed, its nodes end, also paused ones (%#)',
  {
    timeout: 25_000,
  },
  async (paused) => {
    await inDirectory(async (directory) => {
      const execArgv = ['--conditions=@lockstep/source']
      const supervisor = fork(script, [directory, ...paused], { execArgv })
      const [pids]: unknown[] = await once(supervisor, 'message')
      expect(pids).toHaveLength(3)
      supervisor.kill('SIGKILL')
      const left = (): readonly number[] => (pids as readonly number[]).filter(isRunning)
      await expect.poll(left, { timeout: 20_000 }).toEqual([])
    })
  },
)
