/** What a caller and a service do when calls and orders go wrong. */
import { systemClock } from '@lockstep/process'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { partsInDoubt, Service, ServiceError } from '../../src/services/index.ts'
import { hasHopsLeft, newScan, forwardedScan, Scans } from '../../src/services/scans.ts'
import { Key } from '../../src/services/token.ts'
import { MemoryResource } from '../memory-resource.ts'
import { handlerOf, isCall, isOrder, Network, posting, secret } from './network.ts'

const tx = 'lockstep/shop/life1/1'
const key = new Key('stock', secret)
const secrets = { shop: secret }
const part = (number: number, resource = 'db') =>
  `stock.${resource}.0000002s-${String(number).padStart(10, '0')}`

/** One branch of a service, which writes and then answers with the `status` of the body. */
async function branchOf(remoteOptions = {}, branchOptions = {}) {
  const network = new Network()
  const db = new MemoryResource()
  const service = new Service({ name: 'stock', resources: { db }, secrets })
  const handler = handlerOf(
    service,
    async (one, { reads }) => reads ?? (await one.on('db')).write(),
  )
  network.add('stock', handler)
  const stock = network.remote('stock', remoteOptions)
  const branch = await stock.begin({ id: `${tx}/stock`, timeoutMs: 60_000, ...branchOptions })
  const onCall = (meddle) =>
    (network.meddler = (request, pass) =>
      isCall(request, 'stock') ? meddle(request, pass) : pass(request))
  const onOrder = (answer) =>
    (network.meddler = async (request, pass) => {
      if (!isOrder(request, 'stock')) return pass(request)
      const { token } = await request.json()
      return Response.json({ token: key.sign({ respondsTo: token }, answer()) })
    })
  /** Answers each call with this vote. */
  const voting = (vote, status = 200) =>
    onCall(async (request) => {
      const signed = key.sign({ respondsTo: request.headers.get('lockstep-transaction') }, vote)
      return new Response('', { status, headers: { 'lockstep-vote': signed } })
    })
  const sell = (init?) => branch.session.fetch('/sell', init)
  return { network, db, stock, branch, sell, onCall, onOrder, voting }
}

