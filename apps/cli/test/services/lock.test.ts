import { hasServer, type RunningServer, type ServerKind, startServer } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { lockstep, startLockstep } from '../command.ts'

/** A program that prints its token and waits until its input ends. */
const patient = "console.log('has', process.env.LOCKSTEP_TOKEN); process.stdin.resume()"

const kinds: readonly ServerKind[] = ['etcd', 'zookeeper', 'postgres']
test.each(kinds.filter(hasServer))(
  'lockstep lock runs a command with a lock in %s',
  async (kind) => {
    const server = await startServer(kind)
    try {
      const at = kind === 'postgres' ? server.url : `${kind}://127.0.0.1:${server.port}`
      const args = ['lock', 'job', '--at', at, '--', process.execPath, '-e', patient]
      const { code, stdout, stderr } = await lockstep(args)
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
      expect(tokenIn(stdout)).toBeGreaterThan(0)
    } finally {
      await server.stop()
    }
  },
)

const tokenIn = (text: string): number => Number(/^has (\d+)/.exec(text)?.[1])

describe.skipIf(!hasServer('redis'))('a command that holds a lock', () => {
  let server: RunningServer
  beforeAll(async () => {
    server = await startServer('redis')
  })
  afterAll(() => server.stop())

  test('runs while nobody else has the lock', async () => {
    const args = ['lock', 'job', '--at', server.url]
    const node = ['--', process.execPath, '-e']
    const first = startLockstep([...args, ...node, patient])
    const told = await first.line('has')
    const busy = await lockstep([...args, '--wait', '0', ...node, 'process.exit(9)'])
    expect(busy).toMatchObject({ code: 75, stderr: expect.stringContaining('others held') })
    const waiting = lockstep([...args, ...node, `${patient}; process.exitCode = 9`])
    first.child.stdin?.end()
    expect((await first.finished).code).toBe(0)
    const next = await waiting
    expect(next).toMatchObject({ code: 9, stderr: '' })
    expect(tokenIn(next.stdout)).toBeGreaterThan(tokenIn(told))
  })

  test('ends when the lock is lost, and when it is asked to end', async () => {
    const args = ['lock', 'job', '--at', server.url, '--ttl', '4', '--', process.execPath, '-e']
    const asked = startLockstep([...args, patient])
    await asked.line('has')
    asked.child.kill('SIGTERM')
    expect((await asked.finished).code).toBe(128 + 15)
    const losing = startLockstep([...args, patient])
    await losing.line('has')
    await server.kill()
    const { code, stderr } = await losing.finished
    expect(stderr).toMatch(/the lock of 'job' is lost/)
    expect(code).toBe(75)
    const { code: unreachable } = await lockstep([...args, patient])
    expect(unreachable).toBe(75)
  })

  test('that does not exist is named', async () => {
    await server.restart()
    const args = ['lock', 'other', '--at', server.url, '--', 'no-such-command']
    const { code, stderr } = await lockstep(args)
    expect(stderr).toMatch(/no-such-command cannot be run/)
    expect(code).toBe(127)
  })
})
