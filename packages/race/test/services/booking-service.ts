// A service for the searches that depend on what the real servers do. The route is `/NAME/GUEST`.
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { createPool } from 'mysql2/promise'

const ignore = () => undefined
const pool = createPool(process.env.DATABASE_URL)
const redis = new Redis(process.env.REDIS_URL).on('error', ignore)
const query = async (text, ...values) => (await pool.query(text, values))[0]
const changes = async (text, ...values) => (await query(text, ...values)).affectedRows > 0
const free = async () => (await query('select free from room'))[0].free
const insert = (guest) => changes('insert into bookings values (null, ?, ?)', guest, randomUUID())
const take = async (guest) => (await changes('update room set free = 0')) && insert(guest)
const racy = async (guest) => (await free()) > 0 && take(guest)
const atomic = async (guest) =>
  (await changes('update room set free = 0 where free > 0')) && insert(guest)
const tryLock = async () => (await redis.set('lock', randomUUID(), 'EX', 50, 'NX')) !== null

async function locked(work) {
  while (!(await tryLock())) await sleep(5)
  return work().finally(() => redis.del('lock'))
}

async function transactional(guest) {
  const connection = await pool.getConnection()
  try {
    await connection.beginTransaction()
    const [[room]] = await connection.execute('select free from room for update')
    if (room.free > 0) {
      await connection.execute('update room set free = 0')
      await connection.execute('insert into bookings (guest) values (?)', [guest])
    }
    await connection.commit()
    return room.free > 0
  } finally {
    connection.release()
  }
}

const routes = {
  racy,
  atomic,
  transactional,
  locked: (guest) => locked(() => racy(guest)),
  async 'times-out'(guest) {
    const connection = await pool.getConnection()
    await connection.query("do get_lock('room', 1)")
    const isBooked = await racy(guest)
    await connection.query("do release_lock('room')")
    connection.release()
    return isBooked
  },
  procedure: async (guest) => (await query('call book(?)', guest)).affectedRows > 0,
  async deadlocks(guest) {
    const connection = await pool.getConnection()
    try {
      await connection.beginTransaction()
      await connection.query('select * from lease lock in share mode')
      await connection.query('update lease set owner = ?', guest)
      await connection.commit()
      return true
    } finally {
      connection.release()
    }
  },
  refuses: async () => `no: ${await free()}`,
  // Only the loser of a conflict leaves its watchdog behind.
  async 'leaves-watchdog'(guest) {
    if ((await redis.exists('lock')) > 0 || (await free()) === 0) return false
    if (await atomic(guest)) return true
    const renewal =
      "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('pexpire', KEYS[1], 9000) end"
    setTimeout(() => void redis.eval(renewal, 1, 'lock', guest), 200)
    return false
  },
  async 'calls-out'(guest) {
    await (await fetch(process.env.PAYMENT_URL)).text()
    return atomic(guest)
  },
}

await query('select 1')
createServer(({ url }, response) => {
  const [, name, guest] = decodeURI(url).split('/')
  if (!Object.hasOwn(routes, name)) response.writeHead(404).end()
  else
    routes[name](guest).then(
      (result) => response.writeHead(result ? 200 : 409).end(String(result)),
      (error) => response.writeHead(500).end(String(error)),
    )
}).listen(process.env.PORT, '127.0.0.1')
