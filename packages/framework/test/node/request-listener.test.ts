import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { BeanStore, WorkScope } from '../../src/ioc/index.ts'
import { ResponseStatusError, type WebAnswer, type WebRequest } from '../../src/mvc/index.ts'
import { requestListener, type RequestListenerOptions } from '../../src/node/request-listener.ts'

let server: Server | undefined
afterEach(async () => {
  server?.closeAllConnections()
  await new Promise((resolve) => server?.close(resolve))
})

async function served(
  service: (request: WebRequest) => Promise<WebAnswer>,
  options?: RequestListenerOptions,
): Promise<string> {
  server = createServer(requestListener({ service }, options))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

const echo = async (request: WebRequest): Promise<WebAnswer> => {
  try {
    return { status: 200, headers: {}, body: await request.text() }
  } catch (error) {
    if (!(error instanceof ResponseStatusError)) throw error
    return { status: error.status, headers: error.headers }
  }
}

test('a request arrives whole', async () => {
  const url = await served(async ({ method, path, query, headers }) => {
    const body = JSON.stringify([method, path, [...query], headers['x-one']])
    return { status: 200, headers: { 'x-two': 'b' }, body }
  })
  const answer = await fetch(`${url}/a%20b?x=1&x=2&y=%C3%A9`, { headers: { 'x-one': 'a' } })
  expect(await answer.json()).toEqual([
    'GET',
    '/a%20b',
    [
      ['x', ['1', '2']],
      ['y', ['é']],
    ],
    'a',
  ])
  expect(answer.headers.get('x-two')).toBe('b')
})

test('a body that is too long is refused, whether its length is known or not', async () => {
  const url = await served(echo, { bodyBytesMax: 10 })
  const sent = async (body: RequestInit['body']): Promise<number> =>
    (await fetch(url, { method: 'POST', body: body ?? null })).status
  expect(await sent('0123456789')).toBe(200)
  expect(await sent('0123456789a')).toBe(413)
  expect(await sent(new Uint8Array([0xff]))).toBe(400)
})

test('a client that never ends its body is cut off', async () => {
  const url = await served(echo)
  const socket = connect(Number(new URL(url).port), '127.0.0.1')
  const closed = new Promise((resolve) => socket.once('close', resolve))
  socket.on('error', () => undefined)
  socket.write('POST / HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n\r\n')
  const chunk = `10000\r\n${'a'.repeat(0x10000)}\r\n`
  const more = (): void => {
    while (!socket.destroyed && socket.write(chunk));
  }
  socket.on('drain', more)
  more()
  await closed
  // Much less than an endless body.
  expect(socket.bytesWritten).toBeLessThan(2 ** 27)
})

test('the parts of an answer are sent as they come', async () => {
  async function* parts(): AsyncGenerator<string> {
    yield 'a'
    yield 'b'
  }
  const url = await served(async () => ({ status: 200, headers: {}, body: parts() }))
  expect(await (await fetch(url)).text()).toBe('ab')
  expect(await (await fetch(url, { method: 'HEAD' })).text()).toBe('')
})

test('an error of the program is status 500, and ends nothing else', async () => {
  const errors: unknown[] = []
  const url = await served(
    async ({ path }) => {
      if (path === '/bad') throw new Error('secret')
      if (path === '/odd') return { status: 200, headers: { 'x-odd': 'a\nb' } }
      return { status: 204, headers: {} }
    },
    { onError: (error) => void errors.push(error) },
  )
  for (const path of ['/bad', '/odd']) {
    const answer = await fetch(url + path)
    expect([answer.status, await answer.text()]).toEqual([500, ''])
  }
  expect(errors).toHaveLength(2)
  expect((await fetch(url)).status).toBe(204)
})

test('a client that leaves in the middle disturbs nobody', async () => {
  const errors: unknown[] = []
  const url = await served(echo, { onError: (error) => void errors.push(error) })
  const socket = connect(Number(new URL(url).port), '127.0.0.1')
  socket.write('POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 5\r\n\r\nab')
  await once(socket, 'connect')
  await fetch(url)
  socket.destroy()
  await once(socket, 'close')
  expect(await (await fetch(url, { method: 'POST', body: 'x' })).text()).toBe('x')
  expect(errors).toEqual([])
})

test('a body that fails in the middle cuts the answer off, and is an error of the program', async () => {
  async function* parts(): AsyncGenerator<string> {
    yield 'a'
    throw new Error('the disk is gone')
  }
  const { promise: heard, resolve: onError } = Promise.withResolvers<unknown>()
  const url = await served(async () => ({ status: 200, headers: {}, body: parts() }), { onError })
  await expect(fetch(url).then((answer) => answer.text())).rejects.toBeInstanceOf(Error)
  expect(await heard).toEqual(new Error('the disk is gone'))
})

test('the request chooses the session in which its work runs', async () => {
  const [session, ada] = [new WorkScope(), new BeanStore()]
  const url = await served(
    async () => ({ status: session.current() === ada ? 200 : 401, headers: {} }),
    {
      around: (work, { headers }) =>
        headers['cookie'] === 'ada' ? session.runIn(ada, work) : work(),
    },
  )
  expect((await fetch(url, { headers: { cookie: 'ada' } })).status).toBe(200)
  expect((await fetch(url)).status).toBe(401)
})