describe('a call', () => {
  test.each([
    [new TypeError('fetch failed', { cause: new Error('refused') }), 'refused'],
    [new TypeError('fetch failed', { cause: new Error('') }), /fetch failed|Error/],
    [new TypeError('no URL'), 'no URL'],
    [new Error('outer', { cause: new Error('inner') }), 'outer'],
  ])('without an answer dooms the transaction, and says why (%#)', async (thrown, reason) => {
    const { branch, sell, onCall, network } = await branchOf()
    onCall(() => Promise.reject(thrown))
    const failure = await sell().catch((error) => error)
    expect(failure.message.split('did not answer: ')[1]).toMatch(reason)
    expect(failure.message).not.toMatch('committed alone')
    expect([failure.cause, failure.cause.cause]).toContain(thrown)
    network.meddler = undefined
    await expect(sell()).rejects.toBe(failure)
    await expect(branch.changes()).rejects.toBe(failure)
  })

  test.each([
    [() => new Response('x'.repeat(300), { status: 502 }), /vote: status 502, x{188}$/],
    [() => new Response(null, { status: 204 }), /committed alone: status 204$/],
    [() => new Response(new ReadableStream({ pull: (stream) => stream.error() })), /status 200$/],
  ])('without a vote is described (%#)', async (answer, text) => {
    const { sell, onCall } = await branchOf()
    onCall(async () => answer())
    await expect(sell()).rejects.toThrow(text)
  })

  test.each(['own', 'transaction'])('ends with the signal of its %s', async (which) => {
    const signals = { own: new AbortController(), transaction: new AbortController() }
    const { sell, onCall } = await branchOf({}, { signal: signals.transaction.signal })
    onCall(() => (signals[which].abort(new Error('left')), new Promise(() => undefined)))
    await expect(sell({ signal: signals.own.signal })).rejects.toThrow(
      which === 'own' ? /did not answer: left$/ : /^left$/,
    )
  })

  test.each([
    [{ parts: 1 }, 'without a valid vote'],
    [{ parts: [['a', 'x'.repeat(8_000)]], hasFailed: false }, 'without a valid vote'],
    [{ parts: [], hasFailed: true }, 'its work has failed'],
  ])('with a vote that cannot count is rejected (%#)', async (vote, text) => {
    const { sell, voting } = await branchOf()
    voting(vote)
    await expect(sell()).rejects.toThrow(text)
  })

  test('with an error status has its parts rolled back, and the transaction goes on', async () => {
    const { branch, db, sell, onCall } = await branchOf()
    onCall(
      async (request, pass) =>
        new Response('', { status: 409, headers: (await pass(request)).headers }),
    )
    expect((await sell()).status).toBe(409)
    expect([branch.quickVote(), await branch.changes(), [...db.ends.values()]]).toEqual([
      undefined,
      undefined,
      ['rolled-back'],
    ])
  })

  test('that only reads leaves nothing to decide', async () => {
    const { branch, sell, network } = await branchOf()
    await sell(posting({ reads: true }))
    const orders = vi.fn<(...given: never[]) => unknown>()
    network.meddler = orders
    expect(await branch.changes()).toBeUndefined()
    await branch.commit()
    await branch.rollback()
    expect(orders).not.toHaveBeenCalled()
  })

  test('that brings more parts than one order holds dooms the transaction', async () => {
    const { branch, sell, voting } = await branchOf()
    const vote = { parts: [[part(1), 'x'.repeat(5_000)]], hasFailed: false }
    voting(vote)
    for (let calls = 0; calls < 6; calls++) await sell()
    voting(vote, 409)
    await sell()
    voting(vote)
    await expect(sell()).rejects.toThrow('too many branches')
    await expect(branch.changes()).rejects.toThrow('too many branches')
  })

  test.each(['changes', 'rollback'])('that is answered after `%s` is rolled back', async (end) => {
    const { branch, db, sell } = await branchOf()
    const late = sell()
    const ended = await branch[end]().catch(({ message }) => message)
    expect(ended).toBe(
      end === 'changes'
        ? 'lockstep/shop/life1/1: the work ended before one of its calls'
        : undefined,
    )
    await expect(late).rejects.toMatchObject({ code: 'transaction-over' })
    expect([...db.ends.values()]).toEqual(['rolled-back'])
  })

  test.each(['commit', 'rollback'])('ends by `%s`, and none may follow', async (end) => {
    const { branch, db, sell } = await branchOf()
    await sell()
    expect(await branch.quickVote()()).toContain('stock.db.')
    await expect(branch.prepare()).resolves.toBeUndefined()
    await branch[end]()
    await expect(sell()).rejects.toMatchObject({ code: 'transaction-over' })
    expect([...db.ends.values()]).toEqual([end === 'commit' ? 'committed' : 'rolled-back'])
    expect(db.requests.filter((one) => one === 'begin')).toHaveLength(1)
  })
})

