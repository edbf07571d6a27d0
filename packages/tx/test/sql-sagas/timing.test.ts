/** When a saga stays in its process, and when it waits in the database. Time passes only when a test says so. */
import { DatabaseSync } from 'node:sqlite'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { Saga } from '../../src/index.ts'
import { SqlSagas } from '../../src/sql-sagas/index.ts'

import { clock, failing, opened, pass, useVirtualTime } from './virtual-time.ts'

useVirtualTime()

describe('a sleeping saga', () => {
  test.each([
    [100, {}, ['running']],
    [101, {}, ['waiting', 101]],
    [5_000, { timeoutMs: 700 }, ['waiting', 700]],
  ])('of %i ms with %j is %j', async (ms, options, expected) => {
    const { start, standing, engine } = await opened([Saga.named('order').sleep('pause', { ms })])
    await start('1', options)
    expect(standing()).toEqual(expected)
    await pass(Math.min(ms, 700) - 1)
    expect(standing()[0]).not.toMatch('done')
    await pass(ms === 100 ? 1 : 101)
    expect((await engine.status('1'))?.state).toBe(ms > 700 ? 'undone' : 'done')
  })

  test('stays while another step runs, and is then due at its first wake', async () => {
    const saga = Saga.named('order')
      .step('work', { run: () => clock.sleep(50) })
      .sleep('long', { ms: 9_000, after: [] })
      .sleep('short', { ms: 1_000, after: [] })
    const { start, standing } = await opened([saga])
    await start()
    expect(standing()).toEqual(['running'])
    await pass(50)
    expect(standing()).toEqual(['waiting', 950])
    await pass(1_000)
    expect(standing()).toEqual(['waiting', 7_950])
  })

  test('wakes at once at a signal or a cancellation of its own process, and has not failed', async () => {
    const saga = Saga.named('order').waitFor('go', { timeoutMs: 90 }).waitFor('on')
    const { start, standing, engine, heard } = await opened([saga])
    for (const id of ['1', '2']) await start(id)
    await engine.signal('1', 'on')
    await engine.signal('1', 'go')
    await engine.cancel('2')
    expect(await engine.signal('2', 'go')).toBe(false)
    await pass()
    expect([standing('1'), standing('2')]).toEqual([['done'], ['undone']])
    expect(heard.toSorted()).toEqual([
      'ended 1 done',
      'ended 2 undone',
      'undoing 2 the saga was cancelled',
    ])
  })
})

describe('a step that fails', () => {
  const forever = Saga.named('mail').step('send', { run: failing, attempts: Infinity })

  test.each([
    ['for ever in a full engine', forever, 1, 'waiting'],
    ['for ever beside free places', forever, 2, 'running'],
    ['a few times', Saga.named('mail').step('send', { run: failing, attempts: 9 }), 1, 'running'],
    [
      'beside a running step',
      forever.step('work', {
        run: ({ signal }) => clock.sleep(1e6, { signal }),
        attempts: Infinity,
        after: [],
      }),
      1,
      'running',
    ],
    ['beside a wait', forever.waitFor('go', { after: [] }), 1, 'waiting'],
    ['before a later step', forever.step('later', { run: failing }), 1, 'waiting'],
    [
      'in its compensation',
      Saga.named('mail').step('send', { run: failing, undo: failing }),
      1,
      'waiting',
    ],
  ])('%s', async (_, saga, runningMax, state) => {
    const { start, standing } = await opened([saga], { runningMax })
    await start()
    await pass(1)
    expect(standing()[0]).toBe(state)
  })

  test('pauses in the database for longer each time, but not beyond a timeout or a wake', async () => {
    const sleeping = forever.sleep('pause', { ms: 2, after: [] })
    const { start, standing, engine } = await opened([forever, sleeping], {
      runningMax: 1,
      pollMs: 1e6,
    })
    await start('late', { timeoutMs: 1 })
    await start('sleeping', {}, sleeping)
    expect([standing('late'), standing('sleeping')]).toEqual([
      ['waiting', 1],
      ['waiting', 2],
    ])
    await start()
    const [, firstMs] = standing()
    for (let retries = 0; retries < 5; retries++) await engine.retryNow('1').then(() => pass())
    expect([firstMs > 2, standing()[1] > 4 * firstMs]).toEqual([true, true])
    expect((await engine.status('1'))?.failure).toEqual({
      step: 'send',
      error: 'down',
      attempts: 6,
    })
  })

  test('pauses in its process until its time has come, or until it is hurried', async () => {
    const { start, engine, heard } = await opened([forever], { pollMs: 1 })
    await start()
    await pass(2)
    expect(heard).toEqual(['failed 1 send'])
    await engine.retryNow('1')
    await pass()
    expect(heard).toHaveLength(2)
    await pass(1_000)
    expect([heard.length > 2, heard.length < 9]).toEqual([true, true])
  })

  test('has the beginning of its message stored, and its own count', async () => {
    let failures = 1
    const saga = Saga.named('order')
      .step('a', { run: async () => failures-- > 0 && failing(), attempts: 2 })
      .step('b', { run: () => Promise.reject(new Error('x'.repeat(2_000))) })
    const { start, engine } = await opened([saga])
    await start()
    await pass(1_000)
    const error = 'x'.repeat(1_000)
    expect(await engine.status('1')).toMatchObject({
      why: error,
      failure: { step: 'b', error, attempts: 1 },
    })
  })
})

