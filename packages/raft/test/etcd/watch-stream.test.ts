import { expect, test } from 'vitest'
import type { Channel } from '../../src/node/etcd/service/channel.ts'
import type { Member } from '../../src/node/etcd/service/member.ts'
import { grpcMethod, type Method } from '../../src/node/etcd/service/methods.ts'
import { WatchScheduler } from '../../src/node/etcd/service/watch-scheduler.ts'
import { WatchStream } from '../../src/node/etcd/service/watch-stream.ts'
import type { WatchRequest } from '../../src/node/etcd/wire/requests.ts'
import { storeDefaults } from '../../src/store/config.ts'
import { Store } from '../../src/store/store.ts'

test('a connection with all watches of a member leaves room for a modest one', () => {
  const { request } = grpcMethod('/etcdserverpb.Watch/Watch') as Method
  const bytes = request.encode({ create_request: { key: Buffer.from('a') } })
  const create = request.decode(Buffer.from(bytes)) as WatchRequest
  const scheduler = new WatchScheduler(new Store(storeDefaults))
  const member = { header: () => ({}) } as Member
  const open = (client: object) => {
    const stream = new WatchStream(member, scheduler, { client, send(_response) {} } as Channel)
    for (let count = 0; count < 10_000; count++) stream.receive(create)
    return stream
  }
  const granted = (client: object) => [...open(client).watches()].length
  const greedy = {}
  const streams = Array.from({ length: 10 }, () => open(greedy))
  expect([greedy, {}].map(granted)).toEqual([0, 1000])
  streams[0]?.closed()
  expect(granted(greedy)).toBe(9000)
})
