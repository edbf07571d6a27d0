/** A route, an interceptor and a converter must read one request in the same way. */
import { fc, test as property } from '@fast-check/vitest'
import { describe, expect, test } from 'vitest'
import { existing } from '../../src/ioc/index.ts'
import * as mvc from '../../src/mvc/index.ts'
import { normalPath, withNormalPath } from '../../src/mvc/normal-path.ts'
import { segmentsOf } from '../../src/mvc/path-pattern.ts'
import { staticFiles } from '../../src/node/index.ts'
import { serve } from './serve.ts'

const { getMapping, postMapping, ResponseEntity } = mvc
const anything = { '~standard': { validate: (value) => ({ value }) } }

describe('a path', () => {
  const segments = fc.array(
    fc.array(fc.tuple(fc.constantFrom('a', '@', '%', '/', '+', ' ', '.', '中'), fc.nat(2))),
  )
  const escape = (one) => [...Buffer.from(one)].map((byte) => `%${byte.toString(16)}`).join('')
  const spellings = [encodeURIComponent, escape, (one) => ('%/'.includes(one) ? escape(one) : one)]

  property.prop([segments])('has one normal form, which routes read as before', (all) => {
    const spelt = (choose) =>
      `/${all.map((parts) => parts.map(([one, way]) => spellings[choose(way)](one)).join('')).join('/')}`
    const path = spelt((way) => way)
    expect(normalPath(path)).toBe(normalPath(spelt(() => 0)))
    expect(segmentsOf(normalPath(path))).toEqual(segmentsOf(path))
  })

  test("is also normal in the request of a program's own server", async () => {
    class Own {
      readonly path = '/%61'
      readonly #body = 'tea'
      async text() {
        return this.#body
      }
    }
    const request = withNormalPath(new Own())
    expect([request.path, request.rawPath, await request.text()]).toEqual(['/a', '/%61', 'tea'])
  })

  const deny = { preHandle: () => new ResponseEntity(403) }
  const prefixes = /^\/(admin\/u|files\/node)/

  test.each([
    ['its text', { preHandle: ({ request }) => !prefixes.test(request.path) || deny.preHandle() }],
    [
      'patterns',
      mvc.mappedInterceptor(
        { include: ['/admin/**', '/files/node/**'], exclude: ['/admin/login'] },
        deny,
      ),
    ],
  ])('passes no interceptor that goes by %s', async (_, guard) => {
    const { ask } = await serve([getMapping('/admin/{page}', [], () => 'page')], {
      beans: [
        existing(mvc.HandlerInterceptor, guard),
        staticFiles('/files', `${import.meta.dirname}/..`),
      ],
    })
    const expected = {
      '/admin/users': 403,
      '/%61dmin/%75sers': 403,
      '/admin/login': 200,
      '/admin/%zz': 400,
      '/files/tsconfig.json': 200,
      '/files/n%6fde/serve.ts': 403,
      '/files//node/serve.ts': 404,
    }
    for (const [path, status] of Object.entries(expected)) {
      expect([path, (await ask(`GET ${path}`)).status]).toEqual([path, status])
    }
  })

  test.each([
    [{ include: ['/files/*.secret.*'] }, `/files/${'a'.repeat(300)}.secret.b`, 403],
    [{ include: ['/files/*.secret.*'] }, '/files/a.b', 200],
    [{ include: ['/files/?'] }, '/files/😀', 403],
    [{ exclude: ['/files/*.public.*'] }, `/files/${'a'.repeat(300)}`, 403],
    [{ exclude: ['/files/*.public.*'] }, '/files/a.public.b', 200],
  ])('meets the interceptor of %j as the route reads it (%#)', async (paths, path, status) => {
    const { ask } = await serve([getMapping('/files/{name}', [], () => 'file')], {
      beans: [existing(mvc.HandlerInterceptor, mvc.mappedInterceptor(paths, deny))],
    })
    expect((await ask(`GET ${encodeURI(path)}`)).status).toBe(status)
  })

  test.each([
    { include: [] },
    { include: ['/a%20b'] },
    { include: ['admin'] },
    { include: '/admin' },
    { includes: ['/'] },
  ])('of an interceptor is refused as %j', (paths) =>
    expect(() => mvc.mappedInterceptor(paths, deny)).toThrow(/include|pattern/),
  )
})