describe('an order', () => {
  const evidence = JSON.stringify([[part(1), '']])
  const commit = (stock) => stock.finish({ id: `${tx}/stock`, evidence }, 'commit')

  test('is repeated eight times while another replica has the part', async () => {
    const { stock, onOrder } = await branchOf()
    const answer = vi.fn<(...given: never[]) => unknown>(() => ['open'])
    onOrder(answer)
    await expect(commit(stock)).rejects.toThrow('another replica')
    expect(answer).toHaveBeenCalledTimes(8)
  })

  test('that ends in another way than asked is no commit', async () => {
    const { stock, branch, sell, onOrder } = await branchOf()
    await sell()
    onOrder(() => ['rolled-back'])
    await expect(branch.commit()).rejects.toThrow('the branches are rolled-back')
    onOrder(() => [{ failed: 'no disk' }])
    await expect(commit(stock)).rejects.toThrow('could not end a part: no disk')
    onOrder(() => [])
    await expect(commit(stock)).rejects.toMatchObject({ code: 'outcome-unknown' })
    expect(await stock.endOf()).toBe('unknown')
  })

  test.each([
    [async () => new Response('down', { status: 503 }), 'status 503, down'],
    [() => new Promise(() => undefined), 'no answer within 5 ms'],
  ])('that is not taken says why (%#)', async (meddler, text) => {
    const sent = vi.fn<(...given: never[]) => unknown>((url, init) => network.fetch(url, init))
    const { network, stock } = await branchOf({ orderTimeoutMs: 5, fetch: sent })
    network.meddler = meddler
    await expect(commit(stock)).rejects.toMatchObject({
      message: `'stock' did not accept a phase-two request at http://stock/lockstep: ${text}`,
      cause: { message: text },
    })
    expect(sent.mock.calls[0][1]).toMatchObject({
      redirect: 'error',
      headers: { 'content-type': 'application/json' },
    })
  })

  test('to roll back named parts leaves the others', async () => {
    const { db, stock } = await branchOf()
    for (const number of [1, 2]) db.open.add(`${tx}/${part(number)}`)
    await stock.finish({ id: `${tx}/stock`, evidence }, 'rollback')
    await expect(stock.finish({ id: `${tx}/stock`, evidence: '' }, 'commit')).rejects.toThrow(
      'JSON',
    )
    expect([...db.open]).toEqual([`${tx}/${part(2)}`])
  })

  async function obeyed(order, resources, options = {}) {
    const service = new Service({ name: 'stock', resources, secrets, ...options })
    const { token } = await service.answer({ token: key.sign('order', { ms: 60_000, ...order }) })
    return JSON.parse(Buffer.from(token.split('.')[0], 'base64url').toString())
  }
  const ending = (...parts) => ({ do: 'end', branches: [{ tx, decision: 'commit', parts }] })
  /** Ends each part as its evidence says. */
  const echo = Object.assign(new MemoryResource(), {
    finish: async (branch) =>
      branch.evidence === 'fail'
        ? Promise.reject(new Error(`"é${'x'.repeat(300)}`))
        : branch.evidence,
  })
  const failed = { failed: `stock.b: ''${'x'.repeat(189)}` }

  test.each([
    ['committed', 'committed', 'committed'],
    ['committed', 'rolled-back', 'unknown'],
    ['committed', 'open', 'open'],
    ['open', 'fail', 'open'],
    ['committed', 'fail', failed],
  ])('whose parts end as %s and %s is %j', async (one, other, end) => {
    const order = ending([part(1, 'a'), one], [part(2, 'b'), other])
    expect(await obeyed(order, { a: echo, b: echo })).toEqual([end])
  })

  test.each([
    ['own', 'is not a branch of this service'],
    [part(1).replace('stock', 'other'), 'is not a branch of this service'],
    [part(1, 'gone'), 'add it again'],
  ])('for the part %s fails', async (name, text) => {
    expect(await obeyed(ending([name, '']), { db: echo })).toEqual([
      { failed: expect.stringContaining(text) },
    ])
  })

  test('of a foreign coordinator holds up no other one', async () => {
    const own = ending([part(1), 'committed'])
    const branches = [{ ...own.branches[0], tx: 'lockstep/bank/a/1' }, ...own.branches]
    expect(await obeyed({ do: 'end', branches }, { db: echo })).toEqual([
      { failed: expect.stringContaining('bank') },
      'committed',
    ])
  })

  test('passes the parts of a further service on', async () => {
    const db = new MemoryResource()
    const finish = vi.spyOn(db, 'finish')
    await obeyed(ending([part(1), [['deep', [['deeper', 'x']]]]]), { db })
    expect(finish.mock.calls[0]?.[0].evidence).toBe('[["deep",[["deeper","x"]]]]')
  })

  test('leaves a fifth of its time for the way back, and names what was silent', async () => {
    const silent = new MemoryResource({ before: () => new Promise(() => undefined) })
    const many = Object.fromEntries(Array.from({ length: 70 }, (_, at) => [`db${at}`, silent]))
    const listed = await obeyed(
      { do: 'list', coordinator: 'shop', after: '', via: [], ms: 10 },
      many,
    )
    expect([listed.parts, listed.silent.length, listed.silent[0]]).toEqual([
      [],
      64,
      'stock.db0: no answer within 8 ms',
    ])
    const [swept] = await obeyed(
      { do: 'sweep', tx, via: [], ms: 10 },
      { a: new MemoryResource(), silent },
    )
    expect(swept).toEqual({ failed: 'stock.silent: no answer within 8 ms' })
  })

  test('to sweep ends each part in its own resource, and that of a removed one in any', async () => {
    const [a, b] = [new MemoryResource(), new MemoryResource()]
    const others = [`${tx}/${part(1, 'b')}`, `${tx}/own`]
    for (const id of [`${tx}/${part(2, 'a')}`, `${tx}/${part(3, 'gone')}`, ...others])
      a.open.add(id)
    expect(await obeyed({ do: 'sweep', tx, via: [] }, { a, b })).toEqual(['rolled-back'])
    expect([...a.open]).toEqual(others)
  })
})

