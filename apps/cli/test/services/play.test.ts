import { inDirectory } from '@lockstep/servers'
import { Visitor } from '@lockstep/testing/visitor'
import { expect, onTestFinished, test } from 'vitest'
import { lockstep, startLockstep } from '../command.ts'
import { processesWith } from './processes.ts'

test.for(['SIGINT', 'SIGKILL'] as const)(
  'a server for others needs its printed secret, and after %s no process stays',
  (signal) =>
    inDirectory(async (folder) => {
      const env = { ...process.env, TMPDIR: folder }
      const args = ['play', '--port', '0', '--allow-host', 'lab.example']
      const { child, line, finished } = startLockstep(args, { cwd: folder, env })
      onTestFinished(() => void child.kill('SIGKILL'))
      const [, url = '', secret = ''] = /(http\S+)#secret=(\w+)/.exec(await line('#secret=')) ?? []
      const owner = await Visitor.connect(url)
      const start = { type: 'go-live', lab: 'raft', nodes: 2 } as const
      expect(await owner.ask(start)).toMatchObject({ code: 'forbidden' })
      await owner.ask({ ...start, secret })
      await owner.sees('judged')
      for (const node of ['n1', 'n2'])
        await owner.ask({ type: 'fault', at: 0, fault: { do: 'pause', node } })
      expect(processesWith(folder).length).toBeGreaterThanOrEqual(3)
      child.kill(signal)
      await finished
      await expect.poll(() => processesWith(folder), { timeout: 60_000 }).toEqual([])
    }),
)

test('a host name with a scheme is refused', async () => {
  const { code, stderr } = await lockstep(['play', '--allow-host', 'https://lab.example'])
  expect([code, stderr]).toEqual([2, expect.stringContaining('without a scheme')])
})