describe('an engine', () => {
  const quick = Saga.named('order').step('a', { run: async () => 1 })
  const slow = Saga.named('report').step('a', { run: ({ signal }) => clock.sleep(1e6, { signal }) })

  test('takes up all waiting sagas without a pause, and only so many at a time', async () => {
    const starter = await opened([quick, slow], { runningMax: 0 })
    for (let id = 0; id < 120; id++) await starter.start(`${id}`)
    for (const id of ['a', 'b', 'c']) await starter.start(id, {}, slow)
    expect(await starter.engine.list({ state: 'parked', limit: 1_000 })).toHaveLength(123)
    const { engine } = await opened([quick], {}, starter.database)
    await opened([slow], { runningMax: 2 }, starter.database)
    await pass()
    const counts = ['done', 'running', 'waiting', 'parked', undefined].map(
      async (state) => (await engine.list({ state, limit: 999 })).length,
    )
    expect([...(await Promise.all(counts)), (await engine.list()).length]).toEqual([
      120, 2, 1, 0, 123, 100,
    ])
  })

  test('times a running step out, and tells its waiters at once', async () => {
    const { engine } = await opened([slow])
    const end = vi.fn<(...given: never[]) => unknown>()
    void engine.run(slow, null, { id: '1', timeoutMs: 200 }).catch(end)
    await pass(199)
    void engine.result('1').catch(end)
    expect(end).not.toHaveBeenCalled()
    await pass(1)
    expect(end.mock.calls.join()).toMatch(/longer than 200 ms.*longer than 200 ms/)
  })

  test('ends a wait at its signal, and waits through an outage', async () => {
    const { start, database } = await opened([slow])
    await start()
    const reader = await opened([], {}, database)
    const leaving = new AbortController()
    const waiting = reader.engine.result('1', { signal: leaving.signal }).catch(String)
    await pass()
    database.exec('alter table lockstep_saga rename to away')
    await pass(100)
    database.exec('alter table away rename to lockstep_saga')
    leaving.abort(new Error('left'))
    expect([await waiting, reader.heard]).toEqual([
      'Error: left',
      [expect.stringMatching(/^stalled.*no such table/)],
    ])
  })

  test('names a parked saga once, and lists ended ones without their definition', async () => {
    const first = await opened([quick, slow])
    await first.start('ended')
    await first.start('left', {}, slow)
    await first.engine.close()
    const { engine, heard } = await opened([], { leaseMs: 1_000 }, first.database)
    await pass(3_000)
    expect(heard).toEqual(['parked left'])
    for (const [state, ids] of [
      ['done', ['ended']],
      ['parked', ['left']],
      [undefined, ['ended', 'left']],
    ])
      expect((await engine.list({ state })).map(({ id }) => id)).toEqual(ids)
    await engine.forget('ended')
    expect(await engine.status('ended')).toBeUndefined()
  })

  test('keeps an ended saga for a week', async () => {
    const { start, engine } = await opened([quick], { pollMs: 1e9, leaseMs: 86_400_000 })
    await start()
    await pass(7 * 86_400_000)
    expect((await engine.status('1'))?.state).toBe('done')
    await pass(86_400_000)
    expect(await engine.status('1')).toBeUndefined()
  })

  test('counts a takeover as a crash until the saga makes progress', async () => {
    const saga = slow.step('b', { run: () => new Promise(() => undefined) })
    const first = await opened([saga])
    await first.start()
    await first.engine.close()
    const second = await opened([saga], {}, first.database)
    await pass()
    expect((await second.engine.status('1'))?.failure).toMatchObject({ step: 'a', attempts: 1 })
    await second.engine.close()
    const reader = await opened([], {}, first.database)
    expect([await reader.engine.status('1'), second.heard]).toEqual([
      expect.not.objectContaining({ failure: expect.anything() }),
      [],
    ])
  })

  test.each([
    (engine) => engine.start(slow, null),
    (engine) => engine.start(quick, null, { timeoutMs: 0 }),
    (engine) => engine.list({ limit: 1_001 }),
    (engine) => engine.list({ state: 'lost' }),
    (engine) => engine.signal('1', 'go'),
    () => SqlSagas.open({ name: 'a/b', sagas: [], database: ':memory:' }),
    () => SqlSagas.open({ name: 'shop', sagas: [], database: '' }),
    () => SqlSagas.open({ name: 'shop', sagas: [], database: null }),
    () => SqlSagas.open({ name: 'shop', sagas: [], database: import.meta.dirname }),
  ])('refuses wrong arguments (%#)', async (use) => {
    const { engine, start } = await opened([quick])
    await start()
    await expect(use(engine)).rejects.toMatchObject({ code: 'invalid-option' })
  })

  test('refuses everything once it is closed', async () => {
    const { engine, start } = await opened([quick])
    await start()
    await engine.close()
    const uses = [
      engine.status('1'),
      engine.list(),
      engine.hasEnded('a'),
      engine.cancel('1'),
      engine.result('1'),
    ]
    expect(await Promise.all(uses.map((one) => one.catch(({ code }) => code)))).toEqual(
      Array(5).fill('closed'),
    )
  })

  test('gives each saga an id of its own, and knows only its own keys', async () => {
    const { engine } = await opened([slow])
    const ids = [await engine.start(slow, null), await engine.start(slow, null)]
    expect(ids.map((id) => id.split('/').at(-1))).toEqual(['1', '2'])
    expect([await engine.hasEnded(`${ids[0]}/a`), await engine.hasEnded('other')]).toEqual([
      false,
      false,
    ])
  })
})

