import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { inDirectory } from '@lockstep/servers'
import { CreateMode } from 'node-zookeeper-client'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { lockstep, startLockstep } from '../command.ts'
import {
  called,
  connected,
  type Ensemble,
  patiently,
  startEnsemble,
} from '../zookeeper/ensemble.ts'
import { curator, hasCurator, hasKazoo, kazoo, zkCli } from '../zookeeper/programs.ts'

const kills = process.env['LOCKSTEP_LONG'] === '1' ? 10 : 1

describe('an ensemble of lockstep zookeeper', () => {
  let ensemble: Ensemble

  beforeAll(async () => {
    ensemble = await startEnsemble()
  }, 120_000)

  afterAll(() => ensemble.stop())

  describe.skipIf(!hasCurator())('with the Java client', () => {
    test('zkCli works', async () => {
      const output = await zkCli(ensemble.addresses.join(), [
        'create /cli hello',
        'get -w /cli',
        'set /cli again',
        'create -s -e /cli/member-',
        'addauth digest u:p',
        'setAcl /cli auth::cdrwa',
        'getAcl /cli',
        'setquota -n 5 /cli',
        'listquota /cli',
        'ls /zookeeper',
        'reconfig -remove 3',
      ])
      const expected = [
        'type:NodeDataChanged path:/cli',
        'Created /cli/member-0000000000',
        'u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=',
        'count=2,bytes=5',
        '[config, quota]',
        'Reconfig is disabled',
      ]
      for (const text of expected) expect(output).toContain(text)
    })

    test("Curator's recipes work", async () => {
      const output = await curator(ensemble.addresses.join())
      expect(output).toMatch(/^(ok \w+\n){14}$/)
    })
  })

  test('kill -9 of the leader costs no acknowledged write, session or watch', {
    timeout: 600_000,
  }, async () => {
    const clients = await Promise.all(ensemble.addresses.map((address) => connected([address])))
    const roaming = await connected(ensemble.addresses)
    const all = [...clients, roaming]
    onTestFinished(() => all.forEach((client) => client.close()))
    const heard: string[] = []
    const acknowledged: string[] = []
    await called((done) => roaming.create('/log', done))
    for (const [at, client] of all.entries()) {
      await called((done) => client.create(`/alive-${at}`, CreateMode.EPHEMERAL, done))
      await called((done) => client.exists('/end', ({ path }) => heard.push(path), done))
    }
    const writing = new AbortController()
    const writers = [...all, ...all].map(async (client) => {
      while (!writing.signal.aborted) {
        await called<string>((done) =>
          client.create('/log/entry-', CreateMode.PERSISTENT_SEQUENTIAL, done),
        ).then(
          (path) => acknowledged.push(path.slice('/log/'.length)),
          // The outcome is unknown. A client that fails at once must not starve the timers.
          () => sleep(10),
        )
      }
    })
    const goesOn = async (from = acknowledged.length) => {
      await expect.poll(() => acknowledged.length, patiently).toBeGreaterThan(from + 50)
    }
    try {
      for (let round = 0; round < kills; round++) {
        const leader = await ensemble.leader()
        await goesOn()
        await ensemble.kill(leader)
        await goesOn()
        await ensemble.start(leader)
      }
    } finally {
      writing.abort()
    }
    await Promise.all(writers)
    await ensemble.leader()
    await called((done) => roaming.create('/end', done))
    await expect.poll(() => heard, patiently).toEqual(all.map(() => '/end'))
    expect(new Set(acknowledged).size).toBe(acknowledged.length)
    for (const [at, client] of all.entries()) {
      const stored = new Set(await called<string[]>((done) => client.getChildren('/log', done)))
      expect(acknowledged.filter((name) => !stored.has(name))).toEqual([])
      const stat = await called((done) => client.exists(`/alive-${at}`, done))
      expect(stat).toMatchObject({ ephemeralOwner: client.getSessionId() })
    }
  })
})

describe.skipIf(!hasKazoo())('kazoo', () => {
  test('a part of its own tests passes', async () => {
    const chosen = 'TestClientTransactions or TestAuthentication or test_create or test_bad_input'
    const output = await kazoo(['client'], chosen)
    expect(output).toMatch(/^\d+ passed, /m)
  })
})

test('a single server names what it ignores, and keeps its tree', async () => {
  await inDirectory(async (directory) => {
    const start = async () => {
      const started = startLockstep([
        'zookeeper',
        '--port',
        '0',
        '--dir',
        directory,
        '-DsnapCount=5',
      ])
      onTestFinished(() => void started.child.kill('SIGKILL'))
      const client = await connected([(await started.line('connect to')).split(' ').at(-1)!])
      onTestFinished(() => client.close())
      return { ...started, client }
    }
    const first = await start()
    await called((done) => first.client.create('/a', Buffer.of(255), done))
    first.client.close()
    first.child.kill('SIGTERM')
    expect((await first.finished).stderr).toContain('The setting snapCount is ignored.')
    const { client, child, finished } = await start()
    expect(await called((done) => client.getData('/a', done))).toEqual(Buffer.of(255))
    client.close()
    child.kill('SIGTERM')
    await finished
  })
})

test("a directory with ZooKeeper's own data is refused", async () => {
  await inDirectory(async (directory) => {
    await mkdir(join(directory, 'version-2'))
    await writeFile(join(directory, 'version-2', 'snapshot.0'), '')
    const ended = await lockstep(['zookeeper', '--port', '0', '--dir', directory])
    expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining('version-2') })
  })
})

test('the nodes of a live cluster serve the same tree, and the prompt lists their clients', async () => {
  await inDirectory(async (directory) => {
    const { child, line, finished } = startLockstep([
      'cluster',
      'zk',
      '--nodes',
      '1',
      '--dir',
      directory,
    ])
    onTestFinished(() => void child.kill('SIGTERM'))
    const client = await connected([
      (await line('ZooKeeper clients connect to')).split(' ').at(-1)!,
    ])
    onTestFinished(() => client.close())
    await called((done) => client.create('/outside', Buffer.from('值'), done))
    expect((await lockstep(['zk', 'get', '/outside', '--cluster', directory])).stdout).toBe('值\n')
    const asking = setInterval(() => child.stdin?.write('clients\n'), 100)
    await line('create /outside → ok, zxid').finally(() => clearInterval(asking))
    client.close()
    child.stdin?.write('quit\n')
    await finished
  })
})
