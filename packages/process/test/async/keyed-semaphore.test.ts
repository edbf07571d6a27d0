import { expect, test } from 'vitest'
import { KeyedSemaphore } from '../../src/async/keyed-semaphore.ts'

test('a key is evicted with its last holder, and not before', () => {
  const semaphore = new KeyedSemaphore(2)
  const [first, second] = [semaphore.tryAcquire('a'), semaphore.tryAcquire('a')]
  first?.()
  const third = semaphore.tryAcquire('a')
  expect([third, semaphore.tryAcquire('a')]).toEqual([expect.any(Function), undefined])
  second?.()
  third?.()
  expect(semaphore.isHeld('a')).toBe(false)
})

test('a repeated release does not free the permit of a later holder', async () => {
  const semaphore = new KeyedSemaphore()
  const release = await semaphore.acquire('a')
  release()
  await semaphore.acquire('a')
  release()
  expect(semaphore.tryAcquire('a')).toBeUndefined()
})

test('an aborted wait and failed work leave no key behind', async () => {
  const semaphore = new KeyedSemaphore()
  await expect(semaphore.acquire('a', AbortSignal.abort('left'))).rejects.toBe('left')
  await expect(semaphore.run('b', () => Promise.reject(new Error('no')))).rejects.toThrow('no')
  expect([semaphore.isHeld('a'), semaphore.isHeld('b')]).toEqual([false, false])
})