describe('a scan', () => {
  const names = (count: number) => Array.from({ length: count }, (_, at) => `s${at}`)

  test('of an earlier release has no id, takes eight hops, and is worked on each time', async () => {
    expect([7, 8].map((hops) => hasHopsLeft({ via: names(hops), ms: 1 }))).toEqual([true, false])
    expect(forwardedScan({ via: names(8), ms: 1 }, 's8').via).toEqual(names(9))
    const scans = new Scans(systemClock)
    const once = (answer) => scans.once('shop', { via: ['a'], ms: 1e6 }, 0, async () => answer)
    expect([await once(1), await once(2)]).toEqual([1, 2])
  })

  test('with an id keeps it and its last hops, until its time is used up', () => {
    const first = newScan(systemClock, 6)
    const after = (hops: number) => names(hops).reduce(forwardedScan, first)
    expect([after(7).via, after(8).via]).toEqual([
      [...first.via, ...names(7)],
      [...first.via, ...names(8).slice(1)],
    ])
    expect([6, 5].map((ms) => hasHopsLeft({ ...after(20), ms }))).toEqual([true, false])
  })

  test('is remembered for its time, and only so many are', async () => {
    let now = 0
    const scans = new Scans({ ...systemClock, elapsed: () => now })
    const scan = newScan(systemClock, 10)
    const once = (subject, answer) => scans.once(subject, scan, 0, async () => answer)
    await once('shop', 1)
    now = 10
    expect(await once('shop', 2)).toBe(1)
    now = 11
    expect(await once('shop', 3)).toBe(3)
    for (let other = 1; other < 10_000; other++) void once(`${other}`, 0)
    // A refusal would let one caller's flood stop the recovery of all others.
    expect([await once('shop', 4), await once('more', 5)]).toEqual([4, 5])
    expect(await once('9999', 6)).toBe(0)
  })
})

test('parts in doubt have their coordinator, service and age', async () => {
  const wall = vi.spyOn(systemClock, 'wall').mockReturnValue(150)
  onTestFinished(() => wall.mockRestore())
  const { db, stock } = await branchOf()
  const ids = [`${tx}/${part(1)}`, 'lockstep/bank/a/2/own']
  for (const id of ids) db.open.add(id)
  const sold = { coordinator: 'shop', transaction: tx, service: 'stock', ageMs: 50 }
  const own = { coordinator: 'bank', transaction: 'lockstep/bank/a/2' }
  expect(await partsInDoubt(db)).toStrictEqual({ parts: [sold, own], silent: [] })
  expect(await partsInDoubt(stock, 'shop')).toStrictEqual({ parts: [sold], silent: [] })
  expect(await stock.prepared('lockstep/shop/other/')).toEqual([])
  await expect(partsInDoubt(stock)).rejects.toThrow('named coordinator')
  Object.assign(db, { ages: async () => new Map([[ids[1], -3]]) })
  expect((await partsInDoubt(db, 'bank')).parts).toStrictEqual([{ ...own, ageMs: 0 }])
})

