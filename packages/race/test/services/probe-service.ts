// A service that does what each request says. Its argument names a way to misbehave.
import { spawn } from 'node:child_process'
import { createServer } from 'node:http'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { Redis } from 'ioredis'
import { createConnection } from 'mysql2/promise'

const { PORT, DATABASE_URL, REDIS_URL } = process.env
const [habit] = process.argv.slice(2)
const ignore = () => undefined
let mysql
let redis
let count = 0

async function query(sql) {
  mysql ??= (await createConnection({ uri: DATABASE_URL, multipleStatements: true })).on(
    'error',
    () => (mysql = undefined),
  )
  return (await mysql.query(sql))[0]
}

const routes = {
  sql: query,
  count: () => ++count,
  ready: () => query('select 1'),
  redis: (body) => (redis ??= new Redis(REDIS_URL).on('error', ignore)).call(...JSON.parse(body)),
  env: () => ({ ...process.env, args: process.argv.slice(2) }),
  echo: (body, { headers }) => ({ body, cookie: headers.cookie, replica: process.env.REPLICA }),
  login: (body, _, response) => response.setHeader('set-cookie', `user=${body}`) && { user: body },
  fork: (body) => spawn(process.execPath, ['-e', body], { stdio: 'ignore', detached: true }).pid,
  call: (port) =>
    new Promise((resolve) => connect(Number(port), '127.0.0.1').on('close', resolve).resume()),
  flood: (_, __, response) =>
    new Promise(() => setInterval(() => response.write('x'.repeat(1 << 18)), 1).unref()),
}

async function serve(request, response) {
  console.log(request.url)
  try {
    const result = await routes[request.url.slice(1)](await text(request), request, response)
    response.end(JSON.stringify(result))
  } catch (error) {
    response.writeHead(500).end(error.message)
  }
}

if (habit !== 'lazy') await query('select 1')
if (habit === 'only-first' && process.env.REPLICA !== '0') process.exit(1)
if (habit === 'migrates') await query('create table if not exists tried (id serial)')
createServer((request, response) => void serve(request, response)).listen(PORT, '127.0.0.1')
