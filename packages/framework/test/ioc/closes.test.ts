import { expect, onTestFinished, test, vi } from 'vitest'
import { ApplicationContext, beanMethod, Token } from '../../src/ioc/index.ts'
import { coded } from '../coded.ts'

function clients() {
  const log: string[] = []
  const step = (name: string) => async () => void log.push(name)
  return {
    log,
    pool: { end: step('pool') },
    redis: { quit: step('redis'), end: step('flush'), disconnect: () => undefined },
    locks: { close: step('locks') },
    bean: beanMethod(new Token('Bean'), [], () => ({ [Symbol.asyncDispose]: step('bean') })),
  }
}

test('a context closes its clients once, after its beans, the last one first', async () => {
  const { log, pool, redis, locks, bean } = clients()
  const context = new ApplicationContext({
    imports: [{ closes: [pool] }],
    beans: [bean],
    closes: [redis, pool, locks],
  })
  await context.refresh()
  await Promise.all([context.close(), context.close()])
  expect(log).toEqual(['bean', 'locks', 'redis', 'pool'])
})

test('a context that fails to start closes its clients', async () => {
  const { log, pool } = clients()
  const broken = beanMethod(new Token('Broken'), [], () => Promise.reject(new Error('no')))
  await expect(
    new ApplicationContext({ beans: [broken], closes: [pool] }).refresh(),
  ).rejects.toThrow('no')
  expect(log).toEqual(['pool'])
})

test('a client that never closes is disconnected and reported, and the others are closed', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { log, pool } = clients()
  const silent = {
    quit: () => new Promise(() => undefined),
    disconnect: () => log.push('disconnect'),
  }
  const closing = new ApplicationContext({ closes: [pool, silent] })
    .close()
    .catch((error: unknown) => error)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(await closing).toEqual(coded('destruction-failed'))
  expect(log).toEqual(['disconnect', 'pool'])
})

test('what cannot be closed is refused', () => {
  expect(() => new ApplicationContext({ closes: [{}] as never })).toThrow(coded('invalid-option'))
})
