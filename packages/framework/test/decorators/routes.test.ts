import { describe, expect, test } from 'vitest'
import { controllerOf, GetMapping, RestController } from '../../src/decorators/index.ts'
import { component } from '../../src/ioc/index.ts'
import { serve } from '../node/serve.ts'

/** What a compiler does for a class. */
const styles = {
  experimental(type, paths, prefix) {
    for (const [name, path] of Object.entries(paths)) GetMapping(path)(type.prototype, name, {})
    if (prefix !== undefined) RestController(prefix)(type)
  },
  standard(type, paths, prefix) {
    const metadata = Object.create(Object.getPrototypeOf(type)[Symbol.metadata] ?? null)
    for (const [name, path] of Object.entries(paths))
      GetMapping(path)(type.prototype[name], { name, metadata })
    if (prefix !== undefined) RestController(prefix)(type, { metadata })
    Reflect.defineProperty(type, Symbol.metadata, { value: metadata })
  },
}

describe.each(Object.entries(styles))('with %s decorators', (_, decorate) => {
  test('a mapping belongs to its class, and to the controllers that extend it', async () => {
    class Drafts {
      remove = () => 'drafts'
    }
    class Base {
      list() {
        return this.constructor.name
      }
      count() {
        return 'count'
      }
    }
    class Users extends Base {
      remove() {
        return 'users'
      }
    }
    class Admins extends Users {}
    decorate(Base, { list: '/list', count: '/count' })
    decorate(Drafts, { remove: '/all' })
    decorate(Users, { count: '/size' }, '/users')
    decorate(Admins, {}, '/admins')
    const beans = [Users, Admins].flatMap((type) => [
      component(type, [], { primary: type === Users }),
      controllerOf(type),
    ])
    const { ask } = await serve([], { beans })
    const paths = ['/users/list', '/users/size', '/users/count', '/users/all', '/admins/list']
    const replies = await Promise.all(paths.map((path) => ask(`GET ${path}`)))
    expect(replies.map(({ status, body }) => (status === 200 ? body : status))).toEqual([
      'Users',
      'count',
      404,
      404,
      404,
    ])
  })
})

test('a static or private method cannot be mapped', () => {
  const map = GetMapping('/')
  expect(() => map(Object, 'keys', {})).toThrow('not a public method')
  expect(() => map(() => 1, { name: '#a', private: true, metadata: {} })).toThrow(
    'not a public method',
  )
})
