import { execFile, execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { chown, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { freePorts, isAvailable, ServerProcess, temporaryDirectory } from '@lockstep/servers'
import { type Client, CreateMode } from 'node-zookeeper-client'
import { describe, expect, onTestFinished, test } from 'vitest'
import { called, connected, patiently, startEnsemble } from '../../zookeeper/ensemble.ts'
import { hasKazoo, kazoo } from '../../zookeeper/programs.ts'

const long = { timeout: 1_800_000 }

describe.skipIf(!hasKazoo())('kazoo', () => {
  test('its own tests pass', long, async () => {
    // The other modules repeat these with gevent and eventlet, need SASL, or signal their own process.
    const modules =
      'barrier build cache client connection counter election exceptions hosts lease lock partitioner party paths queue retry security threading_handler utils watchers'
    const leftOut = [
      // These dial a port or a name that is not theirs.
      'test_connection_timeout',
      'test_invalid_hostname',
      // These need `reconfig`, and the read-only mode.
      'test_add_remove_observer',
      'TestReadOnlyMode',
    ]
    const output = await kazoo(modules.split(' '), `not (${leftOut.join(' or ')})`)
    expect(output).toMatch(/^297 passed, 1 skipped, /m)
  })
})

test(
  '5,000 clients of one server keep their sessions while a voter restarts and rejoins',
  long,
  async () => {
    await using ensemble = await startEnsemble()
    const leader = await ensemble.leader()
    const [own, other] = [(leader + 1) % 3, (leader + 2) % 3]
    const clients: Client[] = []
    onTestFinished(() => clients.forEach((client) => client.close()))
    let heard = 0
    while (clients.length < 5000) {
      const more = Array.from({ length: 250 }, async () => {
        const client = await connected([ensemble.addresses[own]!], 5000)
        clients.push(client)
        await called((done) => client.create('/client-', CreateMode.EPHEMERAL_SEQUENTIAL, done))
        await called((done) => client.exists('/go', () => heard++, done))
      })
      await Promise.all(more)
    }
    expect(await ensemble.say(own, 'mntr')).toContain('zk_num_alive_connections\t5001\n')
    for (const victim of [other, leader, own]) {
      await ensemble.kill(victim)
      await ensemble.start(victim)
      expect(await ensemble.say(await ensemble.leader(), 'mntr')).toContain(
        'zk_synced_followers\t2\n',
      )
      await expect
        .poll(() => ensemble.say(own, 'mntr'), patiently)
        .toContain('zk_watch_count\t5000\n')
    }
    await called((done) => clients[0]!.create('/go', done))
    await expect.poll(() => heard, patiently).toBe(5000)
    expect(await ensemble.say(other, 'mntr')).toContain('zk_ephemerals_count\t5000\n')
  },
)

const hasPatroni = isAvailable(
  'patroni',
  existsSync('/usr/bin/patroni'),
  'On Debian, install patroni and postgresql.',
)

/** A Patroni with its PostgreSQL. Both refuse to run as root. */
async function startPatroni(name: string, hosts: readonly string[]) {
  const directory = await temporaryDirectory('lockstep-patroni-')
  const idOf = (which: string) => Number(execFileSync('id', [which, 'postgres']))
  const user = process.getuid?.() === 0 ? { uid: idOf('-u'), gid: idOf('-g') } : undefined
  if (user !== undefined) await chown(directory.path, user.uid, user.gid)
  const [api, sql] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`)
  const bin = String(execFileSync('/usr/bin/pg_config', ['--bindir'])).trim()
  const data = join(directory.path, 'data')
  const settings = {
    scope: 'test',
    name,
    restapi: { listen: api, connect_address: api },
    zookeeper: { hosts },
    watchdog: { mode: 'off' },
    bootstrap: {
      dcs: { ttl: 20, loop_wait: 2, retry_timeout: 8 },
      initdb: ['no-sync', { auth: 'trust' }, { locale: 'C' }],
    },
    postgresql: {
      listen: sql,
      connect_address: sql,
      data_dir: data,
      bin_dir: bin,
      pgpass: join(directory.path, 'pgpass'),
      basebackup: ['no-sync', { checkpoint: 'fast' }],
      authentication: {
        superuser: { username: 'postgres' },
        replication: { username: 'copier', password: 'test' },
      },
      parameters: { unix_socket_directories: '', fsync: 'off' },
    },
  }
  const file = join(directory.path, 'patroni.yml')
  await writeFile(file, JSON.stringify(settings))
  const args = [`--chdir=${directory.path}`, `HOME=${directory.path}`, 'patroni', file]
  const patroni = ServerProcess.launch({ file: 'env', arguments: args, ...(user && { user }) })
  const run = (program: string, ...words: string[]) =>
    promisify(execFile)(join(bin, program), words, { ...user, cwd: directory.path }).then(
      ({ stdout }) => stdout.trim(),
      (error: Error) => error.message,
    )
  const crash = async (): Promise<void> => {
    await patroni.kill()
    // Patroni detaches its PostgreSQL.
    await run('pg_ctl', '-D', data, '-m', 'immediate', 'stop')
  }
  onTestFinished(() => crash().then(() => directory.remove()))
  return { crash, ask: (query: string) => run('psql', `postgres://postgres@${sql}`, '-Atc', query) }
}

describe.skipIf(!hasPatroni)('Patroni', () => {
  test('promotes the replica when the session of the primary has expired', long, async () => {
    await using ensemble = await startEnsemble()
    const slowly = { timeout: 180_000, interval: 500 }
    const first = await startPatroni('a', ensemble.addresses)
    await expect
      .poll(() => first.ask('create table t as select generate_series(1, 100)'), slowly)
      .toBe('SELECT 100')
    const second = await startPatroni('b', ensemble.addresses)
    await expect
      .poll(() => second.ask('select count(*), pg_is_in_recovery() from t'), slowly)
      .toBe('100|t')
    await first.crash()
    await expect
      .poll(() => second.ask('select count(*), pg_is_in_recovery() from t'), slowly)
      .toBe('100|f')
  })
})
