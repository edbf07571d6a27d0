import { spawn } from 'node:child_process'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { hasOpenssl, selfSigned } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { lockstep, startLockstep } from '../../command.ts'
import { hasEtcdctl, type Member, patiently, run, scratch, startMembers } from './members.ts'

/** etcdctl with some endpoints. A command is one text, and its output has spaces for line breaks. */
function etcdctl(endpoints: string, ...flags: readonly string[]) {
  const argsOf = (command: string) => [
    `--endpoints=${endpoints}`,
    '--dial-timeout=50s',
    '--command-timeout=50s',
    ...flags,
    ...command.split(' '),
  ]
  const say = async (command: string, input?: string) =>
    (await run('etcdctl', argsOf(command), input)).replace(/\s+/g, ' ').trim()
  /** Starts a command that does not end, and returns a reader of its output. */
  const follow = (command: string) => {
    const child = spawn('etcdctl', argsOf(command))
    onTestFinished(() => void child.kill('SIGKILL'))
    let output = ''
    child.stdout.on('data', (chunk) => (output += chunk))
    return () => output.replace(/\s+/g, ' ').trim()
  }
  return { say, follow }
}

describe.runIf(hasEtcdctl() && hasOpenssl())('etcdctl', () => {
  test('takes turns with the Lock and Election services, and reads the hash', async () => {
    const [{ endpoint }] = (await startMembers(1)) as [Member]
    const { say, follow } = etcdctl(endpoint)
    const post = async (path: string, body: object) => {
      const request = { method: 'POST', body: JSON.stringify(body) }
      return JSON.parse(await (await fetch(`${endpoint}/v3/${path}`, request)).text())
    }
    const expectKeys = async (count: number) => {
      await expect
        .poll(() => say('get --prefix m/ -w json'), patiently)
        .toContain(`"count":${count}`)
    }
    const [name, lease] = [btoa('m'), (await post('lease/grant', { TTL: 600 })).ID]
    const { key } = await post('lock/lock', { name, lease })
    const elected = follow('elect m theirs')
    await expectKeys(2)
    expect(elected()).toBe('')
    await post('lock/unlock', { key })
    await expect.poll(elected, patiently).toContain('theirs')
    const { kv } = await post('election/leader', { name })
    const waiting = post('election/campaign', { name, lease, value: btoa('ours') })
    await expectKeys(2)
    expect(await post('election/leader', { name })).toMatchObject({ kv })
    await post('lease/revoke', { ID: kv.lease })
    expect(await waiting).toMatchObject({ leader: { key } })
    const { hash } = await post('maintenance/hashkv', {})
    expect(await say('endpoint hashkv')).toBe(`${endpoint}, ${hash}`)
  })

  test('uses keys, transactions, watches, leases, locks and elections', async () => {
    const [{ endpoint }] = (await startMembers(1)) as [Member]
    const { say, follow } = etcdctl(endpoint)
    const watched = follow('watch --prefix 果 --rev 1')
    const transcript = [
      ['put 果/1 apple', 'OK'],
      ['put 果/1 pear --prev-kv', 'OK 果/1 apple'],
      ['put 果/2 plum', 'OK'],
      ['get 果/1 --rev 2', '果/1 apple'],
      ['get --prefix 果 --order DESCEND --limit 1 --consistency s', '果/2 plum'],
      ['del 果/2', '1'],
      ['lock stock echo locked', 'locked'],
      ['alarm list', ''],
    ] as const
    for (const [command, output] of transcript)
      expect([command, await say(command)]).toEqual([command, output])
    expect(await say('txn', 'mod("果/1") = "2"\n\ndel 果/1\n\nget 果/1\n\n')).toBe(
      'FAILURE 果/1 pear',
    )
    await expect
      .poll(watched, patiently)
      .toBe('PUT 果/1 apple PUT 果/1 pear PUT 果/2 plum DELETE 果/2')
    expect(await say('endpoint status')).toMatch(/^http:\S+ \w+, 3\.5\.13, .* true/)
    expect(await say('compaction 3')).toBe('compacted revision 3')
    expect(await say('get 果/1 --rev 2')).toContain('required revision has been compacted')

    const lease = (await say('lease grant 500')).split(' ')[1]
    expect(await say(`put worker up --lease ${lease}`)).toBe('OK')
    expect(await say(`lease keep-alive --once ${lease}`)).toContain('TTL(500)')
    expect(await say(`lease timetolive --keys ${lease}`)).toContain('[worker]')
    expect(await say('lease list')).toContain(lease)
    expect([await say(`lease revoke ${lease}`), await say('get worker')]).toEqual([
      `lease ${lease} revoked`,
      '',
    ])
    await expect.poll(follow('elect scheduler first'), patiently).toMatch(/^scheduler\/\w+ first$/)
    expect(await say('member add n2 --peer-urls http://127.0.0.1:1')).toContain(
      "use 'lockstep kv member'",
    )
  })

  test("and 'lockstep kv' share three members with TLS everywhere, through a kill of the leader", async () => {
    const { certFile, keyFile, remove } = await selfSigned()
    onTestFinished(remove)
    const files = (cert: string, key: string, ca: string) => [
      cert,
      certFile,
      key,
      keyFile,
      ca,
      certFile,
    ]
    const members = await startMembers(3, [
      ...files('--cert-file', '--key-file', '--trusted-ca-file'),
      ...files('--peer-cert-file', '--peer-key-file', '--peer-trusted-ca-file'),
      '--client-cert-auth=true',
    ])
    const via = (some: readonly Member[]) =>
      etcdctl(some.map(({ endpoint }) => endpoint).join(), ...files('--cert', '--key', '--cacert'))
    const { say } = via(members)
    await expect.poll(() => say('put é 1'), patiently).toBe('OK')
    for (const { endpoint } of members)
      await expect.poll(() => say('member list'), patiently).toContain(endpoint)

    const kv = ['kv', 'get', 'é', '--peers', members.map(({ peer }) => peer).join()]
    expect(
      (await lockstep([...kv, ...files('--tls-cert', '--tls-key', '--tls-ca')])).stdout,
    ).toContain('1')
    expect(await lockstep([...kv, '--tls-ca', certFile])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('admits only certificates'),
    })

    const statuses = JSON.parse(await say('endpoint status -w json'))
    const leader = members[
      statuses.findIndex(({ Status }) => Status.leader === Status.header.member_id)
    ] as Member
    const others = via(members.filter((one) => one !== leader))
    const watched = others.follow('watch after --rev 1')
    await others.say('put after start')
    await expect.poll(watched, patiently).toContain('PUT after start')
    leader.child.kill('SIGKILL')
    await leader.finished
    await expect.poll(() => others.say('put after kill'), patiently).toBe('OK')
    await expect.poll(watched, patiently).toContain('PUT after kill')
    const back = await leader.again()
    await expect.poll(() => via([back]).say('get after'), patiently).toBe('after kill')
    back.child.kill('SIGTERM')
    expect(await back.finished).toMatchObject({ code: 0 })
  })

  test("reaches the endpoints that 'lockstep cluster raft' prints", async () => {
    const { child, finished, line } = startLockstep(['cluster', 'raft', '--dir', await scratch()])
    onTestFinished(() => void child.kill())
    const [, endpoints = ''] = /--endpoints=(\S+)/.exec(await line('etcdctl')) ?? []
    await expect.poll(() => etcdctl(endpoints).say('put greeting hello'), patiently).toBe('OK')
    child.stdin?.write('get greeting\n')
    expect(await line('get greeting')).toContain('hello')
    child.stdin?.end()
    await finished
  })
})

test('flags that cannot work are refused before anything listens', async () => {
  const cwd = await scratch()
  await mkdir(join(cwd, 'real', 'member', 'wal'), { recursive: true })
  const free = [
    '--listen-client-urls',
    'http://127.0.0.1:0',
    '--listen-peer-urls',
    'http://127.0.0.1:0',
  ]
  const mistakes = [
    [['--data-dir', 'real'], 'the data of a real etcd'],
    [['--initial-cluster', 'a=http://127.0.0.1:0'], 'Check --name'],
    [['--auto-compaction-retention', '1'], 'no compaction by time'],
  ] as const
  for (const [flags, text] of mistakes) {
    expect(await lockstep(['etcd', ...free, ...flags], { cwd })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(text),
    })
  }
})
