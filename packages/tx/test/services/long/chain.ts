/** Starts root → s1 → s2 → s3 for the running test. Each has two replicas, and each service a database and an nginx. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { freePorts, nginxCommand, ServerProcess, startServer } from '@lockstep/servers'
import { expect, onTestFinished } from 'vitest'
import { foundBank, poolOf } from './chain-bank.ts'
import type { Role } from './chain-child.ts'

export interface Victim {
  readonly kind: string
  pid(): number
  kill(): Promise<void>
  restart(): Promise<void>
}

/** Where the processes keep their logs. Whatever they print goes to `output`. */
export interface Files {
  readonly directory: string
  readonly output: string
  readonly journal: string
}

async function listens(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1')
  return await once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy())
}

async function processOf(
  kind: string,
  launch: () => ServerProcess,
  isUp: () => Promise<boolean>,
): Promise<Victim> {
  let child: ServerProcess
  const restart = async (): Promise<void> => {
    child = launch()
    await expect.poll(isUp, { timeout: 60_000 }).toBe(true)
  }
  onTestFinished(() => child.kill())
  await restart()
  return { kind, pid: () => child.pid, kill: () => child.kill(), restart }
}

function launchChild(role: Role, { output }: Files): ServerProcess {
  const file = join(import.meta.dirname, 'chain-child.ts')
  return ServerProcess.launch({
    file: process.execPath,
    arguments: ['--conditions=@lockstep/source', file, JSON.stringify(role)],
    log: output,
  })
}

/** Has the configuration of the manual. If it `repeats`, it also resends a request whose replica died in the middle. */
function nginxOf(files: Files, [own, ...replicas]: readonly number[], repeats: boolean) {
  const page = join(
    import.meta.dirname,
    '../../../../../docs/guides/transactions-across-services.md',
  )
  const [, manual = ''] = /```nginx\n(.*?)```/s.exec(readFileSync(page, 'utf8')) ?? []
  const site = manual
    .replace(/server [\d.]+:\d+/g, () => `server 127.0.0.1:${replicas.pop()}`)
    .replace(/listen \d+/, `listen 127.0.0.1:${own}`)
    .replace(/proxy_next_upstream error/, repeats ? '$& non_idempotent' : '$&')
  expect([replicas, site.includes('non_idempotent')]).toEqual([[], repeats])
  const path = join(files.directory, `nginx-${own}`)
  const command = { ...nginxCommand(site, path), log: files.output }
  return processOf(
    'nginx',
    () => ServerProcess.launch(command),
    () => listens(own as number),
  )
}

export async function startServices(files: Files) {
  const victims: Victim[] = []
  const pools: ReturnType<typeof poolOf>[] = []
  let next: { name: string; url: string } | undefined
  for (const [name, kind] of [
    ['s3', 'postgres'],
    ['s2', 'mariadb'],
    ['s1', 'postgres'],
  ] as const) {
    const server = await startServer(kind, {
      settings: kind === 'postgres' ? { max_prepared_transactions: '200' } : {},
    })
    const pool = poolOf(server.url)
    onTestFinished(() => pool.end().then(() => server.stop()))
    await foundBank(pool)
    pools.push(pool)
    victims.push({
      kind,
      pid: () => server.pid,
      kill: () => server.kill(),
      restart: () => server.restart(),
    })
    const ports = await freePorts(3)
    for (const port of ports.slice(1)) {
      const role: Role = { is: 'service', name, port, database: server.url, ...(next && { next }) }
      const launch = () => launchChild(role, files)
      victims.push(await processOf('service', launch, () => listens(port)))
    }
    victims.push(await nginxOf(files, ports, name !== 's1'))
    next = { name, url: `http://127.0.0.1:${ports[0]}` }
  }
  return { victims, pools, first: next as NonNullable<typeof next> }
}

/** Each incarnation asks `lanes` how many transfers it keeps in flight. */
export function startRoot(
  files: Files,
  name: string,
  next: { name: string; url: string },
  lanes: () => number,
): Promise<Victim> {
  const { journal, directory } = files
  let seen = 0
  const launch = (): ServerProcess => {
    seen = readFileSync(journal).length
    const log = join(directory, name)
    return launchChild({ is: 'root', name, next, log, journal, lanes: lanes() }, files)
  }
  return processOf('root', launch, async () =>
    readFileSync(journal).includes(`${name} unfinished`, seen),
  )
}
