import { Eta } from 'eta'
import * as v from 'valibot'
import { describe, expect, test } from 'vitest'
import {
  ApplicationContext,
  type BeanDefinition,
  component,
  existing,
  WorkScope,
} from '../../src/ioc/index.ts'
import {
  Argument,
  controller,
  deleteMapping,
  DispatcherServlet,
  exceptionHandler,
  exchange,
  getMapping,
  HandlerInterceptor,
  ModelAndView,
  pathVariable,
  postMapping,
  redirect,
  requestBody,
  requestHeader,
  requestParam,
  ResponseEntity,
  ReturnValueHandler,
  templateViews,
  ViewResolver,
  type WebAnswer,
  type WebRequest,
  webMvc,
} from '../../src/mvc/index.ts'

const order = v.object({ item: v.string(), count: v.pipe(v.number(), v.minValue(1)) })

class Sold extends Error {}

class Orders {
  find(id: number): object {
    if (id === 0) throw new Sold('tea')
    if (id < 0) throw new Error('a mistake of the program')
    return { id }
  }
}

const shop: readonly BeanDefinition[] = [
  component(Orders),
  controller(Orders, [
    getMapping('/orders/{id}', [pathVariable('id', Number)], (orders, id) => orders.find(id)),
    getMapping('/orders/new', [], () => 'a form'),
    deleteMapping('/orders/{id}', [], () => undefined),
    postMapping(
      '/orders',
      [requestBody(order)],
      (_, { item }) => new ResponseEntity(201, { item }),
    ),
    getMapping(
      '/search',
      [requestParam('text'), requestParam('page', Number, 1)],
      (_, ...all) => all,
    ),
    getMapping('/language', [requestHeader('Accept-Language')], (_, language) => language),
    getMapping(
      '/jars/{group}-{name}-{version}.jar',
      [],
      () => new URL('https://example.org/a.jar'),
    ),
    getMapping('/old', [], () => redirect('/new')),
    getMapping('/tea', [], () => redirect('/茶?a=%20\r\n')),
    getMapping('/page', [], () => new ModelAndView('@hello', { name: '<you>' })),
    getMapping('/lost', [], () => new ModelAndView('nobody knows this')),
  ]),
]

async function servlet(...beans: readonly BeanDefinition[]): Promise<DispatcherServlet> {
  const context = new ApplicationContext({ imports: [webMvc], beans: [...shop, ...beans] })
  await context.refresh()
  return context.getBean(DispatcherServlet)
}

function request(text: string, headers: WebRequest['headers'] = {}, body = ''): WebRequest {
  const [method = '', url = ''] = text.split(' ')
  const [path = '', query = ''] = url.split('?')
  return {
    method,
    path,
    query: new Map(
      query.split('&').map((pair) => [pair.split('=')[0] ?? '', [pair.split('=')[1] ?? '']]),
    ),
    headers,
    text: async () => body,
  }
}

const json = { 'content-type': 'application/json; charset=utf-8' }

describe('a dispatcher', () => {
  test.each<[string, string, Partial<WebAnswer>, WebRequest['headers']?, string?]>([
    ['a value becomes JSON', 'GET /orders/7', { status: 200, body: '{"id":7}' }],
    ['a text stays a text', 'GET /orders/new', { status: 200, body: 'a form' }],
    ['HEAD is like GET', 'HEAD /orders/7', { status: 200 }],
    ['nothing is an empty answer', 'DELETE /orders/7', { status: 200, headers: {} }],
    [
      'a body is read',
      'POST /orders',
      { status: 201, body: '{"item":"tea"}' },
      json,
      '{"item":"tea","count":1}',
    ],
    ['a parameter has a fallback', 'GET /search?text=tea', { body: '["tea",1]' }],
    [
      'an address is unknown',
      'GET /orders',
      { status: 405, headers: expect.objectContaining({ allow: 'POST' }) },
    ],
    ['nothing is there', 'GET /nothing', { status: 404 }],
    [
      'no method fits',
      'PUT /orders/7',
      { status: 405, headers: expect.objectContaining({ allow: 'GET, HEAD, DELETE' }) },
    ],
    [
      'OPTIONS lists the methods',
      'OPTIONS /orders/7',
      { status: 200, headers: { allow: 'GET, HEAD, DELETE' } },
    ],
    [
      'a parameter is missing',
      'GET /search',
      { status: 400, body: expect.stringContaining("'text' is missing") },
    ],
    [
      'a parameter is no number',
      'GET /orders/x',
      { status: 400, body: expect.stringContaining('number') },
    ],
    ['a header is missing', 'GET /language', { status: 400 }],
    ['a body is malformed', 'POST /orders', { status: 400 }, json, '{"item'],
    [
      'a body does not fit the schema',
      'POST /orders',
      { status: 400, body: expect.stringContaining('count: ') },
      json,
      '{"item":"tea","count":0}',
    ],
    [
      'nobody reads the type of a body',
      'POST /orders',
      { status: 415 },
      { 'content-type': 'text/csv' },
      'tea',
    ],
    ['the client accepts no form', 'GET /orders/7', { status: 406 }, { accept: 'image/png' }],
    ['a redirect', 'GET /old', { status: 302, headers: { location: '/new' } }],
    ['a redirect beyond ASCII', 'GET /tea', { headers: { location: '/%E8%8C%B6?a=%20%0D%0A' } }],
  ])('%s', async (_, asked, expected, headers, body) => {
    const answer = await (await servlet()).service(request(asked, headers, body))
    expect(answer).toMatchObject(expected)
  })

  test('a view shows its model', async () => {
    const engine = new Eta()
    engine.loadTemplate('@hello', '<p>Hello <%= it.name %>!</p>', { async: true })
    const dispatcher = await servlet(existing(ViewResolver, templateViews(engine)))
    expect(await dispatcher.service(request('GET /page'))).toEqual({
      status: 200,
      headers: { 'content-type': 'text/html; charset=utf-8' },
      body: '<p>Hello &lt;you&gt;!</p>',
    })
    await expect((await servlet()).service(request('GET /lost'))).rejects.toThrow(
      'nobody knows this',
    )
  })

  test('an exception handler answers its errors, and no other', async () => {
    const sold = exceptionHandler(Sold, ({ message }) => new ResponseEntity(410, message))
    const dispatcher = await servlet(sold)
    expect(await dispatcher.service(request('GET /orders/0'))).toMatchObject({
      status: 410,
      body: 'tea',
    })
    await expect(dispatcher.service(request('GET /orders/-1'))).rejects.toThrow('a mistake')
  })

  test('a bean of a request lives as long as the request', async () => {
    let ended = 0
    class Basket {
      readonly number = ++ended
    }
    const requests = new WorkScope()
    const context = new ApplicationContext({
      imports: [webMvc],
      scopes: { request: requests },
      beans: [
        component(Basket, [], { scope: 'request' }),
        controller(Basket, [getMapping('/', [exchange], (basket) => basket.number)]),
      ],
    })
    await context.refresh()
    const dispatcher = context.getBean(DispatcherServlet)
    const bodies = [1, 2].map(() => requests.run(() => dispatcher.service(request('GET /'))))
    expect((await Promise.all(bodies)).map(({ body }) => body)).toEqual(['1', '2'])
  })
})

