import { once } from 'node:events'
import { connect } from 'node:net'
import { expect, test } from 'vitest'
import { beanMethod, Token } from '../../src/ioc/index.ts'
import { exchange, getMapping } from '../../src/mvc/index.ts'
import { serve } from './serve.ts'

const graceMs = 3_600_000

test('beans outlive a handler whose client has left', async () => {
  const heard: string[] = []
  const [entered, closed] = [Promise.withResolvers(), Promise.withResolvers()]
  const handler = async (_, { request }) => {
    entered.resolve(undefined)
    await Promise.all([once(request.signal, 'abort'), closed.promise])
    heard.push('handler')
  }
  const database = beanMethod(new Token('database'), [], () => ({
    [Symbol.dispose]: () => heard.push('bean'),
  }))
  const { context, url } = await serve([getMapping('/', [exchange], handler)], {
    beans: [database],
    graceMs,
  })
  const client = connect(Number(new URL(url).port), '127.0.0.1')
  client.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n')
  await entered.promise
  client.destroy()
  // A shutdown that does not wait ends first. One that waits is let go on by the timer.
  const timer = setTimeout(closed.resolve, 100)
  await context.close()
  clearTimeout(timer)
  expect(heard).toEqual(['handler', 'bean'])
})

test('a connection that has sent nothing does not hold the shutdown up', async () => {
  const { context, url, ask } = await serve([], { graceMs })
  const silent = connect(Number(new URL(url).port), '127.0.0.1').resume()
  await once(silent, 'connect')
  // The server accepts connections in order.
  await ask('GET /')
  await Promise.all([context.close(), once(silent, 'close')])
  expect(silent.destroyed).toBe(true)
})
