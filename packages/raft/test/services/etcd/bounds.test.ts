import { expect, test } from 'vitest'
import { framed } from '../../../src/node/etcd/wire/framing.ts'
import { started } from '../../etcd/member.ts'

const patiently = { timeout: 100_000 }

test('a client that reads no responses loses its calls, and the others are served', async () => {
  const { client, connect, warnings } = await started()
  await client.put('a', 'x'.repeat(1_500_000))
  const greedy = connect()
  const calls = Array.from({ length: 120 }, () =>
    greedy.open('KV/Range').send({ key: Buffer.from('a') }),
  )
  for (const { raw } of calls) raw.end().pause()
  await expect.poll(() => warnings[0], patiently).toContain('does not read')
  expect(await client.get('a', { count_only: true })).toMatchObject({ count: '1' })
})

test('a client that never finishes its requests is refused beyond its share', async () => {
  const { client, connect } = await started()
  const greedy = connect()
  const unfinished = framed(Buffer.alloc(2_000_000)).subarray(0, -1)
  const calls = Array.from({ length: 80 }, () => greedy.open('KV/Put'))
  for (const { raw } of calls) raw.write(unfinished)
  expect(await Promise.any(calls.map(({ status }) => status))).toEqual({
    code: 8,
    message: 'etcdserver: too many requests',
  })
  expect(await client.put('a', '1')).toHaveProperty('header')
})

test('a connection outlives more cancelled watches than Node allows by default', async () => {
  const { client } = await started()
  const kept = await client.watch('a')
  for (let round = 0; round < 15; round++) {
    const streams = await Promise.all(Array.from({ length: 100 }, () => client.watch('b')))
    for (const { raw } of streams) raw.close(8)
  }
  await client.put('a', '1')
  await kept.until(({ events }) => events)
})

test('a stream has a limited number of watches, and keeps those that it has', async () => {
  const { client } = await started()
  const stream = client.open('Watch/Watch')
  for (let at = 0; at <= 10_000; at++)
    stream.send({ create_request: { key: Buffer.from(`k${at}`) } })
  expect(await stream.until(({ canceled }) => canceled)).toMatchObject({
    cancel_reason: expect.stringContaining('at most 10000'),
  })
  await client.put('k7', '1')
  expect(await stream.until(({ events }) => events)).toMatchObject({ watch_id: '7' })
})
