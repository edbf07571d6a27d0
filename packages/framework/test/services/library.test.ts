import { DatabaseSync } from 'node:sqlite'
import { libraryCases } from '@lockstep/process/testing'
import { describe, expect, test } from 'vitest'
import { ApplicationContext, beanMethod, Token } from '../../src/ioc/index.ts'
import { requestListener } from '../../src/node/index.ts'
import { memoryCache, Namespace, SqlSessionFactory } from '../../src/sql-session/index.ts'

describe('SQL sessions', () => {
  const cases = libraryCases({
    numbers: ['timeoutMs'],
    open({ clock, options }) {
      const dataSource = new DatabaseSync(':memory:')
      const factory = new SqlSessionFactory({ environment: 'test', dataSource, clock, ...options })
      const echo = new Namespace('any').select('echo', 'select #{count}')
      const session = factory.openSession({ isAutoCommit: true })
      return {
        closable: session,
        operate: async (count) => {
          await session.selectOne(echo, { count })
          await session.clearCache()
        },
        end: () => dataSource.close(),
      }
    },
  })
  test.each(cases)('$name', ({ run }) => run())
})

describe('a second-level cache', () => {
  const cases = libraryCases({
    numbers: ['timeoutMs', 'sizeMax', 'flushIntervalMs'],
    isObserved: true,
    open({ clock, options, observe }) {
      const settings = { clock, isBlocking: true, isReadOnly: true, log: observe, ...options }
      const cache = memoryCache(settings)
      return {
        async operate(count) {
          const reader = {}
          await cache.get(`key ${count}`, reader)
          await cache.put(`key ${count}`, [{ count }])
          cache.release(`key ${count}`, reader)
        },
      }
    },
  })
  test.each(cases)('$name', ({ run }) => run())
})

describe('an application context', () => {
  const Job = new Token('Job')
  const cases = libraryCases({
    numbers: [],
    async open() {
      const job = beanMethod(Job, [], () => ({}), { scope: 'prototype' })
      const context = new ApplicationContext({ beans: [job] })
      await context.refresh()
      return { closable: context, operate: () => context.getBeanAsync(Job) }
    },
  })
  test.each(cases)('$name', ({ run }) => run())
})

test.for([
  () => new ApplicationContext({ bean: [], profile: ['test'] }),
  () => requestListener({ service() {} }, { bodyBytesMax: Number.NaN }),
  () => requestListener({ service() {} }, { maxBodyBytes: 10 }),
  () => new Namespace('any').select('one', 'select 1', { usecache: false }),
  () => new SqlSessionFactory({ environment: 'test', dataSource: 'postgres://localhost/shop' }),
])('a wrong option is refused: %#', (construct) => {
  expect(construct).toThrow(expect.objectContaining({ kind: 'invalid' }))
})