test.each([
  ['/?a=%E4%B8%AD+%ef%bf%bd%', 200, '中 \ufffd%'],
  ['/?a=%D6%D0', 400, expect.stringContaining('not UTF-8')],
  ['/?a=%E4%B8', 400, expect.stringContaining('not UTF-8')],
  ['/other?a=%D6%D0', 200, 'unread'],
])('the query of %s keeps its text or is refused', async (target, status, body) => {
  const { ask } = await serve([
    getMapping('/', [mvc.requestParam('a')], (_, a) => a),
    getMapping('/other', [], () => 'unread'),
  ])
  expect(await ask(`GET ${target}`)).toMatchObject({ status, body })
})

describe('a form', () => {
  const urlEncoded = 'application/x-www-form-urlencoded'
  const multipart = 'multipart/form-data; boundary=b'
  const part = (bytes) =>
    Buffer.from(
      `--b\r\nContent-Disposition: form-data; name="a"\r\n\r\n${bytes}\r\n--b--\r\n`,
      'latin1',
    )

  test.each([
    [
      `${urlEncoded}; charset=gbk`,
      'a=%D6%D0+%ce%c4&b&&c=1=%',
      200,
      { a: '中 文', b: '', c: '1=%' },
    ],
    [urlEncoded, 'a=%E4%B8%AD&a=文', 200, { a: ['中', '文'] }],
    [urlEncoded, 'a=%D6%D0', 400],
    [`${urlEncoded}; charset=none`, 'a=1', 415],
    [multipart, part('\xef\xbf\xbd'), 200, { a: '\ufffd' }],
    [multipart, part('\xd6\xd0'), 400],
    [`${multipart}; charset=gbk`, part('\xd6\xd0'), 415],
  ])(
    'of the type %s keeps its text or is refused (%#)',
    async (type, body, status, fields = {}) => {
      const { ask } = await serve([
        postMapping('/', [mvc.requestForm(anything)], (_, form) => form),
      ])
      const reply = await ask('POST /', { 'content-type': type }, body)
      expect([reply.status, JSON.parse(reply.body)]).toMatchObject([status, fields])
    },
  )
})

describe('a converter', () => {
  const csv = { mediaType: 'text/csv', canWrite: Array.isArray, write: (rows) => rows.join(';') }
  const beans = [existing(mvc.HttpMessageConverter, csv)]

  test.each([
    ['application/json', [1, 2], '[1,2]'],
    ['Application/Problem+JSON; charset=utf-8', [1, 2], '[1,2]'],
    ['application/json', '{"a":1}', '{"a":1}'],
    ['text/csv', [1, 2], '1;2'],
    ['application/vnd.ms-excel', [1, 2], '1;2'],
  ])('is chosen by the named type %s', async (type, value, body) => {
    const entity = new ResponseEntity(200, value, { 'content-type': type })
    const reply = await (await serve([getMapping('/', [], () => entity)], { beans })).ask('GET /')
    expect([reply.body, reply.headers['content-type'], reply.headers.vary]).toEqual([
      body,
      [type],
      undefined,
    ])
  })

  test("that Accept has chosen adds to an interceptor's Vary", async () => {
    const cors = { preHandle: ({ headers }) => void (headers.Vary = 'Origin') }
    const { ask } = await serve([getMapping('/', [], () => [1])], {
      beans: [...beans, existing(mvc.HandlerInterceptor, cors)],
    })
    expect((await ask('GET /')).headers.vary).toEqual(['Origin, Accept'])
  })
})
