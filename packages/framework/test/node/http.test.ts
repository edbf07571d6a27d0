/** HTTP as real clients speak it, against a server that a context starts and stops. */
import { EventEmitter, on } from 'node:events'
import { Agent } from 'node:http'
import { describe, expect, onTestFinished, test } from 'vitest'
import { ApplicationContext, component, existing, WorkScope } from '../../src/ioc/index.ts'
import * as mvc from '../../src/mvc/index.ts'
import { registerShutdownHook, staticFiles } from '../../src/node/index.ts'
import { Api, serve } from './serve.ts'

const { getMapping, postMapping, ResponseEntity } = mvc
const anything = { '~standard': { validate: (value) => ({ value }) } }
const echo = postMapping('/', [mvc.requestBody(anything)], (_, body) => ({ body }))
const intercepting = (preHandle) => existing(mvc.HandlerInterceptor, { preHandle })

describe('headers', () => {
  test('have one value, in whatever case they are written', async () => {
    const headers = { 'Content-Type': 'application/pdf', 'Content-Length': '3', 'X-Id': 'handler' }
    const { ask } = await serve(
      [getMapping('/', [], () => new ResponseEntity(200, 'tea', headers))],
      {
        beans: [intercepting((exchange) => void (exchange.headers['x-ID'] = 'interceptor'))],
      },
    )
    expect(await ask('GET /', { accept: 'application/pdf' })).toMatchObject({
      status: 200,
      headers: {
        'content-type': ['application/pdf'],
        'content-length': ['3'],
        'x-id': ['handler'],
      },
    })
  })

  test('carry every cookie', async () => {
    const entity = new ResponseEntity(200, 'ok', { 'Set-Cookie': ['c=3', 'd=4'] })
    const setCookies = ({ headers, cookies }) => {
      cookies.push('a=1')
      headers['set-cookie'] = 'b=2'
    }
    const { ask } = await serve([getMapping('/', [], () => entity)], {
      beans: [intercepting(setCookies)],
    })
    expect((await ask('GET /')).headers['set-cookie']).toEqual(['a=1', 'b=2', 'c=3', 'd=4'])
  })

  test.for([
    () => Promise.reject(new Error('broken')),
    () => new ResponseEntity(200, 'x', { 'content-disposition': 'attachment; filename="茶.txt"' }),
  ])('of an interceptor stay on a 500: %#', async (handle) => {
    const cors = intercepting(({ headers }) => void (headers['access-control-allow-origin'] = '*'))
    const { ask, errors } = await serve([getMapping('/', [], handle)], { beans: [cors] })
    expect(await ask('GET /')).toMatchObject({
      reason: 'Internal Server Error',
      headers: { 'access-control-allow-origin': ['*'] },
    })
    expect(errors).toHaveLength(1)
  })

  test('state the length for HEAD and for a file, which any tag matches by a star', async () => {
    const sized = new ResponseEntity(200, undefined, { 'content-length': '123' })
    const { ask } = await serve([mvc.requestMapping('HEAD', '/size', [], () => sized)], {
      beans: [staticFiles('/static', import.meta.dirname)],
    })
    expect((await ask('HEAD /size')).headers['content-length']).toEqual(['123'])
    const file = await ask('GET /static/http.test.ts')
    expect(file.headers['content-length']).toEqual([String(Buffer.byteLength(file.body))])
    expect((await ask('GET /static/http.test.ts', { 'if-none-match': '*' })).status).toBe(304)
  })
})

