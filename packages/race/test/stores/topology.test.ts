import { expect, test } from 'vitest'
import type { Leftover } from '../../src/processes/cleanup.ts'
import { Topology } from '../../src/stores/rabbitmq/topology.ts'

const url = 'amqp://127.0.0.1/given'

/** The broker has only the queue `theirs`. Without a URL, it is a throwaway one. */
function topologyAt(given: string | undefined) {
  const leftovers: Leftover[] = []
  const refusals: Error[] = []
  const client = {
    attempt: async (_method: string, _reserved: Buffer, name: string) =>
      name === 'theirs' ? undefined : '404 NOT_FOUND',
  }
  const cleanup = { add: (leftover: Leftover) => leftovers.push(leftover) }
  const topology = new Topology(client as never, given, cleanup as never, (error) =>
    refusals.push(error),
  )
  const declare = (name: string) => topology.check([{ kind: 'queue', name, creates: true }])
  return { declare, leftovers, refusals }
}

test('a queue that a given broker already had is refused, and is never deleted', async () => {
  const { declare, leftovers, refusals } = topologyAt(url)
  await expect(declare('theirs')).rejects.toMatchObject({ code: 'no-server' })
  expect(refusals).toHaveLength(1)
  expect(leftovers).toEqual([])
})

test('a queue that the service creates on a given broker is deleted at the end', async () => {
  const { declare, leftovers } = topologyAt(url)
  await declare('orders')
  expect(leftovers).toEqual([{ type: 'rabbitmq', url, kind: 'queue', name: 'orders' }])
})

test('every queue of a throwaway broker may be used', async () => {
  await expect(topologyAt(undefined).declare('theirs')).resolves.toBeUndefined()
})
