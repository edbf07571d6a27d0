/** No saga may harm the others, and no request to one may be answered wrongly. */
import type { SqlClient } from '@lockstep/drivers'
import { expect, onTestFinished, test } from 'vitest'
import { Saga } from '../../src/index.ts'
import { applicationOn, away, noted, patiently, reached } from './application.ts'

export function fairnessHolds(database: () => SqlClient): void {
  test('a saga whose processes keep ending is parked, and goes on at a request', async () => {
    const { open, expireLeases } = applicationOn(database())
    const calls: string[] = []
    const released = Promise.withResolvers()
    const saga = Saga.named('report').step(
      'load',
      noted(calls, 'load', () => released.promise),
    )
    let owner = await open([saga])
    await owner.start(saga, null, { id: '1' })
    for (let crashes = 1; crashes <= 5; crashes++) {
      await expect.poll(() => calls, patiently).toHaveLength(crashes)
      owner.link.fault = away
      await expireLeases()
      owner = await open([saga])
    }
    onTestFinished(() => released.resolve('loaded'))
    await reached(owner, '1', 'parked')
    expect(await owner.list({ state: 'parked' })).toMatchObject([
      { failure: { step: 'load', attempts: 5 } },
    ])
    expect([calls.length, await owner.list({ state: 'waiting' })]).toEqual([5, []])
    released.resolve('loaded')
    await owner.retryNow('1')
    await owner.result('1')
    expect(await owner.status('1')).not.toHaveProperty('failure')
  })

  test('graceful shutdowns in the middle of a step park nothing', async () => {
    const { open } = applicationOn(database())
    let calls = 0
    const run = ({ signal }) =>
      ++calls > 6 ? 'done' : new Promise((_, reject) => signal.addEventListener('abort', reject))
    const saga = Saga.named('report').step('load', { run, attempts: 2 })
    for (let deploys = 1; deploys <= 6; deploys++) {
      await using engine = await open([saga])
      await engine.start(saga, null, { id: '1' })
      await expect.poll(() => calls, patiently).toBe(deploys)
    }
    await reached(await open([saga]), '1', 'done')
  })

  test.each(['step', 'compensation'])(
    'a %s that keeps failing leaves its place to others',
    async (failing) => {
      const { open } = applicationOn(database())
      let isDown = true
      const call = async () => (isDown ? Promise.reject(new Error('down')) : 1)
      const mail = Saga.named('mail').step('send', {
        run: call,
        undo: call,
        attempts: failing === 'step' ? Infinity : 1,
      })
      const order = Saga.named('order').step('ship', { run: () => 1 })
      const engine = await open([mail, order], { runningMax: 2 })
      for (const id of ['1', '2', '3']) await engine.start(mail, null, { id })
      await engine.run(order, null)
      isDown = false
      for (const id of ['1', '2', '3']) {
        await engine.retryNow(id)
        await expect.poll(async () => (await engine.status(id))?.state, patiently).toMatch(/done$/)
      }
    },
  )

  test('waiting sagas start in the order of their arrival', async () => {
    const { open, time } = applicationOn(database())
    const started: string[] = []
    const saga = Saga.named<string>('order').step('ship', {
      run: ({ input }) => started.push(input),
    })
    const starter = await open([saga], { runningMax: 0 })
    for (const id of ['c', 'a', 'b']) {
      time.aheadMs += 60_000
      await starter.start(saga, id, { id })
    }
    time.aheadMs = 0
    await open([saga], { runningMax: 1 })
    await expect.poll(() => started, patiently).toEqual(['c', 'a', 'b'])
  })

  test('a saga that compensates takes no signal, and a cancelled one never runs again', async () => {
    const { open } = applicationOn(database())
    const released = Promise.withResolvers()
    const saga = Saga.named('order')
      .step('reserve', { run: () => 1, undo: () => released.promise })
      .waitFor('payment', { timeoutMs: 1 })
    const engine = await open([saga])
    await engine.start(saga, null, { id: '1' })
    await reached(engine, '1', 'compensating')
    const early = [
      await engine.signal('1', 'payment'),
      await engine.restart('1'),
      await engine.cancel('1'),
    ]
    released.resolve(undefined)
    expect(early).toEqual([false, false, true])
    await reached(engine, '1', 'undone')
    expect([
      await engine.retryNow('1'),
      await engine.restart('1'),
      await engine.retry('1'),
    ]).toEqual([false, false, false])
  })
}
