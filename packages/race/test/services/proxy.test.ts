/** Real drivers must get through a proxy what they get from the server itself. */
import { once } from 'node:events'
import { connect } from 'node:net'
import { hasServer, startServer } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { createConnection } from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { startProxy } from '../../src/proxy/proxy.ts'

async function proxied(store, url, onCommand = (command) => command.release()) {
  const [done, unreadable, address] = [[], [], new URL(url)]
  const proxy = await startProxy(
    store,
    { host: address.hostname, port: Number(address.port) },
    {
      onCommand,
      onDone: (command) => done.push(command),
      onUnreadable: (reason) => unreadable.push(reason),
      onEvent() {},
    },
  )
  onTestFinished(async () => {
    await proxy.close()
    expect(unreadable).toEqual([])
  })
  address.port = `${proxy.port}`
  return { url: address.href, done }
}

describe.skipIf(!hasServer('mariadb'))('the proxy of MariaDB or MySQL', () => {
  let server
  beforeAll(async () => {
    server = await startServer('mariadb')
  })
  afterAll(() => server.stop())

  async function open(uri, options = {}) {
    const connection = await createConnection({
      uri,
      multipleStatements: true,
      dateStrings: true,
      ...options,
    })
    onTestFinished(() => connection.on('error', () => {}).destroy())
    return connection
  }

  test('changes no result, also for a client that asks for compression', async () => {
    const direct = await open(server.url)
    await direct.query('set global max_allowed_packet = 67108864')
    const { url, done } = await proxied('mysql', server.url)
    const resultsOf = async (db) =>
      [
        await db.query(
          'create temporary table t (a int primary key, b longtext); insert into t values (1, null); select * from t',
        ),
        await db.query('insert into t values (1, 1)').catch(({ errno }) => [errno]),
        // One packet ends exactly at the limit, so an empty one follows.
        await db.query(`select length('${'x'.repeat(2 ** 24 - 19)}') as n`),
        await db.query("select repeat('x', 17000000) as a").then(([[{ a }]]) => [a.length]),
        await db.execute('select ? as a, b, cast(? as datetime) as c from t', [
          '库存',
          '2024-02-29 01:02:03',
        ]),
      ].map(([result]) => result)
    expect(await resultsOf(await open(url, { compress: true }))).toEqual(
      await resultsOf(await open(server.url)),
    )
    expect(done.at(-1)).toMatchObject({
      statement: {
        text: "select '库存' as a, b, cast('2024-02-29 01:02:03' as datetime) as c from t",
      },
      reply: { type: 'rows', count: 1, first: ['库存', 'NULL', '2024-02-29 01:02:03'] },
    })
  })

  test('a statement that is released as empty gives no row, and changes none', async () => {
    const direct = await open(server.url)
    await direct.query('create table outbox (id int); insert into outbox values (1)')
    const { url } = await proxied('mysql', server.url, (one) =>
      (one.releaseAsEmpty ?? one.release)(),
    )
    const db = await open(url)
    expect((await db.query('select id from outbox for update'))[0]).toEqual([])
    for (const text of ['update outbox set id = 2', 'DELETE FROM outbox'])
      expect((await db.query(text))[0]).toMatchObject({ affectedRows: 0 })
    expect((await db.execute('select id from outbox'))[0]).toEqual([{ id: 1 }])
  })

  test('knows the id, the transaction and the named locks of a connection', async () => {
    const direct = await open(server.url)
    await direct.query('create table stock (a int primary key); insert into stock values (1)')
    const { url, done } = await proxied('mysql', server.url)
    const db = await open(url)
    for (const text of [
      'set autocommit = 0',
      'insert into stock values (1)',
      'commit',
      "select get_lock('a', 0)",
      'update stock set a = 2',
      'set autocommit = 1',
      "select release_lock('a')",
    ]) {
      await db.query(text).catch((error) => error.code === 'ER_DUP_ENTRY' || Promise.reject(error))
      const [[{ holder }]] = await direct.query("select is_used_lock('a') as holder")
      const isLocked = await direct.query('select * from stock for update nowait').then(
        () => false,
        () => true,
      )
      expect([text, done.at(-1).connection]).toMatchObject([
        text,
        { threadId: db.threadId, isInTransaction: isLocked, hasSessionLock: holder !== null },
      ])
    }
  })
})

