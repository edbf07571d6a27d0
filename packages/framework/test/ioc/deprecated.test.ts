import { expect, test } from 'vitest'
import { Creation } from '../../src/ioc/creation.ts'
import { BeanStore, existing } from '../../src/ioc/index.ts'
import type { SyncDeferred } from '../../src/ioc/steps.ts'

test('a creation, which BeanStore.creationOf returns, keeps its released members', () => {
  const [store, bean] = [new BeanStore(), new Date(0)]
  const creation = new Creation(existing(Date, bean), store, undefined)
  expect(creation.home).toBe(store)
  expect(creation.holder).toBe(creation)
  expect(creation.isMaking).toBe(true)

  const results: unknown[] = []
  const collect = (result: unknown) => void results.push(result)
  const deferred = creation.giveTo(undefined) as SyncDeferred
  deferred.tell({ onValue: collect, onError: collect })
  creation.finish(bean)
  creation.tell()
  expect(results).toEqual([bean])
  expect(creation.isMaking).toBe(false)
})
