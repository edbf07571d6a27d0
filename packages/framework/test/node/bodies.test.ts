import { once } from 'node:events'
import { createReadStream } from 'node:fs'
import { createServer } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { PassThrough, type Readable } from 'node:stream'
import { describe, expect, onTestFinished, test } from 'vitest'
import { HandlerMethodAdapter } from '../../src/mvc/handler.ts'
import { defaultConverters } from '../../src/mvc/http-message-converter.ts'
import {
  DispatcherServlet,
  type HandlerInterceptor,
  HandlerMethod,
  ResponseEntity,
  type ReturnValueHandler,
} from '../../src/mvc/index.ts'
import { requestListener, type RequestListenerOptions } from '../../src/node/request-listener.ts'

interface Setting extends Pick<RequestListenerOptions, 'around'> {
  readonly interceptor?: HandlerInterceptor
  readonly returnValues?: ReturnValueHandler
  readonly entityStatus?: number
  readonly request?: RequestInit
}

/** Serves what `body` makes at every path. */
async function served(body: () => unknown, setting: Setting = {}) {
  const { interceptor = {}, returnValues, entityStatus, around = (work) => work() } = setting
  const handler = new HandlerMethod('body', [], () =>
    entityStatus === undefined ? body() : new ResponseEntity(entityStatus, body()),
  )
  const servlet = new DispatcherServlet({
    handlerMappings: [{ getHandler: () => handler }],
    handlerAdapters: [
      new HandlerMethodAdapter(defaultConverters, returnValues === undefined ? [] : [returnValues]),
    ],
    interceptors: [interceptor],
    exceptionResolvers: [],
    viewResolvers: [],
    converters: defaultConverters,
  })
  const errors: unknown[] = []
  const server = createServer(requestListener(servlet, { around, onError: (e) => errors.push(e) }))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const { port } = server.address() as AddressInfo
  return { port, errors, ask: () => fetch(`http://127.0.0.1:${port}`, setting.request) }
}

function fails(): never {
  throw new Error('a mistake')
}

/** Waits without a listener for errors, which would hide that nobody else has one. */
async function closed(stream: Readable | undefined): Promise<void> {
  await expect.poll(() => stream?.closed, { interval: 5 }).toBe(true)
}

async function* wrapped(source: AsyncIterable<unknown>): AsyncGenerator {
  yield* source
}

const wrapping: ReturnValueHandler = {
  supports: () => true,
  handleReturnValue: (value) => wrapped(value as AsyncIterable<unknown>),
}

const unsent: readonly (readonly [name: string, status: number, setting: Setting])[] = [
  ['HEAD', 200, { request: { method: 'HEAD' } }],
  ['HEAD of a wrapped body', 200, { request: { method: 'HEAD' }, returnValues: wrapping }],
  ['a type that is not accepted', 406, { request: { headers: { accept: 'text/csv' } } }],
  ['status 204', 204, { entityStatus: 204 }],
  ['status 304', 304, { entityStatus: 304 }],
  ['a status that is not valid', 500, { entityStatus: 1 }],
  ['a failing postHandle', 500, { interceptor: { postHandle: fails } }],
  ['a failing afterCompletion', 500, { interceptor: { afterCompletion: fails } }],
  ['a failing return-value handler', 500, { returnValues: { ...wrapping, supports: fails } }],
  ['a failing around', 500, { around: (work) => work().then(fails) }],
  [
    'a replaced answer',
    202,
    { around: (work) => work().then(() => ({ status: 202, headers: {} })) },
  ],
]

describe.each(unsent)('a body that is not sent because of %s', (_, status, setting) => {
  test.each([import.meta.filename, 'no-such-file'])('is closed: %#', async (file) => {
    let stream: Readable | undefined
    const { ask } = await served(() => (stream = createReadStream(file)), setting)
    expect((await ask()).status).toBe(status)
    await closed(stream)
  })

  test('is cancelled if it is a web stream', async () => {
    let isCancelled = false
    const cancel = (): void => void (isCancelled = true)
    const { ask } = await served(
      () => new ReadableStream({ start: (to) => to.enqueue('a'), cancel }),
      setting,
    )
    expect((await ask()).status).toBe(status)
    await expect.poll(() => isCancelled).toBe(true)
  })
})

test.each(['at once', 'after its error'])(
  'a missing file that is read %s is status 500',
  async (when) => {
    let stream: Readable | undefined
    const interceptor = when === 'at once' ? {} : { postHandle: () => closed(stream) }
    const { ask, errors } = await served(() => (stream = createReadStream('no-such-file')), {
      interceptor,
    })
    expect((await ask()).status).toBe(500)
    expect(errors).toMatchObject([{ code: 'ENOENT' }])
  },
)

test('the error of a missing file is reported for HEAD too', async () => {
  const { ask, errors } = await served(() => createReadStream('no-such-file'), {
    request: { method: 'HEAD' },
  })
  await ask()
  await expect.poll(() => errors).toMatchObject([{ code: 'ENOENT' }])
})

test.each(['', 'some text'])(
  'a stream that feeds the body is read to its end: "%s"',
  async (text) => {
    const { ask, errors } = await served(() => new PassThrough().end(text), {
      returnValues: wrapping,
    })
    expect(await (await ask()).text()).toBe(text)
    expect(errors).toEqual([])
  },
)

test.each(['before the first part', 'between two parts'])(
  'bodies end without an error when their client leaves %s, also those that wait in line',
  async (when) => {
    const streams: PassThrough[] = []
    const { port, errors } = await served(() => {
      const stream = new PassThrough()
      if (when === 'between two parts') stream.write('a')
      streams.push(stream)
      return stream
    })
    const socket = connect(port, '127.0.0.1')
    socket.write('GET / HTTP/1.1\r\nhost: x\r\n\r\n'.repeat(2))
    await expect.poll(() => streams).toHaveLength(2)
    if (when === 'between two parts') await once(socket, 'data')
    socket.destroy()
    for (const stream of streams) await closed(stream)
    expect(errors).toEqual([])
  },
)
