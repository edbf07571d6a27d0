import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { hasServer, inDirectory } from '@lockstep/servers'
import { openFileLog } from '@lockstep/tx/node'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import { balance, resourcesOf } from './bank.ts'
import { banksOf, type Fixture } from './suite.ts'
import type { Order, Told } from './transfer-child.ts'

const script = fileURLToPath(new URL('transfer-child.ts', import.meta.url))

/** The servers of the two banks. */
type Sides = readonly [east: Fixture, west: Fixture]

/** What a killed process left behind, and what recovery made of it. */
interface Kill {
  /** The number of banks that had promised, and of those that had committed. */
  readonly prepared: number
  readonly committed: number
  readonly isInLog: boolean
  readonly end: 'all' | 'nothing'
  readonly told: readonly Told[]
}

async function transfersUntilKilled(order: Order): Promise<readonly Told[]> {
  const told: Told[] = []
  const child = fork(script, [JSON.stringify(order)], {
    execArgv: ['--conditions=@lockstep/source'],
  })
  child.on('message', (message) => told.push(message as Told))
  expect(await once(child, 'close')).toEqual([null, 'SIGKILL'])
  return told
}

/** Kills a process under random transfers, opens its coordinator again, and checks the banks. */
function killAfter([inEast, inWest]: Sides, effects: number, callers: number): Promise<Kill> {
  const banks = { east: inEast.banks.east, west: inWest.banks.west }
  const states = () => Promise.all([banks.east.state(), banks.west.state()])
  const run = `after ${effects}`
  const has = ({ transfers }: { readonly transfers: readonly string[] }): boolean =>
    transfers.some((name) => name.startsWith(`${run} `))
  return inDirectory(async (directory) => {
    const places = {
      east: [inEast.kind, inEast.server.url],
      west: [inWest.kind, inWest.server.url],
    } as const
    const told = await transfersUntilKilled({ ...places, directory, run, effects, callers })
    const before = await states()
    const log = await openFileLog(directory)
    const coordinator = await Coordinator.open({
      name: 'shop',
      resources: resourcesOf(banks),
      log,
      recoverEveryMs: 20,
    })
    const isInLog = coordinator.status.unfinished.length > 0
    try {
      // A server may still carry out the last request of the killed process. That request has the lock.
      for (const bank of Object.values(banks)) await bank.query('select * from account for update')
      const left = async (): Promise<readonly unknown[]> => [
        ...coordinator.status.unfinished,
        ...(await states()).flatMap(({ prepared }) => prepared),
      ]
      await vi.waitFor(async () => expect(await left()).toEqual([]), { timeout: 20_000 })
    } finally {
      await coordinator.close()
    }
    const [east, west] = await states()
    const moved = east.transfers.reduce((sum, name) => sum + Number(name.split(' ').at(-1)), 0)
    expect([east.balance, west.balance]).toEqual([balance - moved, balance + moved])
    expect(east.transfers.toSorted()).toEqual(west.transfers.toSorted())
    expect(
      told.filter(({ name, isCommitted }) => east.transfers.includes(name) !== isCommitted),
    ).toEqual([])
    return {
      prepared: before.filter(({ prepared }) => prepared.length > 0).length,
      committed: before.filter(has).length,
      isInLog,
      end: has(east) ? 'all' : 'nothing',
      told,
    }
  })
}

function survivesEveryKill(...sides: Sides): void {
  const kills: Kill[] = []
  beforeAll(async () => {
    for (const side of sides) await side.reset()
    while (kills.at(-1)?.committed !== 2) kills.push(await killAfter(sides, kills.length + 1, 1))
  }, 600_000)
  const killsAt = (prepared: number, committed: number): readonly Kill[] =>
    kills.filter((kill) => kill.prepared === prepared && kill.committed === committed)
  const endsAt = (prepared: number, committed: number): readonly string[] => [
    ...new Set(killsAt(prepared, committed).map(({ end }) => end)),
  ]

  test('scenario 1: a kill before any promise leaves nothing', () => {
    expect(endsAt(0, 0)).toEqual(['nothing'])
  })
  test('scenario 2: a kill after one promise leaves nothing', () => {
    expect(endsAt(1, 0)).toEqual(['nothing'])
  })
  test('scenario 3: a kill after all promises leaves nothing', () => {
    expect(killsAt(2, 0)[0]).toMatchObject({ isInLog: false, end: 'nothing' })
  })
  test('scenario 4: after a kill during the write of the decision, the log decides', () => {
    const [, during] = killsAt(2, 0)
    expect(during?.end).toBe(during?.isInLog === true ? 'all' : 'nothing')
  })
  test('scenario 5: a kill after the decision commits all', () => {
    expect(killsAt(2, 0)[2]).toMatchObject({ isInLog: true, end: 'all' })
  })
  test('scenario 6: a kill after one commit commits the rest', () => {
    expect(endsAt(1, 1)).toEqual(['all'])
  })
  test('scenario 7: after a kill behind all commits, the log only forgets', () => {
    expect(killsAt(0, 2)).toMatchObject([{ isInLog: true, end: 'all' }])
  })
  survivesKillsUnderLoad(...sides)
}

function survivesKillsUnderLoad(...sides: Sides): void {
  test('a coordinator that is killed under many transfers leaves all or nothing', async () => {
    const told: Told[] = []
    for (const effects of [401, 1_503]) told.push(...(await killAfter(sides, effects, 8)).told)
    expect(told).toContainEqual(expect.objectContaining({ isCommitted: true }))
  })
}

describe.skipIf(!hasServer('postgres'))('kill -9 of a coordinator', () => {
  const postgres = banksOf('postgres', { max_prepared_transactions: '32', fsync: 'off' })
  const lazy = { 'innodb-flush-log-at-trx-commit': '2' }

  describe('over two PostgreSQL databases', () => {
    survivesEveryKill(postgres, postgres)
  })
  describe.skipIf(!hasServer('mariadb'))('over MariaDB and PostgreSQL', () => {
    survivesEveryKill(banksOf('mariadb', lazy), postgres)
  })
  // Other tests let such a program vanish between any two effects, without a process for each.
  describe.skipIf(!hasServer('mariadb'))('over PostgreSQL and MariaDB with undo records', () => {
    survivesKillsUnderLoad(banksOf('postgres-at', { fsync: 'off' }), banksOf('mariadb-at', lazy))
  })
})
