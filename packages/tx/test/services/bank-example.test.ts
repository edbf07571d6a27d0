import { cp } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { hasServer, type RunningServer, startServer, temporaryDirectory } from '@lockstep/servers'
import { type OutgoingMessage, Sagas, SqlFences } from '@lockstep/tx'
import { openFileLog, openSagaStore } from '@lockstep/tx/node'
import { Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import * as steps from '../../example/bank/sagas.ts'
import * as example from '../../example/bank/transfers.ts'

describe.skipIf(!hasServer('postgres'))('the transfers that the lessons show', () => {
  let server: RunningServer
  let banks: example.Banks
  let directory: string
  const balances = () =>
    Promise.all(
      [banks.east, banks.north, banks.west].map(async (bank) => {
        const { rows } = await bank.query('select * from account')
        expect(rows).toMatchObject([{ frozen: 0, incoming: 0 }])
        return rows[0].balance
      }),
    )
  const closeWest = () =>
    banks.west.query('alter table account add constraint closed check (false) not valid')
  const services = () => ({
    east: steps.bankService(banks.east),
    north: steps.bankService(banks.north),
    west: steps.bankService(banks.west),
  })

  beforeAll(async () => {
    const settings = { fsync: 'off', max_prepared_transactions: '8' }
    server = await startServer('postgres', { settings })
    // `end` resolves before the sockets have closed, so the server's shutdown may still reach them.
    const poolOf = (name: string) =>
      new Pool({ connectionString: server.url.replace(/postgres$/, name) }).on('error', () => {})
    banks = { east: poolOf('postgres'), north: poolOf('north'), west: poolOf('west') }
    for (const name of ['north', 'west']) await banks.east.query(`create database ${name}`)
    for (const bank of Object.values(banks)) await new SqlFences(bank).create()
  })
  beforeEach(async () => {
    for (const bank of Object.values(banks))
      await bank.query(`drop table if exists account;
        create table account (id int primary key, balance int, frozen int, incoming int);
        insert into account values (1, 100, 0, 0)`)
    const temporary = await temporaryDirectory('bank')
    directory = temporary.path
    return () => temporary.remove()
  })
  afterAll(async () => {
    await Promise.all(Object.values(banks).map((bank) => bank.end()))
    await server.stop()
  })

  test('two local transactions lose the money if the second fails', async () => {
    await closeWest()
    await expect(example.transferLocally(banks)).rejects.toThrow('closed')
    expect(await balances()).toEqual([90, 100, 100])
  })

  const inTwoPhases: typeof example.transferByXa = async (all, log) => {
    await using coordinator = await example.startCoordinator(all, log)
    await example.transferInTwoPhases(coordinator)
  }

  test.for([
    ['2PC', inTwoPhases],
    ['XA', example.transferByXa],
    ['AT', example.transferByAt],
    ['TCC', example.transferByTcc],
  ] as const)('%s changes both banks or neither', async ([, transfer]) => {
    await transfer(banks, await openFileLog(directory))
    expect(await balances()).toEqual([90, 100, 110])
    await closeWest()
    await expect(transfer(banks, await openFileLog(directory))).rejects.toThrow('closed')
    expect(await balances()).toEqual([90, 100, 110])
  })

  test('prepared rows stay locked until the coordinator starts again', async () => {
    const log = await openFileLog(directory)
    const [deciding, decided] = [Promise.withResolvers<void>(), Promise.withResolvers<never>()]
    vi.spyOn(log, 'save').mockImplementation(() => {
      deciding.resolve()
      return decided.promise
    })
    const crashed = await example.startCoordinator(banks, log)
    const lost = example.transferBlocking(crashed).catch(() => undefined)
    await deciding.promise
    const lock = () => banks.east.query('select from account for update nowait')
    await expect(lock()).rejects.toThrow('could not obtain lock')
    await log.close()
    const restarted = await example.startCoordinator(banks, await openFileLog(directory))
    await lock()
    expect(await balances()).toEqual([100, 100, 100])
    decided.reject(new Error('crashed'))
    await lost
    await Promise.all([crashed.close(), restarted.close()])
  })

  test('one account pays in each of the four modes', async () => {
    await using tc = await example.openInFourModes(banks.east, await openFileLog(directory))
    const debit = 'update account set balance = balance - 10'
    for (const mode of ['xa', 'at'] as const)
      await tc.run(async (tx) => (await tx.on('east')).query(debit), { mode })
    for (const mode of ['tcc', 'saga'] as const)
      await tc.run(async (tx) => (await tx.on('east')).pay(10), { mode })
    expect(await balances()).toEqual([60, 100, 100])
  })

  test('a saga runs three steps, or compensates two', async () => {
    const transfer = steps.transferWithFee(services())
    const store = await openSagaStore(directory)
    await using sagas = new Sagas({ name: 'bank-1', sagas: [transfer], store })
    expect(await steps.runOrCompensate(sagas, transfer)).toEqual({ isDone: true })
    expect(await balances()).toEqual([89, 101, 110])
    await closeWest()
    const ended = await steps.runOrCompensate(sagas, transfer)
    expect(ended).toMatchObject({ error: { code: 'rolled-back' } })
    expect(await balances()).toEqual([89, 101, 110])
  })

  test('a restarted orchestrator repeats a step whose reply was lost, and the money moves once', async () => {
    const all = services()
    const [debited, replied] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const change = async (key: string, amount: number) => {
      await all.east.change(key, amount)
      debited.resolve()
      await replied.promise
    }
    const silent = { ...all, east: { ...all.east, change } }
    const crashed = steps.startOrchestrator(silent, await openSagaStore(join(directory, 'crashed')))
    const filter = (path: string) => !basename(path).includes('lock')
    const sent = crashed.send()
    await debited.promise
    // The disk as a crash at this moment leaves it.
    await cp(join(directory, 'crashed'), join(directory, 'copy'), { recursive: true, filter })
    const store = await openSagaStore(join(directory, 'copy'))
    await using sagas = steps.startOrchestrator(all, store).sagas
    await expect.poll(() => sagas.unfinished).toEqual([])
    expect(await balances()).toEqual([90, 100, 110])
    replied.resolve()
    await sent
    await crashed.sagas.close()
  })

  test('a message whose acknowledgement is lost arrives twice, and credits once', async () => {
    const ending = new AbortController()
    const consumers: ((message: OutgoingMessage) => Promise<void>)[] = []
    let deliveries = 0
    const publish = async (message: OutgoingMessage) => {
      for (const consume of consumers) await consume(message)
      if (++deliveries === 1) throw new Error('the acknowledgement is lost')
      ending.abort()
    }
    const broker = { publish, subscribe: consumers.push.bind(consumers) }
    await steps.transferByMessage(banks, 'transfer 1', broker, ending.signal)
    expect([deliveries, await balances()]).toEqual([2, [90, 100, 110]])
  })
})
