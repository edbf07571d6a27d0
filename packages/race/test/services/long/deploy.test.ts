import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasServer, startServer, temporaryDirectory, usesMysql } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { createConnection } from 'mysql2/promise'
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { deployProbe, isAlive, never, nothing, probeCommand } from '../probe.ts'

const patiently = { timeout: 20_000 }
const failure = (code, part) => ({ code, message: expect.stringContaining(part) })

describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))(
  'a service on a given MariaDB or MySQL, and Redis',
  () => {
    let mysql, redis, root, keys, folder, before
    const opened = []

    /** All that a search might harm or leave behind. */
    async function everything() {
      const [results] = await root.query(
        'show databases; select user, host from mysql.user; select * from shop.orders; select * from test.notes; xa recover',
      )
      return [results, await keys.info('keyspace')]
    }

    async function start(file = {}, signal = never) {
      const probe = await deployProbe({ mysql: mysql.url, redis: redis.url, ...file }, signal)
      opened.push(probe)
      return probe
    }

    beforeAll(async () => {
      ;[mysql, redis, folder] = await Promise.all([
        startServer('mariadb'),
        startServer('redis'),
        temporaryDirectory('race-test-'),
      ])
      keys = new Redis(redis.url)
      root = await createConnection({ uri: mysql.url, multipleStatements: true })
      await root.query(
        'create database shop; create table shop.orders select 1 as id; create table notes select 1 as id',
      )
      const other = await createConnection({ uri: mysql.url, multipleStatements: true })
      await other.query(
        "xa start 'theirs'; insert into notes values (2); xa end 'theirs'; xa prepare 'theirs'",
      )
      await other.end()
      before = await everything()
    }, 120_000)

    afterEach(async () => {
      for (const probe of opened.splice(0)) await probe.close()
      expect(await everything()).toEqual(before)
    })

    afterAll(async () => {
      root?.destroy()
      keys?.disconnect()
      await Promise.all([mysql?.kill(), redis?.kill()])
      await Promise.all([mysql?.stop(), redis?.stop(), folder?.remove()])
    })

    test("keeps a dump in its own database, and ends only the service's transactions", async () => {
      const probe = await start({ schema: 'dump.sql', keys: ['SET a 1'] })
      const snapshot = await probe.stores.snapshot()
      await root.query('begin; update shop.orders set id = 2')
      await expect(probe.sql('delete from shop.orders')).rejects.toThrow('denied')
      await probe.sql('insert into orders (goods) values (0)')
      // The longest xid, as Connector/J writes it.
      const xid = `0x${'ab'.repeat(64)},0x${'cd'.repeat(64)},0x1`
      const prepare = async () => {
        for (const sql of [
          `xa start ${xid}`,
          'update Goods set stock = 0',
          `xa end ${xid}`,
          `xa prepare ${xid}`,
        ])
          await probe.sql(sql)
      }
      await prepare()
      await snapshot.restore(nothing)
      expect(await probe.stores.holds('select n = 1 from sold', [])).toBe(true)
      expect((await root.query('select id from shop.orders; rollback'))[0][0]).toEqual([{ id: 2 }])
      await expect.poll(() => probe.sql('select 1 as one'), patiently).toEqual([{ one: 1 }])
      await prepare()
      await probe.redis('eval', "redis.call('select', 2) redis.call('set', 'made-up', 1)", 0)
    })

    test.each([
      'delete from shop.orders',
      'insert into test.notes values (3)',
      'create trigger shop.t before insert on shop.orders for each row set new.id = 0',
      'create tabel t (id int)',
    ])('refuses the schema "%s"', async (sql) => {
      const schema = join(folder.path, 'schema.sql')
      writeFileSync(schema, `use shop;\n${sql};`)
      await expect(start({ schema })).rejects.toMatchObject(
        failure('bad-file', 'schema.sql, line 2'),
      )
    })

    test.each([
      'insert into `test`.notes values (3)',
      'use test',
      'create database if not exists test_1',
    ])('stops before "%s" reaches a database that is open to all', async (sql) => {
      const probe = await start()
      // MySQL has no such database, and its privileges suffice.
      const isDenied = usesMysql && !sql.startsWith('create')
      await expect(probe.sql(sql)).rejects.toThrow(isDenied ? 'denied' : 'Connection lost')
      const [contents] = await Promise.allSettled([probe.stores.contents(nothing)])
      expect(contents).toMatchObject(
        isDenied ? { status: 'fulfilled' } : { reason: failure('not-connected', 'database test') },
      )
    })

    test('cuts a login with other credentials before its first statement', async () => {
      const env = { DATABASE_URL: 'mysql://root@{{mysql.host}}:{{mysql.port}}/shop' }
      const script =
        "require('mysql2').createConnection(process.env.DATABASE_URL).query('insert into orders values (9)')"
      await expect(
        start({ env, start: `"${process.execPath}" -e "${script}"` }),
      ).rejects.toMatchObject(failure('not-connected', 'as root'))
    })

    test('refuses a Redis with a key in any database', async () => {
      await keys.multi().select(7).set('theirs', 1).select(0).exec()
      await expect(start()).rejects.toMatchObject(failure('no-server', 'database 7'))
      expect((await keys.multi().select(7).del('theirs').select(0).exec())[1]).toEqual([null, 1])
    })

    test("shares its Redis with no other search, and spares another program's key", async () => {
      const probe = await start()
      await expect(start()).rejects.toMatchObject(failure('no-server', 'another search'))
      const snapshot = await probe.stores.snapshot()
      await probe.redis('set', 'mine', 1)
      await keys.set('theirs', 1)
      await expect(snapshot.restore(nothing)).rejects.toMatchObject(failure('no-server', 'theirs'))
      await probe.close()
      expect(await keys.del('theirs')).toBe(1)
    })

    test("resets the keys that the service's scripts make up, and spares those of another's script", async () => {
      const probe = await start()
      const snapshot = await probe.stores.snapshot()
      const script = "redis.call('set', ARGV[1] .. '\\255 \"\\\\', 1)"
      await probe.redis('eval', script, 0, '库存')
      for (const words of [['multi'], ['ping'], ['eval', script, 0, 'a; b'], ['exec']])
        await probe.redis(...words)
      expect((await probe.stores.contents(nothing)).keys.size).toBe(2)
      await snapshot.restore(nothing)
      expect(await keys.dbsize()).toBe(0)

      await probe.redis('eval', script, 0, 'mine')
      await keys.eval(script, 0, 'theirs')
      await expect(snapshot.restore(nothing)).rejects.toMatchObject(failure('no-server', 'theirs'))
      await probe.close()
      const left = await keys.keysBuffer('*')
      await keys.flushall()
      expect(left.map((key) => key.toString('latin1', 0, 6))).toEqual(['theirs'])
    })

    test("stops at a script's key if the server does not allow MONITOR", async () => {
      await keys.acl('SETUSER', 'limited', 'on', '>secret', '~*', '&*', '+@all', '-monitor')
      const probe = await start({ redis: redis.url.replace('//', '//limited:secret@') })
      await probe.redis('eval', "redis.call('set', 'made-up', 1)", 0)
      await expect(probe.stores.snapshot()).rejects.toMatchObject(failure('no-server', 'MONITOR'))
      expect(await keys.del('made-up')).toBe(1)
    })

    test('gives each replica its own ports, and each request its own setup', async () => {
      const userOf = (name) => ({
        request: 'POST /echo',
        body: '{{shared.body}} {{me.user}}',
        setup: [{ request: 'POST /login', body: name, name: 'me' }],
      })
      const probe = await start({
        start: `${probeCommand} --port={{ port }}`,
        env: { REPLICA: '{{replica}}', SPRING_REDIS_HOST: 'mine' },
        setup: [{ request: 'POST /echo', body: '茶', name: 'shared' }],
        requests: [userOf('ann'), userOf('bob')],
      })
      await probe.setUp()
      const responses = await Promise.all(
        probe.replicas.map((replica, at) => replica.send(probe.settings.requests[at], never)),
      )
      expect(responses.map(({ body }) => JSON.parse(body))).toEqual([
        { body: '茶 ann', cookie: 'user=ann', replica: '0' },
        { body: '茶 bob', cookie: 'user=bob', replica: '1' },
      ])
      expect(probe.replicas.map(({ connections }) => connections.length)).toEqual([1, 1])
      const env = await probe.post('env')
      const { host, pathname } = new URL(env.DATABASE_URL)
      expect(env).toMatchObject({ args: [`--port=${env.SERVER_PORT}`], SPRING_REDIS_HOST: 'mine' })
      expect(env.SPRING_DATASOURCE_DRUID_URL).toContain(`jdbc:mysql://${host}${pathname}?`)
      expect(env.SPRING_DATASOURCE_URL).toContain('allowMultiQueries=true')
    })

    test('reports a failed setup before the second replica starts', async () => {
      // The second one would not listen.
      const file = {
        replicas: 2,
        start: `${probeCommand} only-first`,
        env: { REPLICA: '{{replica}}' },
      }
      await expect(start({ ...file, setup: ['POST /missing'] })).rejects.toMatchObject(
        failure('setup-failed', 'POST /missing got 500'),
      )
    })

    test.each([
      ['select 1', []],
      ['insert into tried values ()', [{ id: 1 }]],
    ])('a process gets the setup %s once, and so does the data', async (body, rows) => {
      const probe = await start({
        replicas: 2,
        start: `${probeCommand} migrates`,
        setup: [{ request: 'POST /sql', body }, 'POST /count'],
      })
      await probe.setUp()
      expect([await probe.post('count'), await probe.sql('select * from tried')]).toEqual([2, rows])
    })

    test('makes a lazy pool connect with "ready", and reports a failed setup', async () => {
      const probe = await start({
        start: `${probeCommand} lazy`,
        ready: 'GET /ready',
        setup: ['POST /missing'],
      })
      await expect(probe.setUp()).rejects.toMatchObject(
        failure('setup-failed', 'POST /missing got 500'),
      )
    })

    test.each([
      [{ start: 'no-such-program' }, failure('cannot-start', 'no-such-program was not found')],
      [
        { start: `"${process.execPath}" -e "console.error('端口'); process.exit(3)"` },
        { ...failure('cannot-start', 'code 3'), output: ['端口'] },
      ],
      [{ env: { PORT: 0 }, startTimeoutMs: 300 }, failure('cannot-start', 'did not listen')],
    ])('says why %j does not start', async (file, expected) => {
      await expect(start(file)).rejects.toMatchObject(expected)
    })

    test('ends a start that is aborted', async () => {
      const abort = new AbortController()
      const starting = start({ env: { PORT: 0 } }, abort.signal)
      const logins = async () =>
        (
          await root.query(
            "select id from information_schema.processlist where user like 'lockstep%'",
          )
        )[0].length
      await expect.poll(logins, patiently).toBe(2)
      abort.abort('enough')
      await expect(starting).rejects.toBe('enough')
    })

    test('kills all replicas at a bypass, and names the kind of server', async () => {
      const probe = await start({ requests: ['POST /echo', 'POST /echo'] })
      const { host, port } = new URL(redis.url)
      await probe.redis('ping')
      await probe.send('call', port)
      expect(probe.observations.guard.doubts).toMatchObject([{ detail: host, store: 'redis' }])
      expect(probe.replicas.map(({ isRunning }) => isRunning)).toEqual([false, false])
      await expect(probe.replicas[0].start()).rejects.toMatchObject(failure('not-connected', host))
    })

    test('skips what a schema says about users', async () => {
      const schema = join(folder.path, 'users.sql')
      writeFileSync(
        schema,
        "drop user if exists a@'%'; create user a; grant all on shop.* to a; flush privileges; create table user select 1 as n",
      )
      expect(await (await start({ schema })).sql('select n from user')).toEqual([{ n: 1 }])
    })

    test('accepts any login to Redis, unless the server needs a password', async () => {
      const probe = await start()
      expect([await probe.redis('auth', '密码'), await probe.redis('auth', 'ann', 'x')]).toEqual([
        'OK',
        'OK',
      ])
      await probe.redis('hello', 2, 'AUTH', 'ann', 'x', 'SETNAME', 'auth')
      expect(await probe.redis('client', 'getname')).toBe('auth')
      await keys.config('SET', 'requirepass', 'secret')
      onTestFinished(() => keys.config('SET', 'requirepass', ''))
      await probe.redis('reset')
      await expect(probe.redis('auth', 'x')).rejects.toThrow('WRONGPASS')
      await expect(probe.redis('hello', 2, 'AUTH', 'ann', 'x')).rejects.toThrow('WRONGPASS')
      expect(await probe.redis('auth', 'secret')).toBe('OK')
      await keys.config('SET', 'requirepass', '')
    })

    test.each([
      ['SERIALIZABLE', '', ['transaction_isolation=SERIALIZABLE']],
      ['SERIALIZABLE', '?transaction_isolation=SERIALIZABLE', []],
      ['READ-COMMITTED', '', []],
    ])(
      'reports the level %s, and doubts a stricter one once it applies, with the URL options "%s"',
      async (level, options, expected) => {
        await root.query(`set global transaction isolation level ${level.replace('-', ' ')}`)
        onTestFinished(() => root.query('set global transaction isolation level repeatable read'))
        const probe = await start({ mysql: mysql.url + options })
        const { deviations, doubted } = probe.observations.isolation
        expect(deviations).toContain(`transaction_isolation=${level}`)
        expect(probe.observations.isolation.level).toBe(level.replace('-', ' '))
        expect([...doubted]).toEqual([])
        await probe.sql('begin')
        expect([...doubted]).toEqual(expected)
      },
    )

    test('doubts snapshot isolation once it has prevented a lost update', async () => {
      const turn = (value) => root.query(`/*M! set global innodb_snapshot_isolation = ${value} */`)
      await turn('on')
      onTestFinished(() => turn('default'))
      const probe = await start()
      const { doubted } = probe.observations.isolation
      const [{ name }] = await probe.sql('select database() as name')
      await probe.sql('create table t select 1 as n; begin; select n from t')
      await root.query(`update ${name}.t set n = 2`)
      expect([...doubted]).toEqual([])
      await probe.send('sql', 'update t set n = 3')
      expect([...doubted]).toEqual(usesMysql ? [] : ['innodb_snapshot_isolation=ON'])
    })

    test('watches and kills the whole process tree, and starts it again', async () => {
      const probe = await start()
      const [replica] = probe.replicas
      await expect.poll(() => replica.isComputing(), patiently).toBe(false)
      const grandchild = await probe.post(
        'fork',
        'for (const end = Date.now() + 60_000; Date.now() < end; );',
      )
      await expect.poll(() => replica.isComputing(), patiently).toBe(true)
      expect((await probe.send('flood')).body).toHaveLength(1 << 20)
      await replica.kill()
      expect([isAlive(grandchild), replica.isRunning, replica.connections]).toEqual([
        false,
        false,
        [],
      ])
      expect(await probe.send('env')).toEqual({ status: 0, body: '' })
      await replica.start()
      expect(await probe.sql('select 1 as n')).toEqual([{ n: 1 }])
    })
  },
)