describe.skipIf(!hasServer('redis')).each([2, 3])('the proxy of Redis with RESP%i', (protocol) => {
  let server
  beforeAll(async () => {
    server = await startServer('redis')
  })
  afterAll(() => server.stop())

  function open(url) {
    const client = new Redis(url, { protocol }).on('error', () => {})
    onTestFinished(() => client.disconnect())
    return client
  }

  test('changes no reply of a long pipeline, a script or a transaction', async () => {
    const { url, done } = await proxied('redis', server.url)
    const repliesOf = async (client) => [
      await client.flushall(),
      await client
        .pipeline(
          Array.from({ length: 1_100 }, (_, index) => ['hset', 'h', `库存${index % 7}`, index]),
        )
        .exec(),
      await client.eval('return {1, {false, {}}, "a"}', 0),
      await client.incr('h').catch(({ message }) => message),
      await client.multi().hgetall('h').zadd('z', 1.5, 'a').zscore('z', 'a').exec(),
    ]
    expect(await repliesOf(open(url))).toEqual(await repliesOf(open(server.url)))
    expect(
      done
        .slice(-5)
        .map(({ statement }) => statement.kind)
        .join(),
    ).toBe('session,session,session,session,write')
    expect(done.at(-1).statement).toMatchObject({ writes: ['z'] })
  })

  test.for([
    'LPOP jobs',
    'RPOP jobs 2',
    'RPOPLPUSH jobs taken',
    'LMOVE jobs taken LEFT RIGHT',
    'LMPOP 1 jobs LEFT',
    'BRPOP jobs 0.01',
    'BRPOPLPUSH jobs taken 0.01',
    'BLMOVE jobs taken LEFT RIGHT 0.01',
    'BLMPOP 0.01 1 jobs LEFT',
    'BZPOPMIN jobs 0.01',
    'BZMPOP 0.01 1 jobs MIN',
    'XREADGROUP GROUP block c STREAMS sales >',
    'XREADGROUP GROUP block c COUNT 1 BLOCK 10 STREAMS sales >',
  ])('answers %s on an empty queue with the bytes of Redis', async (line) => {
    const reads = []
    const { url } = await proxied('redis', server.url, (command) => {
      if (command.queueRead === undefined) return command.release()
      reads.push(command.queueRead)
      return command.queueRead.answerEmpty()
    })
    const replyFrom = async (address) => {
      const socket = connect(Number(new URL(address).port), '127.0.0.1')
      const before = [
        `HELLO ${protocol}`,
        'SELECT 3',
        'FLUSHDB',
        'XGROUP CREATE sales block 0 MKSTREAM',
      ]
      socket.write(`${[...before, 'ECHO marker', line, 'QUIT'].join('\r\n')}\r\n`)
      return (await socket.toArray()).join('').split('marker')[1]
    }
    expect(await replyFrom(url)).toBe(await replyFrom(server.url))
    const keys = [Buffer.from(line.startsWith('X') ? 'sales' : 'jobs')]
    expect(reads).toMatchObject([{ database: 3, keys, waitMs: /^B|BLOCK/.test(line) ? 10 : 0 }])
  })

  test('tells messages from replies, and lets a blocking command wait', async () => {
    const { url, done } = await proxied('redis', server.url)
    const [subscriber, consumer, direct] = [open(url), open(url), open(server.url)]
    const popped = consumer.blpop('jobs', 0)
    await subscriber.subscribe('a', 'b')
    await subscriber.psubscribe('c*')
    const messages = Promise.all([once(subscriber, 'message'), once(subscriber, 'pmessage')])
    await Promise.all([direct.publish('b', '1'), subscriber.ping(), direct.publish('cd', '2')])
    expect(await messages).toEqual([
      ['b', '1'],
      ['c*', 'cd', '2'],
    ])
    expect(await subscriber.unsubscribe('a', 'b')).toBe(1)
    await direct.rpush('jobs', 'x')
    expect(await popped).toEqual(['jobs', 'x'])
    expect(done.at(-1)).toMatchObject({ isBlocking: true, reply: { text: '[jobs, x]' } })
  })
})