describe('a request', () => {
  test.for([
    'application/json; charset=utf-8',
    'text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2',
  ])('that accepts %s gets JSON, with a bigint as text', async (accept) => {
    const { ask, url } = await serve([getMapping('/', [], () => ({ id: 2n ** 60n }))])
    expect((await ask(`GET ${url}`, { accept })).body).toBe('{"id":"1152921504606846976"}')
  })

  test.for([
    ['force=false&size=', { force: false, size: 20 }],
    ['force=ON&size=-1.5e1&note=', { force: true, size: -15, note: '' }],
    ['force=maybe', { status: 400, detail: "the parameter 'force' must be true or false" }],
    ['size=0x10', { status: 400, detail: "the parameter 'size' must be a number" }],
    ['size=Infinity', { status: 400, detail: "the parameter 'size' must be a number" }],
    [
      'size=2137116354182909953',
      { status: 400, detail: "the parameter 'size' must be a number below 2^53" },
    ],
  ] as const)('with the query %s is read strictly', async ([query, expected]) => {
    const parameters = [
      mvc.requestParam('force', Boolean, true),
      mvc.requestParam('size', Number, 20),
      mvc.requestParam('note', String, undefined),
    ]
    const { ask } = await serve([
      getMapping('/', parameters, (_, force, size, note) => ({ force, size, note })),
    ])
    expect(JSON.parse((await ask(`GET /?${query}`)).body)).toEqual(expected)
  })

  test.for([
    ['application/merge-patch+json', '{"a":1}', { body: { a: 1 } }],
    ['application/json', '[2137116354182909953]', { body: ['2137116354182909953'] }],
    ['text/plain; charset=gbk', Buffer.from([0xb2, 0xe8]), { body: '茶' }],
    ['text/plain; charset=moon', 'tea', { status: 415 }],
  ])('with a body of %s can be read twice', async ([type, body, expected]) => {
    const looks = intercepting(async (exchange) => void (await exchange.request.bytes()))
    const { ask } = await serve([echo], { beans: [looks] })
    expect(JSON.parse((await ask('POST /', { 'content-type': type }, body)).body)).toMatchObject(
      expected,
    )
  })

  test('with a form gives its fields and files', async () => {
    const read = async (_, { file, ...fields }) => ({
      ...fields,
      name: file?.name,
      bytes: await file?.bytes(),
    })
    const { url, ask } = await serve([postMapping('/', [mvc.requestForm(anything)], read)])
    const post = async (body) => (await fetch(url, { method: 'POST', body })).json()
    const form = new FormData()
    form.append('file', new File([Uint8Array.of(255, 0)], '茶.bin'))
    expect(await post(form)).toEqual({ name: '茶.bin', bytes: { 0: 255, 1: 0 } })
    expect(await post(new URLSearchParams('a=绿&b=1&b=2'))).toEqual({ a: '绿', b: ['1', '2'] })
    expect(await post('a=1')).toMatchObject({ status: 415 })
    const broken = await ask('POST /', { 'content-type': 'multipart/form-data; boundary=x' }, 'y')
    expect(broken.status).toBe(400)
  })

  test("that fails is answered by the nearest class's handler", async () => {
    class SoldOut extends RangeError {}
    const handlers = [Error, SoldOut, RangeError].map((type) =>
      mvc.exceptionHandler(type, () => type.name),
    )
    const { ask } = await serve([getMapping('/', [], () => Promise.reject(new SoldOut()))], {
      beans: handlers,
    })
    expect((await ask('GET /')).body).toBe('SoldOut')
  })
})

describe('a streamed body', () => {
  async function* parts(...items) {
    for (const item of items) yield await (item instanceof Error ? Promise.reject(item) : item)
  }

  test.for([
    [{ id: 1 }, 500, 1],
    [new mvc.ResponseStatusError(404, 'no such export'), 404, 0],
  ])('that begins with %o gets a status', async ([first, status, heard]) => {
    const { ask, errors } = await serve([getMapping('/', [], () => parts(first))])
    expect([(await ask('GET /')).status, errors.length]).toEqual([status, heard])
  })

  test("reports a reset of its own source, which is not the client's", async () => {
    const reset = Object.assign(new Error('the database has gone'), { code: 'ECONNRESET' })
    const go = Promise.withResolvers()
    const { open, errors } = await serve([getMapping('/', [], () => parts('a', go.promise))])
    const reply = await open('GET /')
    go.reject(reset)
    await expect(reply.toArray()).rejects.toThrow('aborted')
    expect(errors).toEqual([reset])
  })

  test("has its request's beans until it ends", async () => {
    const requests = new WorkScope()
    const cursors = []
    class Cursor {
      isOpen = cursors.push(this) > 0;
      [Symbol.dispose]() {
        this.isOpen = false
      }
    }
    async function* rows() {
      yield String(app.context.getBean(Cursor).isOpen)
    }
    const app = await serve([getMapping('/', [], rows)], {
      scopes: { request: requests },
      beans: [component(Cursor, [], { scope: 'request' })],
      around: async (work) => ({ ...(await requests.run(work)), status: 201 }),
    })
    expect(await app.ask('GET /')).toMatchObject({ status: 201, body: 'true' })
    await expect.poll(() => cursors.map(({ isOpen }) => isOpen)).toEqual([false])
  })

  test('of events has its head at once, and hears when the client leaves', async () => {
    const news = new EventEmitter()
    async function* events(_, { request: { signal } }) {
      for await (const [text] of on(news, 'news', { signal })) yield `data: ${text}\n\n`
    }
    const { open, errors } = await serve([getMapping('/', [mvc.exchange], events)])
    const reply = await open('GET /', { accept: 'text/event-stream' })
    await expect.poll(() => news.listenerCount('news')).toBe(1)
    reply.destroy()
    await expect.poll(() => news.listenerCount('news')).toBe(0)
    expect(errors).toEqual([])
  })
})

