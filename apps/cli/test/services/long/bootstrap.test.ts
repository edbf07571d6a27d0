import { existsSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePorts } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { lockstep, type Started, startLockstep } from '../../command.ts'
import { patiently, scratch } from '../etcd/members.ts'

function start(args: readonly string[], env: object = {}): Started & { log(): string } {
  const started = startLockstep(args, { env: { ...process.env, ...env } })
  let log = ''
  started.child.stderr?.on('data', (text: string) => (log += text))
  onTestFinished(() => end(started))
  return { ...started, log: () => log }
}

async function end({ child, finished }: Started): Promise<void> {
  child.kill('SIGKILL')
  await finished
}

test('a founder that bootstrapped a second cluster exits with 78, and rejoins once it is told not to', async () => {
  const [directory, ports] = await Promise.all([scratch(), freePorts(2)])
  const [a = '', b = ''] = ports.map((port) => `127.0.0.1:${port}`)
  const node = (id: string, ...more: readonly string[]) =>
    start(['node', 'raft', '--id', id, '--dir', join(directory, id), ...more])
  const founder = (flag = '--bootstrap-delay=0') => node('n1', `--peers=n1=${a}`, flag)
  const other = () => node('n2', `--peers=n1=${a},n2=${b}`, '--join')
  const kv = (line: string) =>
    lockstep(['kv', ...line.split(' '), `--peers=n1=${a}`, '--timeout=60000'])
  const first = [founder(), other()]
  for (const line of ['put x old', `member add n2 ${b}`, 'member demote n1']) {
    expect(await kv(line)).toMatchObject({ code: 0 })
  }
  await Promise.all(first.map(end))
  await rm(join(directory, 'n1'), { recursive: true })

  const second = founder()
  await expect.poll(() => second.log(), patiently).toContain('became leader')
  other()
  const refused = { code: 78, stderr: expect.stringContaining('bootstrapped a second cluster') }
  expect(await second.finished).toMatchObject(refused)
  expect(await founder().finished).toMatchObject(refused)

  await rm(join(directory, 'n1'), { recursive: true })
  const back = founder('--no-bootstrap')
  await expect
    .poll(() => back.log(), patiently)
    .toMatch(/waits for its cluster[^]*follows a leader/)
  expect((await kv('get x')).stdout).toContain('old')
})

test("with etcd's variable an empty member waits, and lockstep kv says why", async () => {
  const [directory, [port]] = await Promise.all([scratch(), freePorts(1)])
  const urls = [
    `--listen-peer-urls=http://127.0.0.1:${port}`,
    '--listen-client-urls=http://127.0.0.1:0',
  ]
  const member = start(['etcd', '--data-dir', directory, ...urls], {
    ETCD_INITIAL_CLUSTER_STATE: 'existing',
  })
  await expect.poll(() => member.log(), patiently).toContain('waits for its cluster')
  const get = () =>
    lockstep(['kv', 'get', 'x', `--peers=default=127.0.0.1:${port}`, '--timeout=100'])
  const explained = { code: 1, stderr: expect.stringContaining('lockstep kv recover') }
  await expect.poll(get, patiently).toMatchObject(explained)
})

test('without autocreate, a ZooKeeper server bootstraps only at the start that finds the file', async () => {
  const directory = await scratch()
  const server = () => start(['zookeeper', '--port=0', '--dir', directory, '-Ddb.autocreate=false'])
  const refused = { code: 2, stderr: expect.stringContaining('must not bootstrap') }
  expect(await server().finished).toMatchObject(refused)
  await writeFile(join(directory, 'initialize'), '')
  for (const _ of ['with the file', 'with its data']) {
    const running = server()
    await running.line('clients connect to')
    await end(running)
    expect(existsSync(join(directory, 'initialize'))).toBe(false)
  }
})

test('a supervisor does not let its wiped founder bootstrap again', async () => {
  const directory = await scratch()
  const input = 'put x 1\nkill n1\nkill n2\nrestart n1 wipe\nlog n1\n'
  const { stdout } = await lockstep(['cluster', 'raft', '--nodes=2', '--dir', directory], { input })
  expect(stdout).toMatch(/put x = 1[^]*n1 has not caught up[^]*waits for its cluster/)
})

test.each(['raft', 'zab'])(
  'a %s cluster survives piped commands that wipe every node in turn',
  async (lab) => {
    const wipes = ['n1', 'n2', 'n3'].flatMap((id) => [`kill ${id}`, `restart ${id} wipe`])
    const input = ['put x 1', ...wipes, 'get x', ''].join('\n')
    const { stdout } = await lockstep(['cluster', lab, '--dir', await scratch()], { input })
    expect(stdout).not.toContain('has not caught up')
    expect(stdout).toContain('get x → 1')
  },
)

test('a supervisor does not restart a node that has refused to go on', async () => {
  const lab = join(import.meta.dirname, '../refusing-lab.ts')
  const cluster = start(['cluster', lab, '--nodes=1', '--restart', '--dir', await scratch()])
  const ask = (): string => {
    cluster.child.stdin?.write('request\n')
    return cluster.log()
  }
  await expect.poll(ask, patiently).toMatch(/exit code 78\): it belongs elsewhere\nn1 stays down/)
  cluster.child.kill('SIGTERM')
  expect((await cluster.finished).stderr).not.toContain('is back')
})