describe('interceptors', () => {
  /** What two interceptors saw of a request. `decides` is what the second one says before. */
  async function seen(
    asked: string,
    decides: boolean | ResponseEntity = true,
  ): Promise<readonly string[]> {
    const log: string[] = []
    const interceptor = (name: string, decision: boolean | ResponseEntity): BeanDefinition =>
      existing(
        HandlerInterceptor,
        {
          preHandle: () => {
            log.push(`${name}.pre`)
            return decision
          },
          postHandle: () => void log.push(`${name}.post`),
          afterCompletion: (_, error) =>
            void log.push(
              error instanceof Error ? `${name}.after ${error.message}` : `${name}.after`,
            ),
        },
        { name },
      )
    const dispatcher = await servlet(interceptor('a', true), interceptor('b', decides))
    const answer = dispatcher.service(request(asked))
    log.push(
      await answer.then(
        ({ status }) => String(status),
        () => 'rejected',
      ),
    )
    return log
  }

  test.each([
    ['GET /orders/7', 'a.pre b.pre b.post a.post b.after a.after 200'],
    ['GET /orders/x', 'a.pre b.pre b.after a.after 400'],
    ['GET /nothing', '404'],
  ])('%s: %s', async (asked, expected) => {
    expect((await seen(asked)).join(' ')).toBe(expected)
  })

  test('hear of an error that nobody has resolved', async () => {
    const ends = ['b.after a mistake of the program', 'a.after a mistake of the program']
    expect(await seen('GET /orders/-1')).toEqual(['a.pre', 'b.pre', ...ends, 'rejected'])
  })

  test('end a request early', async () => {
    expect(await seen('GET /orders/7', false)).toEqual(['a.pre', 'b.pre', 'a.after', '200'])
    const refused = new ResponseEntity(401)
    expect((await seen('GET /orders/7', refused)).at(-1)).toBe('401')
  })
})

test('a return-value handler makes an answer of a new kind of value', async () => {
  const addresses = existing(ReturnValueHandler, {
    supports: (value) => value instanceof URL,
    handleReturnValue: async (value) => redirect(String(value)),
  })
  const dispatcher = await servlet(addresses)
  expect(await dispatcher.service(request('GET /jars/a-b-1.jar'))).toEqual({
    status: 302,
    headers: { location: 'https://example.org/a.jar' },
  })
  expect(await dispatcher.service(request('GET /orders/7'))).toMatchObject({ body: '{"id":7}' })
})

test('a long segment does not fit several wildcards, whose search would stop the server', async () => {
  const long = request(`GET /jars/${'-'.repeat(300)}.jar`)
  expect(await (await servlet()).service(long)).toMatchObject({ status: 404 })
})

test('a client that accepts no form of a resolved error gets status 406', async () => {
  const dispatcher = await servlet(exceptionHandler(Sold, () => new ResponseEntity(409, {})))
  expect(await dispatcher.service(request('GET /orders/0', { accept: 'image/png' }))).toMatchObject(
    { status: 406 },
  )
})

test('each argument is resolved once, after the one before it is ready', async () => {
  let count = 0
  const now = new Argument(() => ++count)
  const later = new Argument(() => Promise.resolve().then(() => ++count))
  const dispatcher = await servlet(
    existing(Sold, new Sold()),
    controller(Sold, [getMapping('/count', [now, later, now, later, now], (_, ...all) => all)]),
  )
  expect(await dispatcher.service(request('GET /count'))).toMatchObject({ body: '[1,2,3,4,5]' })
})