describe('a mistake in the mappings is refused at the start:', () => {
  const mapping = (path, parameters = []) => getMapping(path, parameters, () => 1)
  const start = (...beans) => new ApplicationContext({ imports: [mvc.webMvc], beans }).refresh()

  test('one route twice', () =>
    expect(serve([mapping('/a/{id}'), mapping('/a/{key}')])).rejects.toMatchObject({
      code: 'creation-failed',
      cause: expect.any(SyntaxError),
    }))

  test('a controller without its bean', () =>
    expect(start(mvc.controller(Api, [mapping('/a')]))).rejects.toMatchObject({
      code: 'no-such-bean',
    }))

  test('a variable that the path lacks, but not a quantifier', () => {
    expect(() => mapping('/{id}', [mvc.pathVariable('key')])).toThrow("no variable 'key'")
    expect(mapping('/{month:\\d{2}}/{day:\\d{2}}').pattern.variables).toEqual(['month', 'day'])
  })
})

describe('at shutdown', () => {
  async function inFlight(options) {
    const [begun, end] = [Promise.withResolvers(), Promise.withResolvers()]
    const app = await serve([getMapping('/', [], () => (begun.resolve(), end.promise))], options)
    const agent = new Agent({ keepAlive: true })
    onTestFinished(() => agent.destroy())
    const asked = app.ask('GET /', {}, undefined, agent).catch((error) => error)
    await begun.promise
    return { ...app, asked, end }
  }

  test('a request in flight ends, and no new one is taken', async () => {
    const { context, asked, end, ask } = await inFlight({ graceMs: 1e9 })
    const closed = context.close()
    await expect.poll(() => ask('GET /other').catch(({ code }) => code)).toBe('ECONNREFUSED')
    end.resolve('done')
    await closed
    expect(await asked).toMatchObject({ body: 'done' })
  })

  test('a request that outlasts the grace period is cut', async () => {
    const { context, asked } = await inFlight({ graceMs: 0 })
    await context.close()
    expect(await asked).toMatchObject({ code: 'ECONNRESET' })
  })

  test('the first signal closes the context, and leaves the second to the platform', () => {
    const before = process.listeners('SIGINT')
    let closings = 0
    registerShutdownHook({ close: async () => void closings++ })
    process.listeners('SIGTERM').at(-1)?.('SIGTERM')
    expect([closings, process.listeners('SIGINT')]).toEqual([1, before])
  })
})

test('a response during the shutdown says that its connection closes, and others name the idle time', async () => {
  const [begun, released] = [Promise.withResolvers(), Promise.withResolvers()]
  const slow = getMapping('/slow', [], () => (begun.resolve(undefined), released.promise))
  const { ask, context } = await serve([slow, getMapping('/', [], () => 'tea')], {
    keepAliveMs: 90_000,
  })
  const agent = new Agent({ keepAlive: true })
  expect((await ask('GET /', {}, undefined, agent)).headers['keep-alive']).toEqual(['timeout=90'])
  const last = ask('GET /slow', {}, undefined, agent)
  await begun.promise
  const closed = context.close()
  await expect.poll(() => ask('GET /').catch(({ code }) => code)).toBe('ECONNREFUSED')
  released.resolve('done')
  expect(await last).toMatchObject({ body: 'done', headers: { connection: ['close'] } })
  await closed
})