describe('a full engine', () => {
  test('gives a free place to the saga that has waited, without a poll', async () => {
    const begun: string[] = []
    const saga = Saga.named('order').step('a', {
      run: ({ input }) => (begun.push(input), clock.sleep(5)),
    })
    const { engine } = await opened([saga], { runningMax: 1 })
    const greedy = engine.run(saga, 'first').then(() => engine.run(saga, 'greedy'))
    await engine.start(saga, 'modest')
    await pass(30)
    expect(begun).toEqual(['first', 'modest', 'greedy'])
    await greedy
  })
})

test('an engine that closes keeps its lease until its steps have ended', async () => {
  let calls = 0
  const saga = Saga.named('order').step('a', { run: () => (calls++, clock.sleep(1_000)) })
  const { engine, database, start } = await opened([saga], { leaseMs: 300 })
  await start()
  const expiry = () =>
    database.prepare('select count(*) as count from lockstep_saga_engine where expires > 0').get()
  const closing = engine.close()
  database.exec('update lockstep_saga_engine set expires = 0')
  await pass(150)
  const renewed = expiry().count
  await pass(1_000)
  await closing
  expect([renewed, expiry().count, calls]).toEqual([1, 0, 1])
})

test.each([
  ['step', { timeoutMs: 500 }, {}],
  ['saga', {}, { timeoutMs: 500 }],
])(
  'a signal is too late after the timeout of its %s, even if no process has noticed',
  async (_, ofStep, ofSaga) => {
    const saga = Saga.named('order').waitFor('payment', ofStep)
    const { engine, database, start } = await opened([saga])
    await start('1', ofSaga)
    await start('2', ofSaga)
    await engine.close()
    const { engine: front } = await opened([saga], { runningMax: 0 }, database)
    await pass(499)
    expect(await front.signal('1', 'payment')).toBe(true)
    await pass(1)
    expect(await front.signal('2', 'payment')).toBe(false)
  },
)
