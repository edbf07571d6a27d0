/** A service with one database, as a process of its own. Its arguments are its name, its database and its secret. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { PostgresResource } from '@lockstep/tx'
import { Service } from '@lockstep/tx/services'
import { Pool } from 'pg'
import { updateBalance } from './baselines.ts'

const [name = '', connectionString, secret = ''] = process.argv.slice(2)
const pool = new Pool({ connectionString, max: 20 })
const service = new Service({
  name,
  resources: { db: new PostgresResource(pool) },
  secrets: { bench: secret },
})

async function inLocalTransaction(values: string[]): Promise<void> {
  const client = await pool.connect()
  try {
    await client.query('begin')
    await client.query(updateBalance, values)
    await client.query('commit')
  } finally {
    client.release()
  }
}

async function handle(request: IncomingMessage, response: ServerResponse): Promise<object> {
  if (request.url === '/lockstep') return await service.answer(request)
  const values = (await json(request)) as string[]
  if (request.url === '/autocommit') await pool.query(updateBalance, values)
  else if (request.url === '/local') await inLocalTransaction(values)
  else
    await service.join(request, response, async (joined) =>
      (await joined.on('db')).query(updateBalance, values),
    )
  return {}
}

const server = createServer((request, response) => {
  handle(request, response).then(
    (body) => response.end(JSON.stringify(body)),
    (error: unknown) => response.writeHead(500).end(String(error)),
  )
})
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port))
process.on('disconnect', () => process.exit())