describe('a service', () => {
  const token = key.sign('join', { tx, mode: 'xa', ms: 60_000, hops: 1, call: 'one' })
  const response = { setHeader: () => undefined }

  test('reads the headers of node:http and of fetch, and continues their trace', async () => {
    const heard: unknown[] = []
    const traceContext = {
      context: { active: () => 'root', with: (parent, work) => (heard.push(parent), work()) },
      propagation: { inject: () => undefined, extract: (_, { traceparent }) => traceparent },
    }
    const service = new Service({ name: 'stock', resources: {}, secrets, traceContext })
    const plain = { 'lockstep-transaction': token, traceparent: 'caller' }
    for (const headers of [plain, new Headers(plain)]) {
      expect(service.hasTransaction({ headers })).toBe(true)
      await service.join({ headers }, response, async () => undefined)
    }
    expect([heard, service.hasTransaction({ headers: {} })]).toEqual([['caller', 'caller'], false])
    const refusal = await service
      .join({ headers: {} }, response, vi.fn<(...given: never[]) => unknown>())
      .catch((error) => error)
    expect(refusal).toMatchObject({
      kind: 'invalid',
      maybeApplied: false,
      message: expect.stringContaining('only in'),
    })
    expect([refusal instanceof ServiceError, refusal.getResponse().status]).toEqual([true, 401])
  })

  test.each([
    { traceContext: { context: { active() {} } } },
    { traceContext: { propagation: { inject() {} } } },
    { name: 7 },
    { secrets: { 'a b': secret } },
    { secrets: { shop: secret, bank: 'short' } },
  ])('refuses the option %j', (wrong) => {
    expect(() => new Service({ name: 'stock', resources: {}, secrets, ...wrong })).toThrow(
      / must be /,
    )
  })

  test('takes the longest names and the shortest secret, for each of its coordinators', async () => {
    const short = 'x'.repeat(16)
    const resources = { ['r'.repeat(37)]: new MemoryResource() }
    const service = new Service({
      name: 'stock',
      resources,
      secrets: { shop: short, bank: `${short}\n` },
    })
    for (const coordinator of ['shop', 'bank']) {
      const order = { do: 'list', coordinator, after: '', via: [], ms: 60_000 }
      await expect(
        service.answer({ token: new Key('stock', short).sign('order', order) }),
      ).resolves.toHaveProperty('token')
    }
  })

  async function* chunks(...texts) {
    yield* texts
  }
  const sweep = { do: 'sweep', tx, via: [], ms: 60_000 }
  const body = JSON.stringify({ token: key.sign('order', sweep) })
  test.each([
    ['the longest text', () => body.padEnd(65_536), 'taken'],
    ['the longest stream', () => chunks(body, ' '.repeat(65_536 - body.length)), 'taken'],
    ['a longer text', () => body.padEnd(65_537), 'may have 65536 bytes'],
    [
      'an endless stream',
      () => ({
        [Symbol.asyncIterator]: () => ({ next: async () => ({ value: ' '.repeat(9_999) }) }),
      }),
      'may have 65536 bytes',
    ],
    ['a token with a third part', () => ({ token: `${key.sign('order', sweep)}.x` }), 'not signed'],
    [
      'a name with a space',
      () => ({ token: key.sign('order', { ...sweep, via: ['a b'] }) }),
      'the via.0 of',
    ],
    [
      'an odd field',
      () => ({ token: key.sign('order', { ...sweep, [`<${'x'.repeat(99)}`]: 1 }) }),
      `the ?${'x'.repeat(59)} of`,
    ],
    ['no message', () => ({ token: key.sign('order', 1) }), 'the content of'],
  ])('answers %s', async (_, bodyOf, text) => {
    const service = new Service({ name: 'stock', resources: {}, secrets })
    expect(await service.answer(bodyOf()).then(() => 'taken', String)).toContain(text)
  })
})

test('an answer has the MAC that a68699f5 gives it', () => {
  expect(key.sign({ respondsTo: key.sign('order', 1) }, 2)).toBe(
    'Mg.zimAuxRmZO7SS9iT_TFl_Iu4GBnhVy0-3K6UOtRxKhQ',
  )
})
