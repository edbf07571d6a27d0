/**
 * Random transfers in all four modes through root → s1 → s2 → s3, while processes and databases are killed,
 * up to five at a time.
 * Each service has two replicas behind a load balancer. `LOCKSTEP_KILLS` says how many kills there are.
 */
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer, request as send } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { sqlDriver } from '@lockstep/drivers'
import { freePorts, ServerProcess, startServer, temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFailed, onTestFinished, test } from 'vitest'
import { bankOf, foundBank, modes, poolOf } from './chain-bank.ts'
import type { Role } from './chain-child.ts'

const kills = Number(process.env['LOCKSTEP_KILLS'] ?? 200)

interface Victim {
  readonly kind: string
  kill(): Promise<void>
  restart(): Promise<void>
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

/** Gives each request to the next replica. If that one refuses the connection, the other one gets it. */
async function balancerOf(ports: readonly number[]): Promise<string> {
  let turn = 0
  const server = createServer((request, response) => {
    const { method, url: path, headers } = request
    const forward = (body: Buffer, at: number, isLast: boolean): void => {
      const options = { host: '127.0.0.1', port: ports[at % ports.length], method, path, headers }
      send(options, (answer) =>
        answer
          .on('error', () => response.destroy())
          .pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
      )
        // Like many proxies, it also repeats a request whose replica has died in the middle.
        .on('error', () =>
          isLast || response.headersSent ? response.destroy() : forward(body, at + 1, true),
        )
        .end(body)
    }
    request.toArray().then(
      (chunks) => forward(Buffer.concat(chunks), turn++, false),
      () => response.destroy(),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

async function childOf(
  role: () => Role,
  log: string,
  isUp: () => Promise<boolean>,
): Promise<Victim> {
  const file = join(import.meta.dirname, 'chain-child.ts')
  let child: ServerProcess
  const restart = async (): Promise<void> => {
    child = ServerProcess.launch({
      file: process.execPath,
      arguments: ['--conditions=@lockstep/source', file, JSON.stringify(role())],
      log,
    })
    await expect.poll(isUp, { timeout: 60_000 }).toBe(true)
  }
  onTestFinished(() => child.kill())
  await restart()
  return { kind: role().is, kill: () => child.kill(), restart }
}

test(`${kills} kills leave every transfer whole, every outcome true, and nothing prepared`, async () => {
  const directory = await temporaryDirectory('lockstep-kills-')
  const [output, journal] = [join(directory.path, 'output'), join(directory.path, 'journal')]
  let last = ''
  onTestFinished(() => {
    last = [journal, output].map((file) => readFileSync(file, 'utf8').slice(-6_000)).join('\n')
    return directory.remove()
  })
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
    victims.push({ kind, kill: () => server.kill(), restart: () => server.restart() })
    const [ports, own] = [await freePorts(2), next]
    for (const port of ports)
      victims.push(
        await childOf(
          () => ({ is: 'service', name, port, database: server.url, ...(own && { next: own }) }),
          output,
          () => listens(port),
        ),
      )
    next = { name, url: await balancerOf(ports) }
  }
  writeFileSync(journal, '')
  const lines = (): string[][] =>
    readFileSync(journal, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => line.split(' '))
  let [lanes, seen] = [6, 0]
  const rootRole = (): Role => {
    seen = readFileSync(journal).length
    return {
      is: 'root',
      next: next as NonNullable<typeof next>,
      log: join(directory.path, 'log'),
      journal,
      lanes,
    }
  }
  const root = await childOf(rootRole, output, async () => readFileSync(journal).length > seen)
  victims.push(root, root)

  const told = (end: string): string[][] => lines().filter(([, own]) => own === end)
  const killed: string[] = []
  onTestFailed(() =>
    console.log(`after ${killed.length} kills (${killed.slice(-9).join()}):\n${last}`),
  )
  while (killed.length < kills) {
    // Each kill meets a chain that works.
    const commits = told('committed').length
    await expect
      .poll(() => told('committed').length, { timeout: 120_000, interval: 100 })
      .toBeGreaterThan(commits)
    await pause(randomInt(400))
    const count = Math.min(randomInt(1, 6), kills - killed.length)
    const chosen = new Set<Victim>()
    while (chosen.size < count) chosen.add(victims[randomInt(victims.length)] as Victim)
    await Promise.all([...chosen].map((victim) => victim.kill().then(() => victim.restart())))
    killed.push(...[...chosen].map(({ kind }) => kind))
  }
  await root.kill()
  lanes = 0
  await root.restart()

  const resources = pools.flatMap((pool) => Object.values(bankOf(pool)))
  const inDoubt = async () =>
    (await Promise.all(resources.map((one) => one.prepared('lockstep/')))).flat()
  await expect.poll(inDoubt, { timeout: 120_000, interval: 500 }).toEqual([])
  await expect
    .poll(() => lines().at(-1), { timeout: 60_000, interval: 500 })
    .toEqual(['0', 'unfinished'])
  const rowsOf = (sql: string) =>
    Promise.all(pools.map(async (pool) => (await sqlDriver(pool).query(sql)).rows))
  const sumsOf = async (sql: string) => (await rowsOf(sql)).map(([row]) => Number(row?.['sum']))
  const balances = await sumsOf('select sum(balance) as sum from account')
  expect(balances).toEqual(await sumsOf('select sum(amount) as sum from booking'))
  expect(balances.reduce((sum, one) => sum + one)).toBe(0)
  const [booked = new Set(), ...others] = (await rowsOf('select id from booking')).map(
    (rows) => new Set(rows.map(({ id }) => id)),
  )
  for (const other of others) expect([...other.symmetricDifference(booked)]).toEqual([])
  expect(told('committed').filter(([id]) => !booked.has(id))).toEqual([])
  expect(told('rolled-back').filter(([id]) => booked.has(id))).toEqual([])
  expect([told('damaged'), readFileSync(output, 'utf8')]).toEqual([[], ''])
  const counts = (words: readonly (string | undefined)[]) =>
    Array.from(Map.groupBy(words, String), ([word, all]) => `${word} ${all.length}`).join(', ')
  expect(new Set(told('committed').map(([, , mode]) => mode))).toEqual(new Set(modes))
  console.log(
    `killed: ${counts(killed)}\ntransfers: ${counts(['begun', 'committed', 'rolled-back', 'unknown'].flatMap(told).map(([, end]) => end))}; booked ${booked.size}`,
  )
}, 3_600_000)
