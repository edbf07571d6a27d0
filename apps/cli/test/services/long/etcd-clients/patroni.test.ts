import { existsSync } from 'node:fs'
import { chown, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findProgram, freePorts, hasServer, isAvailable, ServerProcess } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { patiently, run, scratch, startMembers } from '../../etcd/members.ts'

const hasPatroni = isAvailable(
  'patroni',
  findProgram('patroni') !== undefined,
  'On Debian, install patroni and python3-etcd.',
)

/** PostgreSQL refuses to run as root. */
async function owner(): Promise<{ uid: number; gid: number } | undefined> {
  if (process.getuid?.() !== 0) return undefined
  return {
    uid: Number(await run('id', ['-u', 'postgres'])),
    gid: Number(await run('id', ['-g', 'postgres'])),
  }
}

async function startPatroni(name: string, etcd: string) {
  const [directory, [api, port], user] = await Promise.all([scratch(), freePorts(2), owner()])
  if (user !== undefined) await chown(directory, user.uid, user.gid)
  const bin = (await run('pg_config', ['--bindir'])).trim()
  const at = (where: number | undefined) => ({
    listen: `127.0.0.1:${where}`,
    connect_address: `127.0.0.1:${where}`,
  })
  const config = {
    scope: 'shop',
    name,
    restapi: at(api),
    etcd3: { hosts: etcd },
    watchdog: { mode: 'off' },
    bootstrap: {
      dcs: { ttl: 20, loop_wait: 1, retry_timeout: 9 },
      initdb: ['no-sync', { auth: 'trust' }, { locale: 'C' }],
    },
    postgresql: {
      ...at(port),
      bin_dir: bin,
      data_dir: join(directory, 'data'),
      pgpass: join(directory, 'pgpass'),
      basebackup: [{ checkpoint: 'fast' }],
      authentication: {
        superuser: { username: 'postgres' },
        replication: { username: 'replica', password: 'replica' },
      },
      parameters: { unix_socket_directories: '', fsync: 'off' },
    },
  }
  const file = join(directory, 'patroni.json')
  await writeFile(file, JSON.stringify(config))
  const patroni = ServerProcess.launch({
    file: 'env',
    arguments: ['-C', directory, `HOME=${directory}`, 'patroni', file],
    ...(user && { user }),
  })
  // Patroni detaches PostgreSQL from itself, so only its file says which process that is.
  const crash = async (): Promise<void> => {
    await patroni.kill()
    const pid = Number.parseInt(
      await readFile(join(directory, 'data', 'postmaster.pid'), 'utf8').catch(() => ''),
      10,
    )
    if (!(pid > 0)) return
    process.kill(pid, 'SIGQUIT')
    await expect
      .poll(() => existsSync(join(directory, 'data', 'postmaster.pid')), patiently)
      .toBe(false)
  }
  onTestFinished(crash)
  return {
    crash,
    is: (role: string) =>
      fetch(`http://127.0.0.1:${api}/${role}`).then(
        ({ ok }) => ok,
        () => false,
      ),
    sql: async (text: string) =>
      (
        await run(join(bin, 'psql'), [`postgres://postgres@127.0.0.1:${port}`, '-Atqc', text])
      ).trim(),
  }
}

test.runIf(hasPatroni && hasServer('postgres'))(
  'Patroni finds all members through one, and fails PostgreSQL over',
  { timeout: 400_000 },
  async () => {
    const [known, ...others] = await startMembers(3)
    const etcd = new URL(known?.endpoint as string).host
    const list = async () =>
      (await fetch(`http://${etcd}/v3/cluster/member/list`, { method: 'POST' })).text()
    for (const { endpoint } of others) await expect.poll(list, patiently).toContain(endpoint)
    const first = await startPatroni('first', etcd)
    await expect.poll(() => first.is('primary'), patiently).toBe(true)
    expect(await first.sql("create table orders as select 'tea' as item")).toBe('')
    const second = await startPatroni('second', etcd)
    await expect.poll(() => second.sql('table orders'), patiently).toBe('tea')
    await expect.poll(() => second.is('replica'), patiently).toBe(true)

    known?.child.kill('SIGKILL')
    await first.crash()
    await expect.poll(() => second.is('primary'), patiently).toBe(true)
    await expect.poll(() => second.sql("insert into orders values ('rice')"), patiently).toBe('')
  },
)
